// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/hand_in/hand_in_dialog.h"

#include <QButtonGroup>
#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <algorithm>
#include <utility>

#include "grading/score.h"
#include "io/atomic_write.h"
#include "window/settings.h"
#include "window/widgets/announce.h"
#include "window/widgets/message_label.h"
#include "window/widgets/roles.h"
#include "window/widgets/save_path.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

HandInDialog::Scope scopeOfCourse(const session::ShelfCourse& course) {
    return {QString::fromStdString(course.course.title), course.lessons};
}

HandInDialog* openScopes(const session::LessonShelf& shelf, std::vector<HandInDialog::Scope> scopes,
                         QWidget* parent) {
    auto* dialog = new HandInDialog(shelf, std::move(scopes), parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
    return dialog;
}

}  // namespace

HandInDialog::HandInDialog(const session::LessonShelf& shelf, std::vector<Scope> scopes,
                           QWidget* parent)
    : QDialog(parent),
      shelf_(shelf),
      scopes_(std::move(scopes)),
      scopeButtons_(new QButtonGroup(this)),
      name_(new QLineEdit(Settings().learnerName(), this)),
      id_(new QLineEdit(Settings().studentId(), this)),
      summary_(plainLabel({}, "body", nullptr, this)),
      error_(new MessageLabel(this, "no")) {
    setWindowTitle(tr("Hand in"));
    QLayout* form = buildForm();
    auto* cancel = new QPushButton(tr("Cancel"), this);
    save_ = makeButton(tr("Save results…"), "primary", this);
    save_->setDefault(true);
    auto* buttons = rowIn(nullptr, {}, 8);
    addToBox(buttons, {flexibleSpace, cancel, save_});

    QVBoxLayout* column = columnIn(this, {20, 20, 20, 20}, 14);
    column->addWidget(plainLabel(
        tr("Save a file with your answers, then upload it where your teacher collects homework."),
        "body", nullptr, this));
    addToBox(column, {form, summary_, error_});
    // The dialog grows when an error appears.
    column->setSizeConstraint(QLayout::SetFixedSize);
    column->addLayout(buttons);
    connect(scopeButtons_, &QButtonGroup::idToggled, this, &HandInDialog::describeWork);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(save_, &QPushButton::clicked, this, &HandInDialog::chooseFile);
    describeWork();
    name_->setFocus();
}

QLayout* HandInDialog::buildForm() {
    auto* form = new QFormLayout;
    form->setVerticalSpacing(10);
    form->setHorizontalSpacing(16);
    const int width = fontMetrics().averageCharWidth() * 50;
    for (const Scope& one : scopes_) {
        const QString title = one.lessons.size() == 1 ? tr("Lesson: %1").arg(one.title)
                                                      : tr("Course: %1").arg(one.title);
        QString shortened = fontMetrics().elidedText(title, Qt::ElideRight, 2 * width);
        auto* button = new QRadioButton(shortened.replace(u'&', u"&&"_s), this);
        const auto number = static_cast<int>(scopeButtons_->buttons().size());
        scopeButtons_->addButton(button, number);
        button->setChecked(number == 0);
        form->addRow(button);
    }
    name_->setPlaceholderText(tr("As it appears in your course"));
    id_->setPlaceholderText(tr("Optional, but it helps your teacher find you"));
    const std::pair<QString, QLineEdit*> rows[] = {{tr("Full name"), name_},
                                                   {tr("Student ID or email"), id_}};
    QWidget* previous = scopeButtons_->buttons().constLast();
    for (const auto& [label, field] : rows) {
        field->setMaxLength(static_cast<int>(grading::maxNameLength));
        field->setMinimumWidth(width);
        field->setAccessibleName(label);
        form->addRow(label, field);
        setTabOrder(std::exchange(previous, field), field);
        connect(field, &QLineEdit::textEdited, error_, &QWidget::hide);
    }
    return form;
}

const HandInDialog::Scope& HandInDialog::scope() const {
    return scopes_[static_cast<std::size_t>(scopeButtons_->checkedId())];
}

grading::Student HandInDialog::student() const {
    return {grading::singleLine(name_->text().toStdString()),
            grading::singleLine(id_->text().toStdString())};
}

