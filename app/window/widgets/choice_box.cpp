// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/choice_box.h"

#include <QAbstractItemView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QWheelEvent>
#include <algorithm>

#include "window/widgets/icons.h"

namespace lockstep::window {

namespace {

constexpr double describedListWidth = 290;

class DescribedChoiceDelegate final : public QStyledItemDelegate {
public:
    DescribedChoiceDelegate(const Look& look, QObject* parent)
        : QStyledItemDelegate(parent), look_(look) {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        const int height = descriptionRect(index).bottom() + look_.pixels(padding);
        return {look_.pixels(describedListWidth), height};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        using drawing::Ink;
        painter->save();
        const bool isSelected = option.state.testFlag(QStyle::State_Selected);
        painter->fillRect(option.rect, look_.color(isSelected ? Ink::accent.soft() : Ink::panel));
        painter->translate(option.rect.topLeft());
        const QRect description = descriptionRect(index);
        painter->setFont(look_.words(13, QFont::DemiBold));
        painter->setPen(look_.color(Ink::text));
        painter->drawText(QRect(description.left(), look_.pixels(padding), description.width(),
                                look_.pixels(nameHeight)),
                          Qt::AlignVCenter, index.data().toString());
        painter->setFont(look_.words(12));
        painter->setPen(look_.color(Ink::muted));
        painter->drawText(description, Qt::TextWordWrap,
                          index.data(Qt::AccessibleDescriptionRole).toString());
        painter->restore();
    }

private:
    static constexpr double padding = 6;
    static constexpr double nameHeight = 18;

    QRect descriptionRect(const QModelIndex& index) const {
        const int side = look_.pixels(2 * padding);
        QRect room(side, look_.pixels(padding + nameHeight),
                   look_.pixels(describedListWidth) - 2 * side, 0);
        const QString text = index.data(Qt::AccessibleDescriptionRole).toString();
        const QFontMetrics metrics(look_.words(12));
        if (!text.isEmpty())
            room.setHeight(metrics.boundingRect(room, Qt::TextWordWrap, text).height());
        return room;
    }

    const Look& look_;
};

}  // namespace

ChoiceBox::ChoiceBox(const Look& look, QWidget* parent) : QComboBox(parent), look_(look) {}

void ChoiceBox::addChoice(const QString& name, const QString& description) {
    addItem(name);
    if (description.isEmpty()) return;
    setItemData(count() - 1, description, Qt::AccessibleDescriptionRole);
    hasDescriptions_ = true;
}

void ChoiceBox::showPopup() {
    // A change of style sheet replaces the delegate, so it is set each time.
    if (hasDescriptions_ && !dynamic_cast<DescribedChoiceDelegate*>(itemDelegate()))
        setItemDelegate(new DescribedChoiceDelegate(look_, this));
    view()->setMinimumWidth(hasDescriptions_ ? look_.pixels(describedListWidth)
                                             : view()->sizeHintForColumn(0));
    QComboBox::showPopup();
}

// The wheel scrolls the surrounding panel instead of changing the choice.
void ChoiceBox::wheelEvent(QWheelEvent* event) { event->ignore(); }

QSize ChoiceBox::minimumSizeHint() const {
    const QSize whole = QComboBox::minimumSizeHint();
    return {std::min(whole.width(), look_.pixels(110)), whole.height()};
}

void ChoiceBox::paintEvent(QPaintEvent* event) {
    QComboBox::paintEvent(event);
    QPainter painter(this);
    const int side = look_.pixels(12);
    const QRect place(width() - side - look_.pixels(7), (height() - side) / 2, side, side);
    iconFor(Sign::chevron, look_, drawing::Ink::muted)
        .paint(&painter, place, Qt::AlignCenter, isEnabled() ? QIcon::Normal : QIcon::Disabled);
}

}  // namespace lockstep::window
