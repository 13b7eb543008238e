// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/talk_picker.h"

#include <QLabel>

#include <QPushButton>
#include <utility>

#include "exercises/registry.h"
#include "lesson/topic_groups.h"
#include "session/library/shelf_text.h"
#include "window/learn/words.h"
#include "window/widgets/entry_button.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

constexpr int talksInRow = 2;

}  // namespace

TalkPicker::TalkPicker(const LessonShelf& shelf, const Session& session, const Look& look,
                       int windowWidth, QWidget* parent)
    : QWidget(parent),
      look_(look),
      grid_(new QGridLayout(this)),
      isNarrow_(windowWidth < look.pixels(900)) {
    grid_->setContentsMargins(0, 0, 8, 0);
    grid_->setSpacing(8);
    if (session.hasRun()) {
        addHeading(tr("Currently open"));
        const QString topic = QString::fromStdString(session.topic().title);
        connect(add(tr("Your %1 run").arg(topic), tr("Present it from the current step")),
                &QAbstractButton::clicked, this, &TalkPicker::runChosen);
    }
    bool hasPacks = false;
    for (const ShelfCourse& course : shelf.courses()) {
        if (!course.pack || course.lectures.empty()) continue;
        if (!std::exchange(hasPacks, true)) addHeading(tr("Your courses"));
        addCourse(course);
    }
    for (const auto& group : lesson::groupTopics(session.catalog(), lesson::embeddedCourses())) {
        bool hasHeading = false;
        for (const TopicInterface* topic : group.topics) {
            const ShelfCourse* course = shelf.findCourse(topic->info().id);
            if (!course || course->pack || course->lectures.empty()) continue;
            if (!std::exchange(hasHeading, true)) addHeading(QString::fromStdString(group.name));
            addCourse(*course);
        }
    }
    addPolls(session.catalog());
    addHeading(tr("More options"));
    connect(add(tr("Choose a topic…"), tr("Run a live simulation with your audience")),
            &QAbstractButton::clicked, this, &TalkPicker::topicChosen);
    connect(add(tr("Open a file…"), tr("Present your own lecture, lesson, script or recording")),
            &QAbstractButton::clicked, this, &TalkPicker::fileChosen);
    for (int column = 0; column < talksInRow; ++column)
        grid_->setColumnStretch(column, 1);
    grid_->setRowStretch(grid_->rowCount(), 1);
}

// The course's name and its lectures, two to a row if the window is wide enough.
void TalkPicker::addCourse(const ShelfCourse& course) {
    const auto direction = isNarrow_ ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight;
    auto* section = new QBoxLayout(direction);
    QLabel* name = makeLabel(QString::fromStdString(course.name()), "body", this);
    name->setTextFormat(Qt::PlainText);
    if (!isNarrow_) name->setFixedWidth(look_.pixels(150));
    section->addWidget(name);
    auto* rows = new QVBoxLayout;
    section->addLayout(rows, 1);
    QBoxLayout* row = nullptr;
    for (const auto& lecture : course.lectures) {
        if (!row || row->count() == talksInRow) {
            row = new QBoxLayout(direction);
            rows->addLayout(row);
        }
        addLecture(*lecture, *row);
    }
    grid_->addLayout(section, grid_->rowCount(), 0, 1, talksInRow);
}

void TalkPicker::addLecture(const ShelfLesson& lecture, QBoxLayout& row) {
    const QString id = QString::fromStdString(lecture.lesson.meta.id);
    const QString title = QString::fromStdString(lecture.lesson.meta.title);
    QStringList details{QString::fromStdString(session::durationOf(lecture)), subtitleOf(lecture)};
    details.removeAll(QString());
    auto* entry = new EntryButton(look_, title, details.join(u" · "_s), this);
    entry->setObjectName(id);
    auto* save = new QPushButton(tr("Export…"), this);
    setRole(save, "link");
    save->setAccessibleName(tr("Export %1").arg(title));
    connect(entry, &QAbstractButton::clicked, this, [this, id] { Q_EMIT lessonChosen(id); });
    connect(save, &QPushButton::clicked, this, [this, id] { Q_EMIT exportChosen(id); });
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(entry, 1);
    buttons->addWidget(save);
    row.addLayout(buttons, 1);
}

void TalkPicker::addPolls(const Catalog& catalog) {
    const std::vector<exercises::Role> roles = exercises::allExercises().roles;
    bool hasHeading = false;
    for (std::size_t index = 0; index < roles.size(); ++index) {
        if (!catalog.find(roles[index].topic)) continue;
        if (!std::exchange(hasHeading, true)) addHeading(tr("Polls: You are the node"));
        connect(
            add(QString::fromUtf8(roles[index].title), tr("The audience votes on its decisions")),
            &QAbstractButton::clicked, this,
            [this, index] { Q_EMIT pollChosen(static_cast<int>(index)); });
    }
}

void TalkPicker::addHeading(const QString& words) {
    QLabel* heading = makeLabel(words, "heading", this);
    if (grid_->count() > 0) heading->setContentsMargins(0, look_.pixels(10), 0, 0);
    grid_->addWidget(heading, grid_->rowCount(), 0, 1, talksInRow);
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