grading::Submission HandInDialog::submission() const {
    grading::Submission result{
        student(), scope().title.toStdString(), QDateTime::currentSecsSinceEpoch(), {}};
    for (const auto& listed : scope().lessons) {
        // A listing may have only the lesson's front matter.
        const auto one =
            listed->lesson.pages.empty() ? shelf_.find(listed->outline.lesson) : listed;
        if (one) result.lessons.push_back({one->outline, shelf_.progressOf(*one)});
    }
    return result;
}

QString HandInDialog::suggestedFileName() const {
    return QString::fromStdString(grading::resultsFileName(student(), scope().title.toStdString()));
}

void HandInDialog::describeWork() {
    grading::Score score;
    const grading::Submission handedIn = submission();
    for (const grading::LessonWork& work : handedIn.lessons)
        score += grading::scoreOf(work.outline, work.progress);
    QStringList lines{
        tr("Questions and goals attempted: %1 of %2").arg(score.attempted).arg(score.possible),
        tr("Points on the first try: %1 of %2").arg(score.firstTry).arg(score.possible)};
    if (score.revealed > 0)
        lines << tr("Answers revealed first (no points): %1").arg(score.revealed);
    if (score.unverifiedGoals > 0) {
        lines << tr("Goals without recorded steps (no points): %1. To reach one again, click Try "
                    "again in its lesson's report.")
                     .arg(score.unverifiedGoals);
    }
    summary_->setText(score.attempted > 0
                          ? lines.join(u'\n')
                          : tr("There is nothing to hand in yet. Answer a question first."));
    save_->setEnabled(score.attempted > 0);
    error_->hide();
}

bool HandInDialog::showError(const QString& error) {
    error_->setText(error);
    error_->show();
    announce(*this, error);
    return false;
}

void HandInDialog::chooseFile() {
    const std::string error = grading::checkStudent(student());
    if (!error.empty()) {
        name_->setFocus();
        showError(QString::fromStdString(error));
        return;
    }
    const QString path = askSavePath(this, tr("Save results"),
                                     QDir(Settings().lastFolder()).filePath(suggestedFileName()),
                                     tr("Results files (*.txt)"));
    if (!path.isEmpty()) saveAs(path);
}

bool HandInDialog::saveAs(QString path) {
    const std::string error = grading::checkStudent(student());
    if (!error.empty()) return showError(QString::fromStdString(error));
    if (!path.endsWith(u".txt"_s, Qt::CaseInsensitive)) {
        path += u".txt"_s;
        // The file dialog asked about replacing a different name.
        if (QFileInfo::exists(path))
            return showError(tr("%1 already exists. Choose another name.").arg(path));
    }
    Settings().setLearnerName(QString::fromStdString(student().name));
    Settings().setStudentId(QString::fromStdString(student().id));
    const std::string results = grading::writeResults(submission());
    if (const std::string problem = grading::checkResults(results); !problem.empty())
        return showError(QString::fromStdString(problem));
    if (const auto failure = io::writeFile(path.toStdString(), results)) {
        return showError(tr("%1. Save your results somewhere else, such as on a USB drive.")
                             .arg(QString::fromStdString(failure->message())));
    }
    Q_EMIT saved(path);
    accept();
    return true;
}

HandInDialog* openHandIn(const session::LessonShelf& shelf, const session::ShelfCourse& course,
                         QWidget* parent) {
    return openScopes(shelf, {scopeOfCourse(course)}, parent);
}

HandInDialog* openHandIn(const session::LessonShelf& shelf,
                         const std::shared_ptr<const session::ShelfLesson>& lesson,
                         QWidget* parent) {
    // A whole course is the safer default, since grading ignores lessons that were not assigned.
    // Packs are listed last, and a teacher's pack is more likely to be the assignment.
    std::vector<HandInDialog::Scope> scopes;
    for (const session::ShelfCourse& course : shelf.courses()) {
        const bool hasLesson = std::any_of(
            course.lessons.begin(), course.lessons.end(),
            [&](const auto& one) { return one->outline.lesson == lesson->outline.lesson; });
        if (!hasLesson || course.lessons.size() == 1) continue;
        HandInDialog::Scope scope = scopeOfCourse(course);
        // The open lesson may be a teacher's edited copy.
        for (auto& one : scope.lessons) {
            if (one->outline.lesson == lesson->outline.lesson) one = lesson;
        }
        scopes.insert(scopes.begin(), std::move(scope));
    }
    scopes.push_back({QString::fromStdString(lesson->lesson.meta.title), {lesson}});
    return openScopes(shelf, std::move(scopes), parent);
}

}  // namespace lockstep::window
