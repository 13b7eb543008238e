// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/unfinished.h"

#include "session/task/task_text.h"
#include "window/lesson/ask_card.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

namespace {

class OpenTaskList final : public TaskCard {
public:
    OpenTaskList(const Look& look, QWidget* parent) : TaskCard(parent), look_(look) {
        columnIn(this);
    }

    void setDensity(Density density) override {
        layout()->setSpacing(look_.pixels(density == Density::compact ? 3 : 10));
    }

private:
    const Look& look_;
};

}  // namespace

UnfinishedLesson::UnfinishedLesson(const Look& look, QWidget* parent)
    : QWidget(parent),
      look_(look),
      screen_(new LessonScreen(look, {}, this)),
      footer_(new LessonFooter(look, this)) {
    QVBoxLayout* column = columnIn(this);
    column->addWidget(screen_, 1);
    column->addWidget(footer_);
    footer_->setSecondary(tr("View report"));
    footer_->primary()->setText(tr("Continue"));
    footer_->primary()->setToolTip(tr("Go to the first unanswered question"));
    connect(footer_->primary(), &QPushButton::clicked, this,
            [this] { Q_EMIT taskAsked(firstQuestion_.first, firstQuestion_.second); });
}

void UnfinishedLesson::setTasks(const lesson::Lesson& lesson,
                                const std::vector<session::OpenTask>& tasks) {
    const session::Unfinished unfinished = session::describeUnfinished(lesson, tasks);
    firstQuestion_ = unfinished.firstQuestion;
    summary_ = QString::fromStdString(unfinished.summary);
    auto* list = new OpenTaskList(look_, screen_);
    list->layout()->addWidget(readLabel(summary_, "body", nullptr, list));
    for (const session::Unfinished::Page& page : unfinished.pages) {
        const QString title = QString::fromStdString(page.title);
        const QString open = QString::fromStdString(page.tasks);
        auto* row = new QWidget(list);
        rowIn(row, {}, look_.pixels(10))->addWidget(plainLabel(title, "goal", nullptr, row), 1);
        QPushButton* link = addLink(*row->layout(), open);
        link->setAccessibleName(tr("%1: %2").arg(title, open));
        connect(link, &QPushButton::clicked, this,
                [this, place = page.firstTask] { Q_EMIT taskAsked(place.first, place.second); });
        list->layout()->addWidget(row);
    }
    screen_->setTitle(tr("Not finished yet"));
    screen_->setCard(list);
    fit();
    std::vector<QWidget*> order = screen_->focusOrder();
    order.push_back(footer_->back());
    order.push_back(footer_->secondary());
    order.push_back(footer_->primary());
    for (std::size_t at = 1; at < order.size(); ++at)
        setTabOrder(order[at - 1], order[at]);
}

void UnfinishedLesson::fit() {
    screen_->measure({width(), height() - footer_->height()});
    screen_->display({}, LessonScreen::Card::shown);
}

void UnfinishedLesson::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

}  // namespace lockstep::window
