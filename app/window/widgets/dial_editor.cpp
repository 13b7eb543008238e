// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/dial_editor.h"

#include <QAccessibleWidget>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <algorithm>
#include <cmath>

#include "window/widgets/choice_box.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"
#include "window/widgets/toggle_switch.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

namespace {

// Where the scale turns from even to logarithmic: a millisecond, a percent, one.
double kneeOf(const DialInfo& dial) {
    switch (dial.kind) {
        case DialKind::range:
        case DialKind::duration: return 1000;
        case DialKind::percent: return 10'000;
        case DialKind::decimal: return 1'000'000;
        default: break;
    }
    return 1;
}

// In the unit that the dial is written in, which is also where its scale turns.
class AccessibleRange final : public QAccessibleWidget, public QAccessibleValueInterface {
public:
    explicit AccessibleRange(RangeSlider* slider)
        : QAccessibleWidget(slider, QAccessible::Slider), slider_(*slider) {}

    void* interface_cast(QAccessible::InterfaceType type) override {
        if (type == QAccessible::ValueInterface)
            return static_cast<QAccessibleValueInterface*>(this);
        return QAccessibleWidget::interface_cast(type);
    }
    QString text(QAccessible::Text kind) const override {
        if (kind != QAccessible::Value) return QAccessibleWidget::text(kind);
        return QString::fromStdString(toText(slider_.dial(), slider_.value()));
    }
    QVariant currentValue() const override { return inUnits(slider_.moving()); }
    QVariant minimumValue() const override { return inUnits(slider_.dial().least.low); }
    QVariant maximumValue() const override { return inUnits(slider_.dial().most.low); }
    QVariant minimumStepSize() const override { return inUnits(1); }
    void setCurrentValue(const QVariant& value) override {
        slider_.choose(std::llround(value.toDouble() * kneeOf(slider_.dial())));
    }

private:
    double inUnits(std::int64_t value) const {
        return static_cast<double>(value) / kneeOf(slider_.dial());
    }

    RangeSlider& slider_;
};

QAccessibleInterface* makeAccessible(const QString&, QObject* object) {
    auto* slider = qobject_cast<RangeSlider*>(object);
    return slider ? new AccessibleRange(slider) : nullptr;
}

// Nobody drags to ten minutes: what is beyond is typed.
double farthestOf(const DialInfo& dial) {
    const double most = static_cast<double>(dial.most.low);
    const bool isTime = dial.kind == DialKind::range || dial.kind == DialKind::duration;
    return isTime ? std::min(most, 1e7) : most;
}

}  // namespace

QString dialTitle(const std::string& name) {
    QString title = QString::fromStdString(name).replace(u'-', u' ');
    if (!title.isEmpty()) title[0] = title[0].toUpper();
    return title;
}

DialEditor::DialEditor(const Look& look, const DialInfo& dial, QWidget* parent)
    : QWidget(parent), look_(look), dial_(dial) {
    const QString summary = QString::fromStdString(dial_.summary);
    setToolTip(tr("%1\nUsually %2.").arg(summary, QString::fromStdString(dial_.defaultText)));
    columnIn(this);
    switch (dial_.kind) {
        case DialKind::choice: buildChoice(); break;
        case DialKind::amount:
        case DialKind::factor:
        case DialKind::offset:
        case DialKind::share:
        case DialKind::option:
        case DialKind::text: buildText(); break;
        default: buildSlider();
    }
}

