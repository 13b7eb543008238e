// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/roles.h"

#include <QApplication>
#include <QStyle>
#include <QVariant>
#include <string_view>

#include "window/widgets/double_click_guard.h"

namespace lockstep::window {

void setRole(QWidget* widget, const char* role) {
    widget->setProperty("role", QString::fromLatin1(role));
    // A plain QWidget paints no background of its own unless told to.
    widget->setAttribute(Qt::WA_StyledBackground);
}

void setState(QWidget* widget, const char* state) {
    const QString value = QString::fromLatin1(state);
    if (widget->property("state").toString() == value) return;
    widget->setProperty("state", value);
    widget->style()->unpolish(widget);
    widget->style()->polish(widget);
}

QLabel* makeLabel(const QString& text, const char* role, QWidget* parent) {
    auto* label = new QLabel(text, parent);
    setRole(label, role);
    label->setWordWrap(true);
    return label;
}

QLabel* plainLabel(const QString& text, const char* role, const char* state, QWidget* parent) {
    return fillLabel(new QLabel(parent), text, role, state);
}

QLabel* fillLabel(QLabel* label, const QString& text, const char* role, const char* state) {
    label->setTextFormat(Qt::PlainText);
    label->setText(text);
    label->setWordWrap(true);
    setRole(label, role);
    if (state) setState(label, state);
    return label;
}

QPushButton* makeButton(const QString& text, const char* role, QWidget* parent,
                        const QString& tooltip) {
    auto* button = new QPushButton(text, parent);
    if (role) setRole(button, role);
    // A primary button starts or creates something.
    if (role && std::string_view(role) == "primary") ignoreDoubleClicks(*button);
    button->setToolTip(tooltip);
    return button;
}

QScrollArea* makeScrollArea(QWidget* content, QWidget* parent) {
    auto* area = new QScrollArea(parent);
    area->setWidget(content);
    area->setWidgetResizable(true);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setFrameShape(QFrame::NoFrame);
    area->viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
    return area;
}

void keepFocusInSight(QScrollArea* area, int margin) {
    QObject::connect(qApp, &QApplication::focusChanged, area, [=](QWidget*, QWidget* now) {
        // A press gives the focus too. What moves from under the mouse then loses its click.
        if (QApplication::mouseButtons() != Qt::NoButton) return;
        if (now && area->widget() && area->widget()->isAncestorOf(now))
            area->ensureWidgetVisible(now, 0, margin);
    });
}

QWidget* tabStopBefore(QWidget* widget) {
    QWidget* previous = widget->previousInFocusChain();
    while (previous != widget &&
           ((previous->focusPolicy() & Qt::TabFocus) == 0 || previous->focusProxy()))
        previous = previous->previousInFocusChain();
    return previous;
}

QVBoxLayout* columnIn(QWidget* widget, const QMargins& margins, int gap) {
    auto* layout = new QVBoxLayout(widget);
    layout->setContentsMargins(margins);
    layout->setSpacing(gap);
    return layout;
}

QHBoxLayout* rowIn(QWidget* widget, const QMargins& margins, int gap) {
    auto* layout = new QHBoxLayout(widget);
    layout->setContentsMargins(margins);
    layout->setSpacing(gap);
    return layout;
}

void addToBox(QBoxLayout* box, std::initializer_list<BoxItem> items) {
    for (const BoxItem& item : items) {
        if (auto* widget = qobject_cast<QWidget*>(item.object)) {
            box->addWidget(widget, item.stretch);
        } else if (auto* nested = qobject_cast<QLayout*>(item.object)) {
            box->addLayout(nested, item.stretch);
        } else {
            box->addStretch(item.stretch);
        }
    }
}

void clearLayout(QLayout& layout) {
    while (QLayoutItem* item = layout.takeAt(0)) {
        if (QWidget* widget = item->widget()) {
            widget->hide();
            widget->deleteLater();
        }
        delete item;
    }
}

}  // namespace lockstep::window
