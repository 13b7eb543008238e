// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/study/exam_setup.h"

#include <QGridLayout>
#include <QMessageBox>
#include <algorithm>

#include "session/study/set_list.h"
#include "session/study/set_store.h"
#include "session/study/skill_log.h"
#include "window/learn/set_rows.h"
#include "window/widgets/choice_box.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

ExamSetup::ExamSetup(session::SkillBook& book, const std::string& course, const Look& look)
    : book_(book) {
    QVBoxLayout* column = columnIn(this, {0, 0, 8, 0}, 10);
    const session::ExamHistory exams = session::listExams(book, course);
    addUnfinished(exams.unfinished);
    const std::vector<std::string> selected =
        course.empty() ? book.startedCourses() : std::vector{course};
    const int columns = look.scale() > 1.7 ? 1 : look.scale() > 1.2 ? 2 : 3;
    auto* grid = new QGridLayout;
    for (const session::ShelfCourse& listed : book.shelf().courses()) {
        auto* box = new QCheckBox(withoutKey(QString::fromStdString(listed.name())), this);
        box->setObjectName(QString::fromStdString(listed.key()));
        box->setChecked(std::count(selected.begin(), selected.end(), listed.key()) > 0);
        grid->addWidget(box, grid->count() / columns, grid->count() % columns);
        courses_.push_back(box);
        connect(box, &QCheckBox::toggled, this, &ExamSetup::listSkills);
    }
    skillsToggle_ = makeButton({}, "link", this);
    skills_ = new QWidget(this);
    columnIn(skills_, {}, 4);
    skills_->hide();
    connect(skillsToggle_, &QPushButton::clicked, this, [this] {
        skills_->setVisible(skills_->isHidden());
        listSkills();
    });
    QHBoxLayout* toggleRow = rowIn(nullptr);
    addToBox(toggleRow, {skillsToggle_, flexibleSpace});
    weakSkills_ = plainLabel({}, "body", nullptr, this);
    length_ = new ChoiceBox(look, this);
    length_->setAccessibleName(tr("Length"));
    length_->addItems({tr("A quick check of the basics"), tr("One problem per skill"),
                       tr("Two problems per skill")});
    length_->setCurrentIndex(selected.size() > 1 ? 0 : 1);
    connect(length_, &QComboBox::currentIndexChanged, this, &ExamSetup::describe);
    isTimed_ = new QCheckBox(tr("Set a time limit"), this);
    size_ = makeLabel({}, "heading", this);
    QHBoxLayout* buttons = rowIn(nullptr, {0, 8, 0, 0}, 8);
    buttons->addWidget(size_, 1);
    const bool isUnfinished = !exams.unfinished.empty();
    start_ = isUnfinished ? makeButton(tr("Start a new exam"), nullptr, this)
                          : makeButton(tr("Start exam"), "primary", this);
    buttons->addWidget(start_);
    addToBox(column, {makeLabel(QString::fromUtf8(session::examIntroduction), "body", this),
                      makeLabel(tr("COURSES"), "caps", this), grid, toggleRow, skills_,
                      makeLabel(tr("LENGTH AND TIMER"), "caps", this), length_, isTimed_,
                      weakSkills_, buttons});
    if (QWidget* history = makeSetRows(exams.finished, choose_, this))
        addToBox(column, {makeLabel(tr("PAST EXAMS"), "caps", this), history});
    for (const QCheckBox* box : findChildren<QCheckBox*>())
        connect(box, &QCheckBox::toggled, this, &ExamSetup::describe);
    connect(start_, &QPushButton::clicked, this, &ExamSetup::started);
    describe();
}

// These come first, so that Resume has the keyboard when the dialog opens.
void ExamSetup::addUnfinished(const std::vector<session::SetRow>& exams) {
    for (const session::SetRow& exam : exams) {
        QWidget* row =
            makeSetRow(exam, &exam == &exams.front() ? "primary" : nullptr, choose_, this);
        QPushButton* discard = makeButton(tr("Discard…"), nullptr, row);
        discard->setAccessibleDescription(QString::fromStdString(exam.title));
        connect(discard, &QPushButton::clicked, this, [this, exam] { confirmDiscard(exam); });
        row->layout()->addWidget(discard);
        layout()->addWidget(row);
    }
}

void ExamSetup::confirmDiscard(const session::SetRow& exam) {
    auto* box = new QMessageBox(this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setWindowTitle(QString::fromStdString(exam.title));
    box->setText(QString::fromUtf8(session::discardExamQuestion));
    box->setInformativeText(QString::fromUtf8(session::discardExamWarning));
    const QPushButton* confirm = box->addButton(tr("Discard exam"), QMessageBox::DestructiveRole);
    box->setDefaultButton(box->addButton(tr("Cancel"), QMessageBox::RejectRole));
    connect(confirm, &QPushButton::clicked, this, [this, id = exam.open.setId] {
        session::discardExam(book_.shelf(), id);
        Q_EMIT discarded();
    });
    box->open();
}

session::ExamOptions ExamSetup::options() const {
    session::ExamOptions chosen{
        {}, static_cast<session::ExamLength>(length_->currentIndex()), isTimed_->isChecked()};
    for (const QCheckBox* box : courses_)
        if (box->isChecked()) chosen.courses.push_back(box->objectName().toStdString());
    return chosen;
}

void ExamSetup::listSkills() {
    clearLayout(*skills_->layout());
    if (skills_->isHidden()) return;
    skills_->layout()->addWidget(
        makeLabel(QString::fromUtf8(session::syllabusExplanation), "muted", skills_));
    QWidget* previous = skillsToggle_;
    for (const session::SyllabusRow& row : session::listSyllabus(book_, options().courses)) {
        auto* box = new QCheckBox(withoutKey(QString::fromStdString(row.text)), skills_);
        box->setChecked(row.isIncluded);
        connect(box, &QCheckBox::toggled, this, [this, skill = row.skill](bool isIncluded) {
            session::setLeftOut(book_.shelf(), skill, !isIncluded);
            describe();
            Q_EMIT syllabusChanged();
        });
        skills_->layout()->addWidget(box);
        setTabOrder(std::exchange(previous, box), box);
    }
}

void ExamSetup::describe() {
    const auto rows = session::listSyllabus(book_, options().courses);
    skillsToggle_->setText(tr("Choose skills (%1 of %2)")
                               .arg(std::ranges::count_if(rows, &session::SyllabusRow::isIncluded))
                               .arg(rows.size()));
    skillsToggle_->setVisible(!rows.empty());
    weakSkills_->setText(
        QString::fromStdString(session::describeWeakSkills(book_, options().courses)));
    weakSkills_->setVisible(!weakSkills_->text().isEmpty());
    const QString line = QString::fromStdString(session::describeExam(book_, options()));
    size_->setText(line.isEmpty() ? tr("Choose at least one course and skill.") : line);
    start_->setEnabled(!line.isEmpty());
}

}  // namespace lockstep::window