void DialEditor::buildChoice() {
    const bool isSwitch = dial_.choices == std::vector<std::string>{"off", "on"};
    if (isSwitch) {
        toggle_ = new ToggleSwitch(look_, dialTitle(dial_.name), false, this);
        layout()->addWidget(toggle_);
        connect(toggle_, &ToggleSwitch::clicked, this, [this](bool on) { ask({on, on}); });
        return;
    }
    auto* label = new QLabel(dialTitle(dial_.name), this);
    label->setMinimumWidth(20);
    label->setWordWrap(true);
    choice_ = new ChoiceBox(look_, this);
    choice_->setAccessibleName(label->text());
    std::size_t longest = 0;
    for (const std::string& choice : dial_.choices) {
        choice_->addItem(QString::fromStdString(choice));
        longest = std::max(longest, choice.size());
    }
    // Long names have no room beside the dial's own.
    constexpr std::size_t longName = 16;
    auto* row =
        new QBoxLayout(longest > longName ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    row->addWidget(label, 1);
    row->addWidget(choice_);
    static_cast<QVBoxLayout*>(layout())->addLayout(row);
    connect(choice_, &QComboBox::activated, this, [this](int index) { ask({index, index}); });
}

void DialEditor::buildText() {
    auto* row = new QHBoxLayout;
    auto* label = new QLabel(dialTitle(dial_.name), this);
    text_ = new QLineEdit(this);
    text_->setAccessibleName(label->text());
    text_->setAlignment(Qt::AlignRight);
    text_->setFont(look_.code(12));
    label->setMinimumWidth(20);
    label->setWordWrap(true);
    row->addWidget(label, 1);
    row->addWidget(text_);
    static_cast<QVBoxLayout*>(layout())->addLayout(row);
    connect(text_, &QLineEdit::editingFinished, this, &DialEditor::typed);
    // Wide enough for what usually stands there, and for what does now.
    const auto fit = [this] {
        const QFontMetrics metrics(look_.words(13));
        const int words =
            std::max(metrics.horizontalAdvance(QString::fromStdString(dial_.defaultText)),
                     metrics.horizontalAdvance(text_->text()));
        text_->setFixedWidth(std::max(look_.pixels(104), words + look_.pixels(22)));
    };
    connect(&look_, &Look::changed, this, fit);
    connect(text_, &QLineEdit::textChanged, this, fit);
    fit();
}

void DialEditor::buildSlider() {
    buildText();
    slider_ = new RangeSlider(look_, dial_, this);
    slider_->setAccessibleName(text_->accessibleName());
    layout()->addWidget(slider_);
    connect(slider_, &RangeSlider::moved, this,
            [this](DialValue value) { text_->setText(QString::fromStdString(written(value))); });
    connect(slider_, &RangeSlider::chosen, this, &DialEditor::ask);
}

void DialEditor::keepToOneLine() {
    for (QLabel* name : findChildren<QLabel*>()) {
        name->setWordWrap(false);
        name->setContentsMargins(0, 0, look_.pixels(8), 0);
    }
    if (slider_) slider_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    if (toggle_) toggle_->setFixedWidth(toggle_->widthOfOneLine());
}

std::string DialEditor::written(DialValue value) const { return toText(dial_, value, setup_); }

void DialEditor::show(DialValue value, const Setup& setup) {
    value_ = value;
    setup_ = &setup;
    if (text_ && !(text_->hasFocus() && text_->isModified())) {
        text_->setText(QString::fromStdString(written(value)));
    }
    if (slider_ && value.isSet()) slider_->setValue(value);
    if (choice_) choice_->setCurrentIndex(static_cast<int>(value.low));
    if (toggle_) toggle_->setChecked(value.low != 0);
}

void DialEditor::typed() {
    if (!text_->isModified()) return;
    text_->setModified(false);
    const bool isText = dial_.kind == DialKind::text;
    const QString text = isText ? text_->text() : withDecimalPoint(text_->text());
    std::string why;
    const auto value = parseDial(dial_, text.toStdString(), why, setup_);
    if (value) {
        ask(*value);
        return;
    }
    text_->setText(QString::fromStdString(written(value_)));
    Q_EMIT faulty(QString::fromStdString(why));
}

void DialEditor::type(const QString& text) {
    text_->setText(text);
    text_->setModified(true);
    typed();
}

void DialEditor::ask(DialValue value) {
    if (value != value_) Q_EMIT turned(value);
}

RangeSlider::RangeSlider(const Look& look, const DialInfo& dial, QWidget* parent)
    : QWidget(parent), look_(look), dial_(dial) {
    QAccessible::installFactory(makeAccessible);
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(&look_, &Look::changed, this, [this] {
        updateGeometry();
        update();
    });
}

QSize RangeSlider::sizeHint() const { return {look_.pixels(120), look_.pixels(22)}; }

void RangeSlider::setValue(DialValue value) {
    if (dragging_ || value == value_) return;
    value_ = value;
    update();
}

double RangeSlider::placeOf(std::int64_t value) const {
    const double knee = kneeOf(dial_);
    const double least = std::log1p(static_cast<double>(dial_.least.low) / knee);
    const double most = std::log1p(farthestOf(dial_) / knee);
    const double share = (std::log1p(static_cast<double>(value) / knee) - least) / (most - least);
    const double margin = look_.pixels(8);
    return margin + std::clamp(share, 0.0, 1.0) * (width() - 2 * margin);
}

std::int64_t RangeSlider::valueAt(double place) const {
    const double knee = kneeOf(dial_);
    const double least = std::log1p(static_cast<double>(dial_.least.low) / knee);
    const double most = std::log1p(farthestOf(dial_) / knee);
    const double margin = look_.pixels(8);
    const double share = std::clamp((place - margin) / (width() - 2 * margin), 0.0, 1.0);
    return rounded(std::expm1(least + share * (most - least)) * knee);
}

// Two digits: nobody wants 173.482 ms from a slider.
std::int64_t RangeSlider::rounded(double value) const {
    if (value <= 0) return std::max<std::int64_t>(0, dial_.least.low);
    const double unit = std::pow(10, std::floor(std::log10(value)) - 1);
    const double step = std::max(unit, dial_.kind == DialKind::number ? 1.0 : 100.0);
    const auto result = static_cast<std::int64_t>(std::llround(std::round(value / step) * step));
    return std::clamp(result, dial_.least.low, dial_.most.low);
}

void RangeSlider::moveHandle(std::int64_t value) {
    value = std::clamp(value, dial_.least.low, dial_.most.low);
    if (!hasTwo()) {
        value_ = {value, value};
    } else if (high_) {
        value_.high = std::max(value, value_.low);
    } else {
        value_.low = std::min(value, value_.high);
    }
    update();
    Q_EMIT moved(value_);
    QAccessibleValueChangeEvent event(this, static_cast<double>(moving()) / kneeOf(dial_));
    QAccessible::updateAccessibility(&event);
}

void RangeSlider::choose(std::int64_t value) {
    moveHandle(value);
    Q_EMIT chosen(value_);
}

void RangeSlider::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double y = height() / 2.0;
    const double margin = look_.pixels(8);
    const double low = hasTwo() ? placeOf(value_.low) : margin;
    const double high = placeOf(hasTwo() ? value_.high : value_.low);
    painter.setPen(Qt::NoPen);
    painter.setBrush(look_.color(Ink::line));
    painter.drawRoundedRect(QRectF(margin, y - 2, width() - 2 * margin, 4), 2, 2);
    const QColor accent = look_.color(isEnabled() ? Ink::accent : Ink::muted);
    painter.setBrush(accent);
    painter.drawRoundedRect(QRectF(low, y - 2, std::max(1.0, high - low), 4), 2, 2);
    const auto handle = [&](double x, bool moving) {
        const bool ringed = hasFocus() && moving;
        painter.setPen(QPen(look_.color(ringed ? Ink::text : Ink::panel), 2));
        painter.setBrush(accent);
        painter.drawEllipse(QPointF(x, y), look_.pixels(7), look_.pixels(7));
    };
    if (hasTwo()) handle(low, !high_);
    handle(high, !hasTwo() || high_);
}

