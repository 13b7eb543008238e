// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/forms/field_editor.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QKeyEvent>
#include <QMenu>
#include <QSlider>
#include <algorithm>
#include <utility>

#include "window/widgets/choice_box.h"
#include "window/widgets/icons.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using figures::FormField;
using namespace Qt::StringLiterals;

namespace {

bool fitsInSegments(const FormField& field) {
    std::size_t letters = 0;
    for (const FormField::Choice& choice : field.choices)
        letters += choice.label.size();
    return field.choices.size() >= 2 && field.choices.size() <= 5 && letters <= 28;
}

}  // namespace

QString steppedNumber(const FormField& field, const QString& text, int direction) {
    const double step = field.decimals > 0 && field.max - field.min <= 10 ? 0.1 : 1;
    const double next = withDecimalPoint(text).toDouble() + direction * step;
    return QString::number(std::max(field.min, std::min(next, field.max)), 'g', 15);
}

FieldEditor::FieldEditor(FormField field, bool isLive, Change change, const Look& look,
                         QWidget* parent)
    : QWidget(parent), field_(std::move(field)), change_(std::move(change)) {
    setObjectName(u"field"_s);
    setAccessibleName(QString::fromStdString(field_.label));
    rowIn(this, {}, look.pixels(4));
    switch (field_.kind) {
        case FormField::Kind::text:
        case FormField::Kind::paragraph:
        case FormField::Kind::number: addText(isLive, look); break;
        case FormField::Kind::choice: fitsInSegments(field_) ? addSegments() : addList(look); break;
        case FormField::Kind::list:
        case FormField::Kind::pageSize: addList(look); break;
        case FormField::Kind::checkbox:
        case FormField::Kind::toggle: addToggle(); break;
        case FormField::Kind::slider: addSlider(look); break;
    }
    refresh_();
}

void FieldEditor::showValue(const std::string& value) {
    field_.value = value;
    refresh_();
}

void FieldEditor::add(QWidget* control) {
    control->setAccessibleName(accessibleName());
    layout()->addWidget(control);
    setFocusProxy(control);
}

int FieldEditor::chosenIndex() const {
    for (std::size_t i = 0; i < field_.choices.size(); ++i)
        if (field_.choices[i].value == field_.value) return static_cast<int>(i);
    return -1;
}

void FieldEditor::choose(int index, bool isDragging) {
    const auto at = static_cast<std::size_t>(index);
    if (at < field_.choices.size()) change_(field_.choices[at].value, isDragging);
}

void FieldEditor::enter(const QString& text) {
    text_->setText(text);
    change_(text.toStdString(), false);
}

void FieldEditor::finishTyping() {
    if (text_ && text_->isModified()) enter(text_->text());
}

void FieldEditor::addText(bool isLive, const Look& look) {
    const bool isNumber = field_.kind == FormField::Kind::number;
    text_ = new QLineEdit(this);
    text_->setMinimumWidth(look.pixels(isNumber ? 70 : 180));
    if (isNumber) addStepButton(-1);
    add(text_);
    if (isNumber) addStepButton(1);
    if (!field_.unit.empty())
        layout()->addWidget(new QLabel(QString::fromStdString(field_.unit), this));
    refresh_ = [this] {
        const QString value = QString::fromStdString(field_.value);
        if (!text_->isModified() && text_->text() != value) text_->setText(value);
    };
    connect(text_, &QLineEdit::editingFinished, this, &FieldEditor::finishTyping);
    connect(text_, &QLineEdit::textEdited, this, [this, isLive](const QString& text) {
        if (!isLive) change_(text.toStdString(), false);
    });
    if (field_.choices.empty()) return;
    auto* suggestions = new QMenu(this);
    for (const FormField::Choice& choice : field_.choices) {
        suggestions->addAction(
            withoutKey(QString::fromStdString(choice.label)), this,
            [this, value = QString::fromStdString(choice.value)] { enter(value); });
    }
    QAction* open = text_->addAction(iconFor(Sign::chevron, look, drawing::Ink::muted),
                                     QLineEdit::TrailingPosition);
    open->setText(tr("Suggestions"));
    connect(open, &QAction::triggered, this, [this, suggestions] {
        suggestions->setMinimumWidth(text_->width());
        suggestions->popup(text_->mapToGlobal(QPoint(0, text_->height())));
    });
}

