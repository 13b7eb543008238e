// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/forms/form_fields.h"

#include <algorithm>
#include <utility>

#include "window/widgets/roles.h"

namespace lockstep::window {

FormFields::FormFields(const Look& look, QWidget* parent, Change change, Press press)
    : QWidget(parent),
      look_(look),
      change_(std::move(change)),
      press_(std::move(press)),
      grid_(new QGridLayout) {
    grid_->setColumnStretch(1, 1);
    addToBox(columnIn(this), {grid_, flexibleSpace});
}

void FormFields::showForm(const figures::Form& form) {
    const std::vector<FieldEditor*> previous = std::exchange(editors_, {});
    for (std::size_t i = 0; i < form.fields.size(); ++i)
        editors_.emplace_back(editorFor(form, i))->showField(form.fields[i]);
    if (editors_ == previous) return;
    form.style == figures::Form::Style::panel ? arrangePanel(form) : arrangePopup(form);
}

FieldEditor* FormFields::editorFor(const figures::Form& form, std::size_t index) {
    const figures::FormField& field = form.fields[index];
    FieldEditor*& editor = editorsByName_[field.name.empty() ? std::to_string(index) : field.name];
    const auto change = [this, &editor](const std::string& value, bool isDragging) {
        const auto at = std::find(editors_.begin(), editors_.end(), editor);
        if (at != editors_.end())
            change_(static_cast<std::size_t>(at - editors_.begin()), value, isDragging);
    };
    if (!editor) editor = new FieldEditor(field, form, change, look_, this);
    return editor;
}

QWidget* FormFields::makeHeading(const figures::Form& form, std::string_view section) {
    auto* heading = new QWidget(this);
    QLabel* label = makeLabel(QString::fromUtf8(section).toUpper(), "caps", heading);
    label->setContentsMargins(5, 7, 0, 7);
    auto* row = rowIn(heading, {0, 4, 0, 0});
    row->addWidget(label, 1);
    for (std::size_t i = 0; i < form.buttons.size(); ++i) {
        if (form.buttons[i].section != section) continue;
        auto* button = makeButton(QString::fromStdString(form.buttons[i].label), "disclosure",
                                  heading, QString::fromUtf8(form.buttons[i].tooltip));
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QPushButton::clicked, this, [this, i, button] { press_(i, *button); });
        row->addWidget(button);
    }
    return heading;
}

// A popup's fields never change, so this runs once.
void FormFields::arrangePopup(const figures::Form& form) {
    grid_->setHorizontalSpacing(look_.pixels(14));
    grid_->setVerticalSpacing(look_.pixels(6));
    const bool isNamedByTitle = form.style == figures::Form::Style::editor && editors_.size() == 1;
    for (std::size_t i = 0; i < editors_.size(); ++i) {
        const int row = static_cast<int>(i);
        if (!isNamedByTitle && form.fields[i].kind != figures::FormField::Kind::checkbox)
            grid_->addWidget(new QLabel(editors_[i]->accessibleName(), this), row, 0);
        grid_->addWidget(editors_[i], row, 1);
    }
}

void FormFields::arrangePanel(const figures::Form& form) {
    grid_->setColumnStretch(0, 1);
    while (const QLayoutItem* item = grid_->takeAt(0))
        delete item;
    int cell = 0;
    QWidget* lastStop = nullptr;
    const auto place = [&](QWidget* part, int span) {
        cell += cell % span;
        grid_->addWidget(part, cell / 2, cell % 2, 1, span);
        cell += span;
        for (QWidget* stop : part->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
            if (stop->focusPolicy() == Qt::NoFocus) continue;
            if (lastStop) setTabOrder(lastStop, stop);
            lastStop = stop;
        }
    };
    for (std::size_t i = 0; i < editors_.size(); ++i) {
        const std::string_view section = form.fields[i].section;
        if (!section.empty() && (i == 0 || section != form.fields[i - 1].section)) {
            QWidget*& heading = headings_[{section, form.buttons.size()}];
            if (!heading) heading = makeHeading(form, section);
            place(heading, 2);
        }
        place(editors_[i], form.fields[i].isHalfWidth ? 1 : 2);
    }
    for (QWidget* part : findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        part->setVisible(grid_->indexOf(part) >= 0);
}

}  // namespace lockstep::window
