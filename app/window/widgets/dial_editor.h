// SPDX-License-Identifier: GPL-3.0-or-later
// One dial: its name, its value to type, and a slider, a list or a switch to set it by hand.
#pragma once

#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>
#include <QWidget>
#include <cstdint>

#include "kernel/dial.h"
#include "session/sandbox_settings.h"
#include "window/look.h"

namespace lockstep::window {

class ChoiceBox;
class ToggleSwitch;

// A slider with one handle or two, on a scale that is finer near the small values.
class RangeSlider final : public QWidget {
    Q_OBJECT

public:
    RangeSlider(const Look& look, const DialInfo& dial, QWidget* parent = nullptr);

    const DialInfo& dial() const { return dial_; }
    DialValue value() const { return value_; }
    void setValue(DialValue value);
    // What the handle stands at that the keys move.
    std::int64_t moving() const { return hasTwo() && high_ ? value_.high : value_.low; }
    void choose(std::int64_t value);
    QSize sizeHint() const override;

Q_SIGNALS:
    void moved(lockstep::DialValue value);   // while it is dragged
    void chosen(lockstep::DialValue value);  // let go, or set by a key

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    bool hasTwo() const { return dial_.kind == DialKind::range; }
    double placeOf(std::int64_t value) const;
    std::int64_t valueAt(double place) const;
    void moveHandle(std::int64_t value);

    const Look& look_;
    const DialInfo& dial_;
    DialValue value_;
    bool high_ = false;  // the handle that moves
    bool dragging_ = false;
};

// Puts a number field between a minus and a plus button. Returns the widget that holds all three.
QWidget* makeStepper(const Look& look, QSpinBox* field, QWidget* parent);

class DialEditor final : public QWidget {
    Q_OBJECT

public:
    // In a single row, or with the slider below the label.
    enum class Layout { row, stacked };

    // `dial` must outlive the editor.
    DialEditor(const Look& look, const DialInfo& dial, session::SettingText text, Layout layout,
               QWidget* parent);

    const DialInfo& dial() const { return dial_; }
    // The setup must live until the next is shown.
    void show(DialValue value, const Setup& setup);
    using QWidget::show;
    // Types a value as a user would; for tests.
    void type(const QString& text);

Q_SIGNALS:
    void turned(lockstep::DialValue value);
    void faulty(const QString& why);

private:
    QLabel* makeNameLabel();
    void buildStepper();
    void buildChoice();
    QHBoxLayout* buildText();
    void buildSlider();
    std::string written(DialValue value) const;
    void typed();
    void ask(DialValue value);

    const Look& look_;
    const DialInfo& dial_;
    session::SettingText labels_;
    bool isRow_ = false;
    DialValue value_;
    const Setup* setup_ = nullptr;
    QLineEdit* text_ = nullptr;
    RangeSlider* slider_ = nullptr;
    QSpinBox* stepper_ = nullptr;
    ChoiceBox* choice_ = nullptr;
    ToggleSwitch* toggle_ = nullptr;
};

}  // namespace lockstep::window
