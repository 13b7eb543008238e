// SPDX-License-Identifier: GPL-3.0-or-later
// The last screen of a lesson that still has open questions. It lists them and leads to them.
#pragma once

#include <QWidget>
#include <vector>

#include "session/lesson/lesson_status.h"
#include "window/lesson/footer.h"
#include "window/lesson/screen.h"

namespace lockstep::window {

class UnfinishedLesson final : public QWidget {
    Q_OBJECT

public:
    UnfinishedLesson(const Look& look, QWidget* parent);

    // At least one of the tasks is a question.
    void setTasks(const lesson::Lesson& lesson, const std::vector<session::OpenTask>& tasks);
    const QString& summary() const { return summary_; }
    QLabel* title() { return screen_->title(); }
    LessonFooter& footer() { return *footer_; }

Q_SIGNALS:
    void taskAsked(std::size_t page, std::size_t piece);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fit();

    const Look& look_;
    LessonScreen* screen_;
    LessonFooter* footer_;
    QString summary_;
    lesson::PieceKey firstQuestion_;
};

}  // namespace lockstep::window
