// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/talk_picker.h"

#include <QLabel>

#include <QPushButton>
#include <utility>

#include "window/learn/words.h"
#include "window/widgets/entry_button.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

namespace {

constexpr int talksInRow = 2;

}  // namespace

TalkPicker::TalkPicker(const LessonShelf& shelf, const Session& session, const Look& look,
                       QWidget* parent)
    : QWidget(parent), look_(look), grid_(new QGridLayout(this)) {
    grid_->setContentsMargins(0, 0, 8, 0);
    grid_->setSpacing(8);
    if (session.hasRun()) {
        addHeading(tr("OPEN NOW"));
        const QString topic = QString::fromStdString(session.topic().title);
        connect(add(tr("Your run of %1").arg(topic), tr("From where it stands, step by step")),
                &QAbstractButton::clicked, this, &TalkPicker::runChosen);
    }
    for (const ShelfCourse& course : shelf.courses()) {
        bool hasHeading = false;
        for (const auto& lecture : shelf.lectures()) {
            if (shelf.courseOf(lecture->lesson) != &course) continue;
            if (!std::exchange(hasHeading, true)) addHeading(course.name().toUpper());
            addLecture(*lecture);
        }
    }
    addHeading(tr("SOMETHING ELSE"));
    connect(add(tr("A topic"), tr("Step through it, and let the room decide")),
            &QAbstractButton::clicked, this, &TalkPicker::topicChosen);
    connect(add(tr("A file"), tr("A lecture, lesson, script or recording of yours")),
            &QAbstractButton::clicked, this, &TalkPicker::fileChosen);
    for (int column = 0; column < talksInRow; ++column)
        grid_->setColumnStretch(column, 1);
    grid_->setRowStretch(grid_->rowCount(), 1);
}

void TalkPicker::addLecture(const ShelfLesson& lecture) {
    const QString id = QString::fromStdString(lecture.lesson.meta.id);
    const QString title = QString::fromStdString(lecture.lesson.meta.title);
    auto* entry = new EntryButton(look_, title, lineOf(lecture, {}), this);
    auto* save = new QPushButton(tr("Export …"), this);
    save->setAccessibleName(tr("Export %1").arg(title));
    connect(entry, &QAbstractButton::clicked, this, [this, id] { Q_EMIT lessonChosen(id); });
    connect(save, &QPushButton::clicked, this, [this, id] { Q_EMIT exportChosen(id); });
    auto* row = new QHBoxLayout;
    row->addWidget(entry, 1);
    row->addWidget(save);
    grid_->addLayout(row, grid_->rowCount(), 0, 1, talksInRow);
}

void TalkPicker::addHeading(const QString& words) {
    grid_->addWidget(makeLabel(words, "caps", this), grid_->rowCount(), 0, 1, talksInRow);
    place_ = 0;
}

EntryButton* TalkPicker::add(const QString& title, const QString& line) {
    auto* entry = new EntryButton(look_, title, line, this);
    const int column = place_++ % talksInRow;
    grid_->addWidget(entry, column == 0 ? grid_->rowCount() : grid_->rowCount() - 1, column);
    return entry;
}

void TalkPicker::focusFirst() {
    if (auto* first = findChild<EntryButton*>()) first->setFocus();
}

}  // namespace lockstep::window
