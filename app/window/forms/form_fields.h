// SPDX-License-Identifier: GPL-3.0-or-later
// Lays out the fields of a popup or panel, with the headings of their sections.
#pragma once

#include <QGridLayout>
#include <map>

#include "window/forms/field_editor.h"

namespace lockstep::window {

class FormFields final : public QWidget {
public:
    // Indexes refer to the form that was shown last.
    using Change =
        std::function<void(std::size_t index, const std::string& value, bool isDragging)>;
    using Press = std::function<void(std::size_t index, const QWidget& button)>;

    FormFields(const Look& look, QWidget* parent, Change change, Press press = {});

    // A field keeps its control, and so the keyboard focus, while other fields come and go.
    void showForm(const figures::Form& form);
    const std::vector<FieldEditor*>& editors() const { return editors_; }

private:
    FieldEditor* editorFor(const figures::Form& form, std::size_t index);
    QWidget* makeHeading(const figures::Form& form, std::string_view section);
    void arrangePopup(const figures::Form& form);
    void arrangePanel(const figures::Form& form);

    const Look& look_;
    Change change_;
    Press press_;
    QGridLayout* grid_;
    std::vector<FieldEditor*> editors_;
    std::map<std::string, FieldEditor*> editorsByName_;
    std::map<std::pair<std::string_view, std::size_t>, QWidget*>
        headings_;  // by section and the form's button count
};

}  // namespace lockstep::window