void RangeSlider::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    const double x = event->position().x();
    const double toLow = std::abs(x - placeOf(value_.low));
    const double toHigh = std::abs(x - placeOf(value_.high));
    high_ = toHigh < toLow || (toHigh == toLow && x > placeOf(value_.high));
    dragging_ = true;
    moveHandle(valueAt(x));
}

void RangeSlider::mouseMoveEvent(QMouseEvent* event) {
    if (dragging_) moveHandle(valueAt(event->position().x()));
}

void RangeSlider::mouseReleaseEvent(QMouseEvent*) {
    if (!dragging_) return;
    dragging_ = false;
    Q_EMIT chosen(value_);
}

void RangeSlider::keyPressEvent(QKeyEvent* event) {
    const std::int64_t now = moving();
    const auto step = std::max<std::int64_t>(dial_.kind == DialKind::number ? 1 : 100,
                                             rounded(static_cast<double>(now) / 10));
    switch (event->key()) {
        case Qt::Key_Left:
        case Qt::Key_Down: moveHandle(now - step); break;
        case Qt::Key_Right:
        case Qt::Key_Up: moveHandle(now + step); break;
        case Qt::Key_Space:
            if (!hasTwo()) return QWidget::keyPressEvent(event);
            high_ = !high_;
            update();
            return;
        default: return QWidget::keyPressEvent(event);
    }
    Q_EMIT chosen(value_);
}

}  // namespace lockstep::window
