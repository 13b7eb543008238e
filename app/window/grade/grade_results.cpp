// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/grade/grade_results.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>
#include <utility>

#include "base/text.h"
#include "window/grade/grade_notices.h"
#include "window/grade/grade_resolver.h"
#include "window/grade/grade_summary.h"
#include "window/grade/grade_table.h"
#include "window/widgets/announce.h"
#include "window/widgets/choice_box.h"
#include "window/widgets/message_label.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

GradeResults::GradeResults(const Look& look, grades::GradeController controller, QWidget* parent)
    : QWidget(parent),
      controller_(std::move(controller)),
      totals_(plainLabel({}, "muted", nullptr, this)),
      back_(makeButton(tr("Change files…"), nullptr, this)),
      tabs_(new QTabWidget(this)) {
    totals_->setObjectName(u"totals"_s);
    tabs_->addTab(buildStudents(look), tr("Students"));
    resolver_ = new GradeResolver(look, controller_, tabs_);
    tabs_->addTab(resolver_, {});
    summary_ = new GradeSummary(look, controller_, tabs_);
    tabs_->addTab(summary_, tr("Class summary"));
    auto* warnings = new QWidget(tabs_);
    auto* list = new GradeNotices(warnings);
    columnIn(warnings, {0, 14, 0, 0})->addWidget(list);
    const auto notices = grades::listNotices(controller_.graded());
    list->display(notices);
    tabs_->addTab(warnings,
                  notices.empty() ? tr("Warnings") : tr("Warnings (%1)").arg(notices.size()));

    auto* titles = columnIn(nullptr, {}, 4);
    addToBox(titles, {plainLabel(QString::fromStdString(controller_.graded().title), "title",
                                 nullptr, this),
                      totals_});
    auto* header = rowIn(nullptr, {}, 16);
    addToBox(header, {{titles, 1}, back_});
    auto* body = columnIn(nullptr, {24, 16, 24, 12}, 8);
    newColumn_ = new BannerRow(this);
    addToBox(body, {header, {tabs_, 1}, newColumn_});
    auto* footer = new QWidget(this);
    setRole(footer, "footer");
    footer->setLayout(buildFooter(look));
    addToBox(columnIn(this), {{body, 1}, footer});
    setFocusProxy(students_);

    connect(back_, &QPushButton::clicked, this, &GradeResults::backAsked);
    connect(tabs_, &QTabWidget::currentChanged, this, &GradeResults::refreshTab);
    connect(resolver_, &GradeResolver::decided, this, &GradeResults::refresh);
    refresh();
}

void GradeResults::keepOptionsOf(const GradeResults& earlier) {
    const grades::GradedClass& before = earlier.controller_.graded();
    const grades::GradedClass& after = controller_.graded();
    const auto columnsOf = [](const grades::GradedClass& graded) {
        return graded.roster ? graded.roster->gradeColumns() : std::vector<std::string>();
    };
    if (before.title != after.title || columnsOf(before) != columnsOf(after)) return;
    if (column_ && earlier.column_) column_->setEditText(earlier.column_->currentText());
    points_->setText(earlier.points_->text());
    // Another section's grades must not replace those of the last one.
    if (before.request.roster == after.request.roster &&
        before.request.submissions.front() == after.request.submissions.front())
        savedPath_ = earlier.savedPath_;
}

io::Record GradeResults::typedOptions() const {
    return {column_ ? column_->currentText().toStdString() : "", points_->text().toStdString()};
}

void GradeResults::restoreOptions(const io::Record& typed) {
    if (column_) column_->setEditText(QString::fromStdString(typed.front()));
    points_->setText(QString::fromStdString(typed.back()));
}

QWidget* GradeResults::buildStudents(const Look& look) {
    auto* page = new QWidget(tabs_);
    auto* search = new QLineEdit(page);
    search->setPlaceholderText(tr("Search by name, ID or status"));
    search->setAccessibleName(tr("Search students"));
    const QString advice = tr("Double-click a row to reassign its submission or leave it out.");
    QLabel* hint = plainLabel(advice, "small", nullptr, page);
    students_ = new GradeTable(look, tr("Students"), page);
    auto* row = rowIn(nullptr, {}, 16);
    addToBox(row, {{search, 1}, {hint, 3}});
    addToBox(columnIn(page, {0, 14, 0, 0}, 8), {row, {students_, 1}});
    connect(search, &QLineEdit::textChanged, this, [this, hint, advice](const QString& words) {
        students_->search(words);
        hint->setText(students_->model()->rowCount() > 0 ? advice
                                                         : tr("No results for \"%1\".").arg(words));
    });
    connect(students_, &GradeTable::opened, this, [this](std::size_t file) {
        tabs_->setCurrentWidget(resolver_);
        resolver_->showFile(file);
    });
    return page;
}

