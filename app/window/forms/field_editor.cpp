// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/forms/field_editor.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QPlainTextEdit>
#include <QSlider>
#include <algorithm>
#include <utility>

#include "window/widgets/choice_box.h"
#include "window/widgets/icons.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"
#include "window/widgets/toggle_switch.h"

namespace lockstep::window {

using figures::FormField;
using namespace Qt::StringLiterals;

namespace {

// Shows how much of a page the figure takes.
class SizeCard final : public QAbstractButton {
public:
    SizeCard(std::string use, const Look& look, QWidget* parent)
        : QAbstractButton(parent), use_(std::move(use)), look_(look) {
        setAttribute(Qt::WA_Hover);
    }

    QSize sizeHint() const override { return {look_.pixels(72), look_.pixels(74)}; }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent*) override {
        using drawing::Ink;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const Ink edge = hasFocus()                    ? Ink::text
                         : isChecked() || underMouse() ? Ink::accent
                                                       : Ink::line;
        painter.setPen(QPen(look_.color(edge), isChecked() || hasFocus() ? 2 : 1));
        painter.setBrush(look_.color(isChecked() ? Ink::accent.soft() : Ink::panel));
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 8, 8);
        painter.setFont(look_.words(12.5, QFont::DemiBold));
        painter.setPen(look_.color(isChecked() ? Ink::accent : Ink::text));
        painter.drawText(rect().adjusted(0, look_.pixels(42), 0, 0), Qt::AlignCenter, text());

        painter.translate(rect().center().x() + 0.5, look_.pixels(27) + 0.5);
        painter.scale(look_.scale(), look_.scale());
        const bool isColumn = use_ == "column";
        const QColor ink = look_.color(isChecked() ? Ink::accent : Ink::muted);
        painter.setPen(ink);
        painter.setBrush(look_.color(Ink::panel));
        painter.drawRoundedRect(isColumn ? QRectF(-13, -16, 26, 32) : QRectF(-22, -12, 44, 25), 2,
                                2);
        painter.setOpacity(isChecked() ? 1 : 0.5);
        painter.fillRect(isColumn ? QRectF(-9.5, -12.5, 9, 11)
                                  : QRectF(-18.5, -4.5, use_ == "slide" ? 37 : 18, 14),
                         ink);
    }

private:
    std::string use_;
    const Look& look_;
};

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

FieldEditor::FieldEditor(FormField field, const figures::Form& form, Change change,
                         const Look& look, QWidget* parent)
    : QWidget(parent),
      field_(std::move(field)),
      change_(std::move(change)),
      isInPanel_(form.style == figures::Form::Style::panel),
      row_(rowIn(nullptr, {}, look.pixels(4))) {
    using Kind = FormField::Kind;
    setObjectName(u"field"_s);
    setAccessibleName(QString::fromStdString(field_.label));
    // A checkbox has its own padding, for its focus ring.
    const bool isBlock = isInPanel_ && field_.kind != Kind::checkbox;
    auto* column = columnIn(this, isBlock ? QMargins(5, 7, 5, 7) : QMargins(),
                            field_.kind == Kind::toggle ? 0 : 7);
    if (isBlock && field_.kind != Kind::toggle)
        column->addWidget(makeLabel(accessibleName().toUpper(), "caps", this));
    column->addLayout(row_);
    if (isBlock && !field_.hint.empty()) {
        hint_ = makeLabel({}, "small", this);
        column->addWidget(hint_);
    }
    switch (field_.kind) {
        case Kind::text:
        case Kind::number: addText(form.style == figures::Form::Style::live, look); break;
        case Kind::paragraph: addParagraph(look.pixels(form.isWide ? 170 : 80)); break;
        case Kind::choice: fitsInSegments(field_) ? addSegments(look) : addList(look); break;
        case Kind::list: addList(look); break;
        case Kind::pageSize: addSegments(look); break;
        case Kind::checkbox:
        case Kind::toggle: addToggle(look); break;
        case Kind::slider: addSlider(look); break;
    }
}

// A text field reports its loss of focus while QWidget is destroyed, after these members are gone.
FieldEditor::~FieldEditor() {
    if (text_) text_->disconnect(this);
}

void FieldEditor::showField(const FormField& field) {
    field_ = field;
    setEnabled(field.isEnabled);
    const QString hint = QString::fromStdString(field.hint);
    hint_ ? hint_->setText(hint) : setToolTip(hint);
    refresh_();
}

void FieldEditor::add(QWidget* control) {
    control->setObjectName(QString::fromStdString(field_.name));
    control->setAccessibleName(accessibleName());
    row_->addWidget(control);
    setFocusProxy(control);
}

int FieldEditor::chosenIndex() const {
    for (std::size_t i = 0; i < field_.choices.size(); ++i)
        if (field_.choices[i].value == field_.value) return static_cast<int>(i);
    return -1;
}

