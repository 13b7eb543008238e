// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/author/lesson_buttons.h"

#include <QBoxLayout>
#include <QEvent>
#include <QSettings>
#include <QStringList>

#include "window/lesson/panel.h"
#include "window/panels/header_bar.h"
#include "window/presenting/presenting.h"
#include "window/settings.h"
#include "window/widgets/roles.h"
#include "window/workspace.h"

namespace lockstep::window::author {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* authoredKey = "files/authored";

QSettings editorSettings() {
    return {Settings::dataFolder() + u"/editor.ini"_s, QSettings::IniFormat};
}

QStringList authoredFiles() { return editorSettings().value(authoredKey).toStringList(); }

}  // namespace

void rememberAuthoredFile(const QString& path) {
    constexpr qsizetype maxFiles = 500;
    QStringList files = authoredFiles();
    files.removeAll(path);
    files.prepend(path);
    editorSettings().setValue(authoredKey, QStringList(files.mid(0, maxFiles)));
}

LessonButtons::LessonButtons(HeaderBar& header, Workspace& workspace, const LessonPanel& lessons,
                             Presenting& presenting)
    : QObject(&header),
      workspace_(workspace),
      edit_(new QPushButton(tr("Edit"), &header)),
      present_(makeButton(tr("Present"), "quiet", &header)) {
    edit_->setObjectName(u"editOpenLesson"_s);
    edit_->setToolTip(tr("Open this page in the editor"));
    present_->setObjectName(u"presentOpenLesson"_s);
    present_->setToolTip(tr("Present from this page (F5)"));
    auto* row = static_cast<QBoxLayout*>(header.layout());
    QWidget* previous = header.exportButton();
    for (QPushButton* button : {edit_, present_}) {
        row->insertWidget(row->indexOf(header.menuButton()), button);
        QWidget::setTabOrder(previous, button);
        previous = button;
        button->hide();
    }
    connect(edit_, &QPushButton::clicked, this, &LessonButtons::editRequested);
    connect(present_, &QPushButton::clicked, &presenting, &Presenting::start);
    connect(&lessons, &LessonPanel::lessonOpened, this, [this, &lessons] {
        isAuthored_ = !lessons.path().isEmpty() && (lessons.lesson()->lesson.meta.isLecture ||
                                                    authoredFiles().contains(lessons.path()));
        refresh();
    });
    connect(&workspace, &Workspace::faceChanged, this, &LessonButtons::refresh);
    workspace.installEventFilter(this);
}

void LessonButtons::refresh() {
    for (QPushButton* button : {edit_, present_}) {
        button->setVisible(isAuthored_ && !workspace_.isHidden() &&
                           workspace_.face() == Workspace::Face::lesson);
    }
}

bool LessonButtons::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent) refresh();
    return false;
}

}  // namespace lockstep::window::author
