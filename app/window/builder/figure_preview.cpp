// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/builder/figure_preview.h"

#include <QApplication>
#include <QMouseEvent>
#include <QPainter>
#include <algorithm>
#include <utility>

#include "exporting/exporting.h"
#include "window/builder/popups.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using builder::Target;
using drawing::Ink;

QPixmap figurePixmap(const drawing::Figure& figure, theme::Kind kind, double zoom,
                     const QWidget& widget) {
    exporting::ExportOptions options;
    options.theme = kind;
    options.scale = zoom * widget.devicePixelRatioF();
    QPixmap pixmap = QPixmap::fromImage(exporting::toImage(figure, options));
    pixmap.setDevicePixelRatio(widget.devicePixelRatioF());
    return pixmap;
}

FigurePreview::FigurePreview(builder::BuilderController& controller, const Look& look,
                             QWidget* parent)
    : controller_(controller), look_(look), area_(makeScrollArea(this, parent)) {
    area_->setFocusPolicy(Qt::NoFocus);
    area_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setAccessibleName(tr("Preview. Use the arrow keys to choose a part, and Enter to edit it."));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    controller.changed.subscribe(lifetime_, [this] { refresh(); });
    connect(&look, &Look::changed, this, &FigurePreview::fit);
    refresh();
}

void FigurePreview::refresh() {
    const std::vector<Target> previous = std::exchange(targets_, targetsOf(controller_));
    const Target* old = std::exchange(focused_, nullptr);
    for (const Target& target : targets_) {
        if (old && target.kind == old->kind && target.frame == old->frame &&
            target.index == old->index)
            focused_ = &target;
    }
    setHovered(nullptr);
    setAccessibleDescription(
        QString::fromStdString(controller_.composition().figure.description.text));
    fit();
}

void FigurePreview::fit() {
    constexpr int padding = 10;
    const drawing::Size figure = controller_.composition().figure.size;
    drawing::Size page = builder::presetFor(controller_.document().size).size;
    const bool isColumn = controller_.document().size == slides::Use::column;
    if (isColumn) page.height = figure.height;
    const QSize space = area_->size() - QSize(2 * padding + 2, 2 * padding + 2);
    zoom_ = space.height() / page.height;
    if (isColumn) zoom_ = std::clamp(zoom_, 1.25 * look_.scale(), 2 * look_.scale());
    zoom_ = std::max(0.05, std::min(zoom_, space.width() / page.width));
    paper_.setSize((QSizeF(page.width, page.height) * zoom_).toSize() +
                   QSize(2 * padding, 2 * padding));
    setMinimumHeight(isColumn ? paper_.height() + 2 : 1);
    paper_.moveCenter(rect().center());
    origin_ = paper_.center() - (QPointF(figure.width, figure.height) * zoom_ / 2).toPoint();
    picture_ = {};
    update();
}

QRect FigurePreview::toWidget(const drawing::Rect& rect) const {
    return QRectF(QPointF(rect.x, rect.y) * zoom_ + origin_,
                  QSizeF(rect.width, rect.height) * zoom_)
        .toRect();
}

void FigurePreview::paintEvent(QPaintEvent*) {
    const theme::Palette colors{controller_.document().theme};
    if (picture_.isNull())
        picture_ = figurePixmap(controller_.composition().figure, colors.kind, zoom_, *this);
    QPainter painter(this);
    painter.fillRect(paper_.adjusted(-1, -1, 1, 1), look_.color(Ink::line));
    painter.fillRect(paper_, theme::toQColor(colors.rgba(Ink::ground)));
    painter.drawPixmap(origin_, picture_);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(look_.words(12));
    const QColor accent = theme::toQColor(colors.rgba(Ink::accent));
    for (const Target& target : targets_) {
        const bool isFocused = &target == focused_ && hasFocus();
        const bool isPrompt = !target.placeholder.empty() && underMouse();
        if (!isFocused && !isPrompt && &target != hovered_) continue;
        const QRectF box = toWidget(target.area);
        painter.setPen(QPen(accent, isFocused ? 2 : 1, isFocused ? Qt::SolidLine : Qt::DashLine));
        painter.drawRoundedRect(box.adjusted(-3.5, -1.5, 3.5, 1.5), 5, 5);
        painter.drawText(box, Qt::AlignCenter, QString::fromStdString(target.placeholder));
    }
}

const Target* FigurePreview::targetUnder(QPoint point) const {
    const QPointF at = QPointF(point - origin_) / zoom_;
    return targetAt(targets_, controller_.composition(), {at.x(), at.y()});
}