void FieldEditor::addStepButton(int direction) {
    auto* button = makeButton(direction < 0 ? u"−"_s : u"+"_s, "step", this);
    button->setAccessibleName(direction < 0 ? tr("Decrease") : tr("Increase"));
    button->setFocusPolicy(Qt::NoFocus);  // the arrow keys do the same
    button->setAutoRepeat(true);
    connect(button, &QPushButton::clicked, this,
            [this, direction] { enter(steppedNumber(field_, text_->text(), direction)); });
    layout()->addWidget(button);
}

void FieldEditor::keyPressEvent(QKeyEvent* event) {
    const bool isUp = event->key() == Qt::Key_Up;
    if (!text_ || (!isUp && event->key() != Qt::Key_Down)) return event->ignore();
    if (field_.kind == FormField::Kind::number)
        return enter(steppedNumber(field_, text_->text(), isUp ? 1 : -1));
    if (!text_->actions().isEmpty()) text_->actions().front()->trigger();
}

void FieldEditor::addSegments() {
    auto* group = new QButtonGroup(this);
    int index = 0;
    for (const FormField::Choice& choice : field_.choices) {
        auto* button = new QPushButton(withoutKey(QString::fromStdString(choice.label)), this);
        button->setCheckable(true);
        group->addButton(button, index++);
        layout()->addWidget(button);
    }
    setFocusProxy(group->button(std::max(0, chosenIndex())));
    connect(group, &QButtonGroup::idClicked, this, [this](int chosen) { choose(chosen); });
    refresh_ = [this, group] {
        if (QAbstractButton* chosen = group->button(chosenIndex())) chosen->setChecked(true);
    };
}

void FieldEditor::addList(const Look& look) {
    auto* list = new ChoiceBox(look, this);
    for (const FormField::Choice& choice : field_.choices)
        list->addItem(QString::fromStdString(choice.label));
    list->setPlaceholderText(tr("Choose…"));
    list->setMinimumWidth(look.pixels(180));
    add(list);
    connect(list, &QComboBox::activated, this, [this](int chosen) { choose(chosen); });
    refresh_ = [this, list] { list->setCurrentIndex(chosenIndex()); };
}

void FieldEditor::addToggle() {
    auto* box = new QCheckBox(this);
    add(box);
    connect(box, &QCheckBox::clicked, this,
            [this](bool isOn) { change_(isOn ? "on" : "off", false); });
    refresh_ = [this, box] {
        box->setChecked(field_.value == "on");
        box->setText(box->isChecked() ? tr("On") : tr("Off"));
    };
}

void FieldEditor::addSlider(const Look& look) {
    auto* slider = new QSlider(Qt::Horizontal, this);
    slider->setRange(0, std::max(0, static_cast<int>(field_.choices.size()) - 1));
    slider->setPageStep(std::max(1, slider->maximum() / 10));
    slider->setMinimumWidth(look.pixels(160));
    add(slider);
    auto* label = new QLabel(this);
    label->ensurePolished();
    int width = 0;
    for (const FormField::Choice& choice : field_.choices)
        width = std::max(
            width, label->fontMetrics().horizontalAdvance(QString::fromStdString(choice.label)));
    label->setMinimumWidth(width + look.pixels(6));
    label->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    layout()->addWidget(label);
    const auto report = [this, slider] { choose(slider->value(), slider->isSliderDown()); };
    connect(slider, &QSlider::valueChanged, this, report);
    connect(slider, &QSlider::sliderReleased, this, report);
    refresh_ = [this, slider, label] {
        const QSignalBlocker blocker(slider);
        const int index = chosenIndex();
        if (!slider->isSliderDown()) slider->setValue(index);
        label->setText(QString::fromStdString(
            index < 0 ? field_.value : field_.choices[static_cast<std::size_t>(index)].label));
        slider->setAccessibleDescription(label->text());
    };
}

}  // namespace lockstep::window