QLayout* GradeResults::buildFooter(const Look& look) {
    auto* row = rowIn(nullptr, {24, 10, 24, 10}, 10);
    const auto addField = [&](const QString& name, QWidget* field, int width) {
        field->setAccessibleName(name);
        field->setFixedWidth(look.pixels(width));
        addToBox(row, {new QLabel(name, this), field});
        row->addSpacing(6);
    };
    if (const auto& roster = controller_.graded().roster) {
        column_ = new ChoiceBox(look, this);
        column_->setEditable(true);
        column_->setInsertPolicy(QComboBox::NoInsert);
        // Completion would turn a new name into that of another assignment.
        column_->setCompleter(nullptr);
        for (const std::string& name : roster->gradeColumns())
            column_->addItem(QString::fromStdString(name));
        column_->setCurrentIndex(-1);
        column_->lineEdit()->setPlaceholderText(controller_.columnError().empty()
                                                    ? QString::fromStdString(roster->columnName())
                                                    : tr("Choose or type a name"));
        column_->setToolTip(
            tr("Choose the roster's column for the grades, or type a name for a new one"));
        addField(tr("Column"), column_, 250);
        connect(column_, &QComboBox::editTextChanged, this, &GradeResults::applyOptions);
    }
    points_ = new QLineEdit(this);
    points_->setToolTip(tr("What a perfect score is worth"));
    addField(tr("Points"), points_, 76);
    status_ = new MessageLabel(this, nullptr, "small");
    status_->setObjectName(u"status"_s);
    status_->setMinimumWidth(1);
    save_ = makeButton(tr("Save grades…"), "primary", this);
    save_->setShortcut(QKeySequence::Save);
    addToBox(row, {{status_, 1}, save_});
    connect(points_, &QLineEdit::textChanged, this, &GradeResults::applyOptions);
    connect(save_, &QPushButton::clicked, this, &GradeResults::save);
    return row;
}

void GradeResults::applyOptions() {
    grades::Options options;
    const std::string column =
        column_ ? grading::singleLine(column_->currentText().toStdString()) : "";
    if (!column.empty()) options.column = column;
    const QString points = points_->text().trimmed();
    if (!points.isEmpty()) options.points = grades::parsePoints(points.toStdString());
    hasValidPoints_ = points.isEmpty() || options.points;
    controller_.setOptions(options);
    refresh();
}

void GradeResults::refresh() {
    totals_->setText(QString::fromStdString(grades::describeTotals(controller_)));
    const std::size_t unresolved = controller_.unresolvedCount();
    tabs_->setTabText(tabs_->indexOf(resolver_),
                      unresolved == 0 ? tr("Resolve") : tr("Resolve (%1)").arg(unresolved));
    const bool hasMaximum = grades::checkMaximum(controller_.graded(), {}).empty();
    points_->setPlaceholderText(
        hasMaximum ? QString::fromStdString(text::decimal(controller_.points())) : tr("Required"));
    save_->setEnabled(hasValidPoints_ && controller_.optionsError().empty());
    const grades::Cell output = grades::describeOutput(controller_);
    status_->setText(hasValidPoints_
                         ? QString::fromStdString(output.text)
                         : tr("Points must be a number above 0 and at most 1,000,000."));
    setState(status_, !hasValidPoints_ || output.tone == grades::Tone::attention ? "no" : "");
    newColumn_->setText(QString::fromStdString(grades::describeNewColumn(controller_)));
    refreshTab();
    Q_EMIT edited();
}

// Only the visible tab is updated, which keeps decisions quick in a large class.
void GradeResults::refreshTab() {
    if (tabs_->currentWidget() == summary_) summary_->refresh();
    if (tabs_->currentWidget() != students_->parentWidget()) return;
    const auto selected = students_->selectedKey();
    students_->display(grades::studentTable(controller_));
    if (selected) students_->selectKey(*selected);
}

void GradeResults::showStatus(const QString& words, const char* state) {
    status_->setText(words);
    setState(status_, state);
    announce(*this, words);
}

void GradeResults::save() {
    if (!save_->isEnabled()) return;
    if (controller_.unresolvedCount() == 0) return chooseOutput();
    auto* box = new QMessageBox(this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setWindowTitle(tr("Unresolved submissions"));
    box->setText(QString::fromStdString(grades::describeUnresolved(controller_)));
    const QPushButton* anyway = box->addButton(tr("Save anyway"), QMessageBox::DestructiveRole);
    QPushButton* resolve = box->addButton(tr("Resolve first"), QMessageBox::RejectRole);
    box->setDefaultButton(resolve);
    connect(anyway, &QPushButton::clicked, this, &GradeResults::chooseOutput, Qt::QueuedConnection);
    connect(resolve, &QPushButton::clicked, this, [this] {
        tabs_->setCurrentWidget(resolver_);
        resolver_->showUnresolved();
    });
    box->open();
}

void GradeResults::chooseOutput() {
    const QString suggested =
        savedPath_.isEmpty() ? QString::fromStdString(grades::suggestOutput(controller_.graded()))
                             : savedPath_;
    auto* dialog = new QFileDialog(
        this, tr("Save grades"), suggested,
        column_ ? tr("Same format as the roster (*.csv *.tsv *.txt)") : tr("CSV (*.csv)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QFileInfo(suggested).suffix());
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) {
        const std::string error = controller_.save(path.toStdString());
        if (!error.empty())
            return showStatus(tr("Not saved. %1").arg(QString::fromStdString(error)), "no");
        savedPath_ = path;
        showStatus(
            (column_ ? tr("Saved %1 to %2. Next, import this file into your gradebook.")
                     : tr("Saved %1 to %2."))
                .arg(QString::fromStdString(text::count(controller_.grades().size(), "grade")),
                     path),
            "yes");
    });
    dialog->open();
}

}  // namespace lockstep::window