void FigurePreview::setHovered(const Target* target) {
    hovered_ = target;
    setCursor(!target                              ? Qt::OpenHandCursor
              : target->kind == Target::Kind::item ? Qt::PointingHandCursor
                                                   : Qt::IBeamCursor);
    update();
}

void FigurePreview::focusTarget(const Target& target) {
    focused_ = &target;
    const QPoint center = toWidget(target.area).center();
    area_->ensureVisible(center.x(), center.y());
    announce(*this, QString::fromStdString(target.description));
    update();
}

void FigurePreview::activate(const Target& target, Activation how) {
    const bool isItem = target.kind == Target::Kind::item;
    QRect over = toWidget(target.area).translated(mapToGlobal(QPoint()));
    const QPoint corner = focused_ ? over.bottomLeft() : QCursor::pos() + QPoint(6, 6);
    if (isItem) over = {corner + QPoint(0, look_.pixels(12)), QSize()};
    const std::vector<builder::MenuEntry> entries = targetMenu(controller_, target);
    if (how != Activation::fullMenu && !isItem)
        return openTextForm(*entries.front().form, over, look_, this);
    if (how == Activation::quick) return entries.front().run();
    QMenu* menu = makeTemporaryMenu(this);
    addBuilderEntries(*menu, entries, over, look_, this);
    if (how == Activation::fullMenu)
        addBuilderEntries(*menu, frameMenu(controller_), over, look_, this);
    menu->popup(corner);
    menu->setActiveAction(menu->actions().front());
}

void FigurePreview::mousePressEvent(QMouseEvent* event) {
    focused_ = nullptr;
    if (event->button() == Qt::LeftButton) pressed_ = event->pos();
}

void FigurePreview::mouseMoveEvent(QMouseEvent* event) {
    if (!pressed_ || !event->buttons().testFlag(Qt::LeftButton))
        return setHovered(targetUnder(event->pos()));
    if ((event->pos() - *pressed_).manhattanLength() < QApplication::startDragDistance()) return;
    pressed_.reset();
    Q_EMIT dragStarted(picture_);
}

void FigurePreview::mouseReleaseEvent(QMouseEvent* event) {
    const std::optional<QPoint> point = std::exchange(pressed_, std::nullopt);
    if (!point) return;
    const bool isQuick = event->modifiers().testAnyFlags(Qt::ShiftModifier | Qt::ControlModifier);
    if (const Target* target = targetUnder(*point))
        return activate(*target, isQuick ? Activation::quick : Activation::click);
    const auto& frames = controller_.composition().frames;
    for (std::size_t i = 0; i < frames.size(); ++i)
        if (toWidget(frames[i].area).contains(*point)) controller_.select(i);
}

void FigurePreview::contextMenuEvent(QContextMenuEvent* event) {
    const bool isKey = event->reason() == QContextMenuEvent::Keyboard;
    if (const Target* target = isKey ? focused_ : targetUnder(event->pos()))
        return activate(*target, Activation::fullMenu);
    event->ignore();
}

void FigurePreview::keyPressEvent(QKeyEvent* event) {
    if (targets_.empty()) return event->ignore();
    const Target& current = focused_ ? *focused_ : targets_.front();
    const auto go = [&](drawing::Point direction) {
        focusTarget(focused_ ? neighborOf(targets_, current, direction) : current);
    };
    switch (event->key()) {
        case Qt::Key_Left: return go({-1, 0});
        case Qt::Key_Right: return go({1, 0});
        case Qt::Key_Up: return go({0, -1});
        case Qt::Key_Down: return go({0, 1});
        // These also reach parts that lie on top of each other.
        case Qt::Key_PageUp:
            return focusTarget(&current == &targets_.front() ? current : *(&current - 1));
        case Qt::Key_PageDown:
            return focusTarget(&current == &targets_.back() ? current : *(&current + 1));
        case Qt::Key_Return:
        case Qt::Key_Enter: return focused_ ? activate(current, Activation::click) : go({});
        case Qt::Key_Space: return focused_ ? activate(current, Activation::quick) : go({});
        default: event->ignore();
    }
}

void FigurePreview::focusInEvent(QFocusEvent* event) {
    const bool isTab =
        event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason;
    if (isTab && !targets_.empty()) focusTarget(focused_ ? *focused_ : targets_.front());
    update();
}

}  // namespace lockstep::window
