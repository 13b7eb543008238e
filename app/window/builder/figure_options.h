// SPDX-License-Identifier: GPL-3.0-or-later
// The builder's side panel: panels, text, worksheet, size, theme and format.
#pragma once

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QPushButton>

#include "builder/controller.h"
#include "window/look.h"

namespace lockstep::window {

class FigureOptions final : public QWidget {
    Q_OBJECT

public:
    FigureOptions(builder::BuilderController& controller, const Look& look);

    // Each item's data is a file extension without its dot.
    QComboBox* formats() { return formats_; }

private:
    void addHeading(const QString& title, std::initializer_list<QWidget*> buttons = {});
    void addRule();
    void addSwitch(QAbstractButton* button, bool builder::Document::*option);
    void addPanels();
    void addText();
    void addWorksheet();
    void addSizes();
    void addThemeAndFormat();
    void showPanels();
    // Calls `show` now, and after each change.
    void follow(const std::function<void()>& show);

    builder::BuilderController& controller_;
    const builder::Document& document_;
    const Look& look_;
    QVBoxLayout* column_;
    QGridLayout* panelGrid_ = nullptr;
    std::vector<QCheckBox*> panelBoxes_;
    QPushButton* charts_ = nullptr;
    QComboBox* formats_ = nullptr;
    session::Lifetime lifetime_;
};

}  // namespace lockstep::window
