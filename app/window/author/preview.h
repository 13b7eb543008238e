// SPDX-License-Identifier: GPL-3.0-or-later
// Shows a lesson as a student sees it, in a window with its own run and temporary progress.
#pragma once

#include <QTemporaryDir>
#include <QWidget>
#include <memory>

#include "session/library/shelf.h"
#include "window/author/author.h"
#include "window/forms/form_view.h"
#include "window/session.h"

namespace lockstep::window {
class LessonPanel;
}

namespace lockstep::window::author {

class Preview final : public QWidget {
    Q_OBJECT

public:
    // The window deletes itself when it is closed.
    Preview(const Author::Parts& parts, std::shared_ptr<const session::ShelfLesson> lesson,
            std::size_t page);
    ~Preview() override;

    LessonPanel& panel() { return *panel_; }

private:
    QWidget* buildBar();

    QTemporaryDir progress_;
    Session session_;
    FormView forms_;
    std::unique_ptr<Workspace> workspace_;
    LessonPanel* panel_;
};

}  // namespace lockstep::window::author
