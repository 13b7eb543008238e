// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/section_page.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QPainter>
#include <QScrollBar>

#include "window/widgets/roles.h"

namespace lockstep::window {

SectionPage::SectionPage(const QString& title, const Look& look, QWidget* parent)
    : QWidget(parent),
      look_(look),
      trail_(title),
      bar_(new QWidget(this)),
      back_(makeButton(tr("‹ Back"), nullptr, bar_, tr("Go back (Esc)"))),
      title_(new QLabel(title, bar_)),
      tools_(rowIn(nullptr, {}, 8)),
      views_(new QStackedWidget(this)) {
    setAccessibleName(title);
    if (parent) resize(parent->size());  // so that its first layout is the final one
    // A click on the background must not take Escape away from the page.
    setFocusPolicy(Qt::ClickFocus);
    setRole(title_, "title");
    back_->setAccessibleName(tr("Back"));
    auto* heading = rowIn(nullptr, {}, 14);
    addToBox(heading, {back_, title_, flexibleSpace});
    tools_->addStretch();
    addToBox(rowIn(bar_, {}, 8), {heading, {tools_, 1}});
    bar_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    addToBox(columnIn(this), {bar_, {views_, 1}});
    connect(back_, &QPushButton::clicked, this, [this] { goBack(); });
    connect(&look_, &Look::changed, this, &SectionPage::layOut);
}

void SectionPage::addTool(QWidget* tool) {
    tools_->addWidget(tool, qobject_cast<QLineEdit*>(tool) ? 1 : 0);
}

void SectionPage::addView(QWidget* view) {
    QScrollArea* area = makeScrollArea(view, views_);
    area->setFocusPolicy(Qt::NoFocus);
    keepFocusInSight(area, 24);
    views_->addWidget(area);
    connect(area->verticalScrollBar(), &QScrollBar::rangeChanged, view, [this] { layOut(); });
    layOut();
}

void SectionPage::setContent(const QString& introduction, QWidget* cards) {
    if (!currentArea()) {
        auto* view = new QWidget;
        columnIn(view, {}, 8);
        addView(view);
    }
    QWidget* view = currentArea()->widget();
    clearLayout(*view->layout());
    QLabel* label = plainLabel(introduction, "muted", nullptr, view);
    addToBox(static_cast<QBoxLayout*>(view->layout()), {label, cards, flexibleSpace});
    label->show();
    cards->show();
    currentArea()->verticalScrollBar()->setValue(0);
}

QScrollArea* SectionPage::currentArea() const {
    return static_cast<QScrollArea*>(views_->currentWidget());
}

void SectionPage::showView(QWidget* view, const QStringList& path) {
    for (int index = 0; index < views_->count(); ++index)
        if (views_->widget(index)->isAncestorOf(view)) views_->setCurrentIndex(index);
    currentArea()->verticalScrollBar()->setValue(0);
    // The views below the first have their own titles.
    title_->setVisible(path.isEmpty());
    trail_ = trail_.first(1) + path;
    Q_EMIT trailChanged();
}

void SectionPage::layOut() {
    const int side = look_.pixels(width() < look_.pixels(760) ? 16 : 40);
    auto* bar = static_cast<QBoxLayout*>(bar_->layout());
    bar->setDirection(width() < look_.pixels(560) ? QBoxLayout::TopToBottom
                                                  : QBoxLayout::LeftToRight);
    bar->setContentsMargins(side, look_.air(10), side, look_.air(8));
    if (auto* search = bar_->findChild<QLineEdit*>()) search->setMaximumWidth(look_.pixels(320));
    for (int index = 0; index < views_->count(); ++index) {
        const auto* area = static_cast<QScrollArea*>(views_->widget(index));
        // The scroll bar takes its room from the margin, so that nothing moves when it appears.
        const QScrollBar* scrollBar = area->verticalScrollBar();
        const int taken = scrollBar->maximum() > 0 ? scrollBar->sizeHint().width() : 0;
        area->widget()->layout()->setContentsMargins(side, 0, side - taken, look_.pixels(16));
    }
}

void SectionPage::resizeEvent(QResizeEvent*) { layOut(); }

void SectionPage::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Escape) return QWidget::keyPressEvent(event);
    auto* search = bar_->findChild<QLineEdit*>();
    if (!search || search->text().isEmpty()) return goBack();
    search->clear();
    search->setFocus();
}

void SectionPage::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(rect(), look_.color(drawing::Ink::ground));
}

}  // namespace lockstep::window
