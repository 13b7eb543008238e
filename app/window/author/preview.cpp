// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/author/preview.h"

#include <QPushButton>
#include <QShortcut>
#include <utility>

#include "window/lesson/page.h"
#include "window/lesson/panel.h"
#include "window/lesson/trial_view.h"
#include "window/panels/status_line.h"
#include "window/stage_view.h"
#include "window/widgets/roles.h"
#include "window/workspace.h"

namespace lockstep::window::author {

Preview::Preview(const Author::Parts& parts, std::shared_ptr<const session::ShelfLesson> lesson,
                 std::size_t page)
    : QWidget(&parts.window, Qt::Window),
      session_(parts.session.catalog()),
      forms_(session_, parts.look, this),
      workspace_(std::make_unique<Workspace>(session_, parts.look, parts.figures, forms_, this)),
      panel_(new LessonPanel(session_, parts.look, progress_.path(), workspace_.get())) {
    setWindowTitle(tr("Student preview"));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    Workspace* workspace = workspace_.get();
    workspace->setLessonPanel(panel_);
    workspace->setUserLayout({.inspect = true});  // this window has no button for it
    new Trials(session_, parts.figures, parts.look, panel_->page(), workspace);
    auto* column = columnIn(this);
    column->addWidget(buildBar());
    column->addWidget(workspace, 1);

    connect(&session_, &Session::lessonChanged, workspace, [this] {
        if (session_.lesson().isOnPage()) workspace_->showLesson();
    });
    connect(workspace, &Workspace::faceChanged, this, [this](Workspace::Face face) {
        workspace_->status().setVisible(face != Workspace::Face::lesson);
    });
    connect(panel_, &LessonPanel::codeAsked, workspace, &Workspace::showCode);
    connect(panel_, &LessonPanel::lessonsAsked, this, &QWidget::close);
    connect(new QShortcut(Qt::Key_Escape, this), &QShortcut::activated, this, &QWidget::close);
    workspace->stage().setClickTaker(
        [this](const QString& markId) { return panel_->takeClick(markId); });
    session_.playback().speed.copy(parts.session.playback().speed);
    panel_->page().setGradedShelf(nullptr);
    panel_->showScenes();
    panel_->open(std::move(lesson));
    if (page > 0) panel_->openPage(page);
    setGeometry(parts.window.geometry());
}

Preview::~Preview() { session_.playback().pause(); }

QWidget* Preview::buildBar() {
    auto* bar = new QWidget(this);
    setRole(bar, "bar");
    auto* back = new QPushButton(tr("Back to the editor"), bar);
    setRole(back, "quiet");
    connect(back, &QPushButton::clicked, this, &QWidget::close);
    auto* row = rowIn(bar, {16, 6, 16, 7}, 12);
    for (QLabel* label : {makeLabel(tr("Student preview"), "heading", bar),
                          makeLabel(tr("Your answers are not saved."), "muted", bar)}) {
        label->setWordWrap(false);
        row->addWidget(label);
    }
    row->addWidget(&workspace_->status(), 1);
    row->addStretch(0);
    row->addWidget(back);
    return bar;
}

}  // namespace lockstep::window::author