void FieldEditor::choose(int index, bool isDragging) {
    const auto at = static_cast<std::size_t>(index);
    if (at < field_.choices.size()) change_(std::string(field_.choices[at].value), isDragging);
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
    text_->setPlaceholderText(QString::fromStdString(field_.placeholder));
    text_->setMinimumWidth(look.pixels(isNumber ? 70 : 180));
    if (isNumber) addStepButton(-1);
    add(text_);
    if (isNumber) addStepButton(1);
    if (!field_.unit.empty())
        row_->addWidget(new QLabel(QString::fromStdString(field_.unit), this));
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
    button->setAutoDefault(false);
    button->setAutoRepeat(true);
    connect(button, &QPushButton::clicked, this,
            [this, direction] { enter(steppedNumber(field_, text_->text(), direction)); });
    row_->addWidget(button);
}

void FieldEditor::keyPressEvent(QKeyEvent* event) {
    const bool isUp = event->key() == Qt::Key_Up;
    if (!text_ || (!isUp && event->key() != Qt::Key_Down)) return event->ignore();
    if (field_.kind == FormField::Kind::number)
        return enter(steppedNumber(field_, text_->text(), isUp ? 1 : -1));
    if (!text_->actions().isEmpty()) text_->actions().front()->trigger();
}

void FieldEditor::addParagraph(int boxHeight) {
    auto* box = new QPlainTextEdit(QString::fromStdString(field_.value), this);
    box->setPlaceholderText(QString::fromStdString(field_.placeholder));
    box->setTabChangesFocus(true);
    box->setFixedHeight(boxHeight);
    box->selectAll();
    box->installEventFilter(this);
    add(box);
    connect(box, &QPlainTextEdit::textChanged, this,
            [this, box] { change_(box->toPlainText().toStdString(), false); });
    refresh_ = [] {};
}

// In a paragraph, Enter goes to the form instead of starting a line.
bool FieldEditor::eventFilter(QObject*, QEvent* event) {
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key != Qt::Key_Return && key != Qt::Key_Enter) return false;
    event->ignore();
    return true;
}

void FieldEditor::addSegments(const Look& look) {
    auto* group = new QButtonGroup(this);
    const bool hasCards = field_.kind == FormField::Kind::pageSize;
    group->setExclusive(!hasCards);  // a figure file may have a size that no card offers
    int index = 0;
    for (const FormField::Choice& choice : field_.choices) {
        auto* button = hasCards
                           ? static_cast<QAbstractButton*>(new SizeCard(choice.value, look, this))
                           : new QPushButton(this);
        button->setText(withoutKey(QString::fromStdString(choice.label)));
        button->setCheckable(true);
        if (isInPanel_) button->setFocusPolicy(Qt::TabFocus);
        group->addButton(button, index++);
        row_->addWidget(button);
    }
    if (!hasCards) setFocusProxy(group->button(std::max(0, chosenIndex())));
    connect(group, &QButtonGroup::idClicked, this, [this](int chosen) { choose(chosen); });
    refresh_ = [this, group] {
        for (QAbstractButton* button : group->buttons())
            button->setChecked(group->id(button) == chosenIndex());
    };
}

void FieldEditor::addList(const Look& look) {
    auto* list = new ChoiceBox(look, this);
    for (const FormField::Choice& choice : field_.choices)
        list->addItem(QString::fromStdString(choice.label), QString::fromStdString(choice.value));
    list->setPlaceholderText(tr("Choose…"));
    if (!isInPanel_) list->setMinimumWidth(look.pixels(180));
    add(list);
    connect(list, &QComboBox::currentIndexChanged, this, [this](int chosen) {
        if (chosen != chosenIndex()) choose(chosen);
    });
    refresh_ = [this, list] {
        list->setCurrentIndex(chosenIndex());
        int index = 0;
        for (const FormField::Choice& choice : field_.choices)
            list->setItemText(index++, QString::fromStdString(choice.label));
    };
}

void FieldEditor::addToggle(const Look& look) {
    const bool isToggle = field_.kind == FormField::Kind::toggle;
    QAbstractButton* box = nullptr;
    if (isToggle && isInPanel_) {
        auto* toggle = new ToggleSwitch(look, accessibleName(), false, this);
        toggle->setBold();
        box = toggle;
    } else {
        const QString label =
            isInPanel_ ? QFontMetrics(look.words(13))
                             .elidedText(accessibleName(), Qt::ElideRight, look.pixels(220))
                       : accessibleName();
        box = new QCheckBox(withoutKey(label), this);
        if (label != accessibleName()) box->setToolTip(accessibleName());
    }
    // A click in a panel leaves the keyboard where it is.
    if (isInPanel_) box->setFocusPolicy(Qt::TabFocus);
    add(box);
    connect(box, &QAbstractButton::clicked, this,
            [this](bool isOn) { change_(isOn ? "on" : "off", false); });
    refresh_ = [this, box, isToggle] {
        box->setChecked(field_.value == "on");
        if (isToggle && !isInPanel_) box->setText(box->isChecked() ? tr("On") : tr("Off"));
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
    row_->addWidget(label);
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
