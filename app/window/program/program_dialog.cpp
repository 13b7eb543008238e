// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/program/program_dialog.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QFormLayout>
#include <QScreen>
#include <QSettings>
#include <QStringList>
#include <algorithm>
#include <chrono>
#include <initializer_list>
#include <string>
#include <utility>

#include "nodes/starters.h"
#include "session/sandbox/sandbox_settings.h"
#include "window/call_later.h"
#include "window/program/command_line.h"
#include "window/widgets/announce.h"
#include "window/widgets/choice_box.h"
#include "window/widgets/message_label.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

constexpr int dialogWidth = 660;
constexpr int labelWidth = 96;
constexpr int numberWidth = 92;
constexpr int longestStepSeconds = 3600;

QSettings userSettings() {
    return {QSettings::IniFormat, QSettings::UserScope, u"lockstep"_s, u"lockstep"_s};
}

QFormLayout* formIn(QWidget* widget) {
    auto* form = new QFormLayout(widget);
    form->setContentsMargins({});
    form->setVerticalSpacing(8);
    form->setHorizontalSpacing(12);
    return form;
}

// All labels have the same width, so that the fields of separate forms line up.
QHBoxLayout* addFormRow(QFormLayout& form, const QString& title, const Look& look) {
    auto* label = new QLabel(title, form.parentWidget());
    label->setMinimumWidth(look.pixels(labelWidth));
    label->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Expanding);
    auto* row = rowIn(nullptr, {}, 8);
    form.addRow(label, row);
    return row;
}

template <class Field>
Field* addField(QHBoxLayout* row, Field* field, const QString& name) {
    field->setAccessibleName(name);
    row->addWidget(field);
    return field;
}

void addInlineLabel(QHBoxLayout* row, const QString& title) {
    row->addSpacing(8);
    row->addWidget(new QLabel(title));
}

QSpinBox* makeCountBox(int most, const Look& look) {
    auto* box = new QSpinBox;
    box->setRange(1, most);
    box->setFixedWidth(look.pixels(numberWidth));
    return box;
}

}  // namespace

ProgramDialog::ProgramDialog(const Look& look, const TopicInterface& topic, CurrentRun current,
                             ProgramAction action, QWidget* parent)
    : QDialog(parent), topic_(topic), current_(std::move(current)), form_(new QWidget(this)) {
    setWindowTitle(tr("Run my program"));
    setAttribute(Qt::WA_DeleteOnClose);
    buildProgramFields(look);
    buildActionFields(look);
    buildLayout();
    form_->setFixedWidth(
        std::min(look.pixels(dialogWidth), screen()->availableGeometry().width() * 9 / 10));
    loadValues();
    tabs_->setTabVisible(static_cast<int>(ProgramAction::repeat), current_.schedule.has_value());
    tabs_->setTabVisible(static_cast<int>(ProgramAction::attach), current_.canAttach);
    tabs_->setCurrentIndex(static_cast<int>(action));
    connect(tabs_, &QTabBar::currentChanged, this, &ProgramDialog::showAction);
    showAction();
    command_->setFocus();
}

ProgramDialog::~ProgramDialog() { abandon(); }

void ProgramDialog::buildProgramFields(const Look& look) {
    programFields_ = new QWidget(form_);
    QFormLayout* form = formIn(programFields_);
    QHBoxLayout* row = addFormRow(*form, tr("Command"), look);
    command_ = addField(row, new QLineEdit, tr("Command"));
    command_->setPlaceholderText(tr("For example, python3 broadcast.py"));
    command_->setToolTip(tr("Starts one node. Put double quotes around a path with spaces."));
    const auto* chooseFile = addField(row, new QPushButton(tr("Browse…")), tr("Choose a program"));
    connect(chooseFile, &QPushButton::clicked, this, [this] {
        const QString path = QFileDialog::getOpenFileName(this, tr("Choose a program"), folder());
        if (!path.isEmpty()) useFile(path);
    });

    row = addFormRow(*form, tr("Working folder"), look);
    folder_ = addField(row, new QLineEdit, tr("Working folder"));
    const auto* chooseFolder = addField(row, new QPushButton(tr("Browse…")), tr("Choose a folder"));
    connect(chooseFolder, &QPushButton::clicked, this, [this] {
        const QString path =
            QFileDialog::getExistingDirectory(this, tr("Choose a folder"), folder());
        if (!path.isEmpty()) folder_->setText(path);
    });

    row = addFormRow(*form, tr("Step limit"), look);
    stepLimit_ = addField(row, makeCountBox(longestStepSeconds, look), tr("Step limit"));
    stepLimit_->setSuffix(tr(" s"));
    row->addWidget(
        makeLabel(tr("How long a node may compute in one step, in real time"), "muted", nullptr),
        1);
}

void ProgramDialog::buildActionFields(const Look& look) {
    tabs_ = new QTabBar(form_);
    tabs_->setAccessibleName(tr("Action"));
    tabs_->setExpanding(false);
    for (const QString& title :
         {tr("Run"), tr("Find my bug"), tr("Run this schedule again"), tr("Attach")})
        tabs_->addTab(title);
    hint_ = makeLabel({}, "muted", form_);
    usesScenario_ = new QCheckBox(tr("Use the open scenario: %1").arg(current_.scenario), form_);
    usesScenario_->setAccessibleName(tr("Use the open scenario"));
    usesScenario_->setChecked(!current_.scenario.isEmpty());
    connect(usesScenario_, &QCheckBox::toggled, this, &ProgramDialog::showAction);

    workloadFields_ = new QWidget(form_);
    QHBoxLayout* row = addFormRow(*formIn(workloadFields_), tr("Workload"), look);
    workload_ = addField(row, new ChoiceBox(look, nullptr), tr("Workload"));
    workload_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    for (const std::string& name : nodes::workloads())
        workload_->addItem(QString::fromStdString(name), QString::fromStdString(name));
    addInlineLabel(row, tr("Nodes"));
    nodeCount_ = addField(row, makeCountBox(nodes::maxNodeCount, look), tr("Nodes"));
    addInlineLabel(row, tr("Seed"));
    seed_ = addField(row, new QLineEdit, tr("Seed"));
    seed_->setFixedWidth(look.pixels(numberWidth));
    seed_->setToolTip(tr("The same seed always gives the same requests, delays and faults."));

    searchFields_ = new QWidget(form_);
    QFormLayout* form = formIn(searchFields_);
    row = addFormRow(*form, tr("Schedules"), look);
    scheduleCount_ = addField(row, makeCountBox(nodes::maxSearchRuns, look), tr("Schedules"));
    row->addStretch(1);
    row = addFormRow(*form, tr("Faults"), look);
    for (const std::string& name : nodes::faultNames()) {
        const QString label = QString::fromStdString(session::labelFromName(name));
        faults_.push_back(addField(row, new QCheckBox(label), label));
        faults_.back()->setObjectName(QString::fromStdString(name));
    }
    row->addStretch(1);
}

void ProgramDialog::buildLayout() {
    auto* fields = columnIn(form_, {}, 8);
    fields->addWidget(programFields_);
    fields->addWidget(makeLabel(
        tr("The program runs with your permissions and is not sandboxed, so run only code that "
           "you trust."),
        "body", form_));
    fields->addSpacing(4);
    for (QWidget* part : std::initializer_list<QWidget*>{tabs_, usesScenario_, hint_,
                                                         workloadFields_, searchFields_})
        fields->addWidget(part);

    message_ = new MessageLabel(this);
    message_->setObjectName(u"message"_s);
    progress_ = new QProgressBar(this);
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Progress"));
    progress_->hide();
    starters_ = new QPushButton(tr("Copy starter nodes…"), this);
    starters_->setToolTip(tr("Copy small programs in Python and JavaScript for you to edit"));
    cancel_ = new QPushButton(tr("Cancel"), this);
    start_ = makeButton({}, "primary", this);
    start_->setObjectName(u"start"_s);
    for (QPushButton* button : findChildren<QPushButton*>())
        button->setAutoDefault(false);
    start_->setDefault(true);
    connect(starters_, &QPushButton::clicked, this, [this] {
        const QString path = QFileDialog::getExistingDirectory(
            this, tr("Choose where to put the starter nodes"), folder());
        if (!path.isEmpty()) copyStartersInto(path);
    });
    connect(cancel_, &QPushButton::clicked, this, &ProgramDialog::reject);
    connect(start_, &QPushButton::clicked, this, &ProgramDialog::start);

    auto* buttons = rowIn(nullptr, {}, 8);
    addToBox(buttons, {starters_, flexibleSpace, cancel_, start_});
    auto* column = columnIn(this, {24, 20, 24, 20}, 14);
    column->setSizeConstraint(QLayout::SetFixedSize);
    addToBox(column, {form_, message_, progress_, buttons});
}

void ProgramDialog::loadValues() {
    const QSettings settings = userSettings();
    const auto defaultLimit = std::chrono::ceil<std::chrono::seconds>(nodes::Program().stepLimit);
    command_->setText(settings.value("program/command").toString());
    folder_->setText(settings.value("program/folder", QDir::currentPath()).toString());
    stepLimit_->setValue(
        settings.value("program/stepLimit", static_cast<int>(defaultLimit.count())).toInt());
    workload_->setCurrentIndex(
        std::max(0, workload_->findData(settings.value("program/workload").toString())));
    nodeCount_->setValue(settings.value("program/nodes", topic_.info().usualServers).toInt());
    if (!current_.workload.empty()) {
        workload_->setCurrentText(QString::fromStdString(current_.workload));
        nodeCount_->setValue(current_.nodeCount);
    }
    seed_->setText(settings.value("program/seed", u"1"_s).toString());
    scheduleCount_->setValue(
        settings.value("program/schedules", nodes::SearchOptions().runs).toInt());
    QStringList defaults;
    for (const nodes::FaultType fault : nodes::defaultFaults())
        defaults << faults_[static_cast<std::size_t>(fault)]->objectName();
    const QStringList chosen = settings.value("program/faults", defaults).toStringList();
    for (QCheckBox* fault : faults_)
        fault->setChecked(chosen.contains(fault->objectName()));
}

void ProgramDialog::saveValues() const {
    QSettings settings = userSettings();
    settings.setValue("program/command", command_->text());
    settings.setValue("program/folder", folder());
    settings.setValue("program/stepLimit", stepLimit_->value());
    settings.setValue("program/workload", workload_->currentData());
    settings.setValue("program/nodes", nodeCount_->value());
    settings.setValue("program/seed", seed_->text());
    settings.setValue("program/schedules", scheduleCount_->value());
    QStringList chosen;
    for (const QCheckBox* fault : faults_)
        if (fault->isChecked()) chosen << fault->objectName();
    settings.setValue("program/faults", chosen);
}

void ProgramDialog::showAction() {
    const QString hints[] = {
        tr("Sends random requests without any faults, checks the responses, and opens the run so "
           "that you can step through it."),
        tr("Tries random schedules of requests and faults until one fails, and then removes "
           "everything that is not needed to reproduce the failure."),
        tr("Repeats the requests and faults of the run on screen at the same times, with the "
           "current version of your program. Use it to check a fix."),
        tr("Continues the run on screen with your program, so that you can try new actions. It "
           "must be the same version that recorded the run.")};
    const bool isRun = action() == ProgramAction::run;
    const bool runsScenario = isRun && usesScenario_->isChecked();
    usesScenario_->setVisible(isRun && !current_.scenario.isEmpty());
    hint_->setText(runsScenario ? tr("Plays this scenario's requests and faults against your "
                                     "program, which must implement the %1 workload.")
                                      .arg(QString::fromStdString(current_.workload))
                                : hints[tabs_->currentIndex()]);
    start_->setText(tabs_->tabText(tabs_->currentIndex()));
    workloadFields_->setVisible((isRun && !runsScenario) || action() == ProgramAction::search);
    searchFields_->setVisible(action() == ProgramAction::search);
    showMessage({});
}

void ProgramDialog::useFile(const QString& path) {
    const QFileInfo file(path);
    const QString command = commandLineFor(path);
    folder_->setText(file.absolutePath());
    if (command.isEmpty()) {
        return showMessage(tr("%1 is not executable. Build it and choose the executable, or type "
                              "the command that runs it.")
                               .arg(file.fileName()),
                           "no");
    }
    command_->setText(command);
    showMessage({});
}

void ProgramDialog::copyStartersInto(const QString& parentFolder) {
    const QString target = QDir(parentFolder).filePath(u"my-nodes"_s);
    if (const auto error = nodes::writeStarters(target.toStdString())) {
        return showMessage(
            tr("Could not copy the starter nodes: %1.").arg(QString::fromStdString(*error)), "no");
    }
    if (command_->text().trimmed().isEmpty()) {
        usesScenario_->setChecked(false);
        workload_->setCurrentIndex(0);
        useFile(u"%1/python/%2.py"_s.arg(target, workload_->currentData().toString()));
        saveValues();
    }
    showMessage(tr("Copied the starter nodes to %1. Its README.md explains them.").arg(target),
                "yes");
}

QString ProgramDialog::folder() const {
    return QDir(withHomeFolder(folder_->text().trimmed())).absolutePath();
}

nodes::Program ProgramDialog::program() const {
    return {splitCommandLine(command_->text()), folder().toStdString(),
            std::chrono::seconds(stepLimit_->value())};
}

bool ProgramDialog::checkFields() {
    const auto refuse = [this](QLineEdit* field, const QString& why) {
        showMessage(why, "no");
        field->setFocus();
        return false;
    };
    if (program().command.empty())
        return refuse(command_, tr("Enter the command that starts one node, or click Browse."));
    if (!QFileInfo(folder()).isDir())
        return refuse(folder_, tr("The working folder %1 does not exist.").arg(folder()));
    bool isNumber = false;
    seed_->text().toULongLong(&isNumber);
    return isNumber || workloadFields_->isHidden() ||
           refuse(seed_, tr("The seed must be a whole number, such as 7."));
}

ProgramJob ProgramDialog::job() {
    ProgramJob job{action(), program(), {}, {}, current_.hasFailed};
    if (workloadFields_->isHidden()) {
        job.schedule = current_.schedule.value_or(nodes::Schedule());
    } else {
        job.schedule.scenario =
            nodes::scenarioFor(workload_->currentData().toString().toStdString(),
                               nodeCount_->value(), seed_->text().toULongLong());
        if (current_.schedule)
            job.schedule.scenario.invariants = current_.schedule->scenario.invariants;
    }
    job.search.runs = scheduleCount_->value();
    job.search.faults.clear();
    for (std::size_t index = 0; index < faults_.size(); ++index) {
        if (faults_[index]->isChecked())
            job.search.faults.push_back(static_cast<nodes::FaultType>(index));
    }
    job.search.cancel = &isCanceled_;
    job.search.progress = [this](const nodes::SearchProgress& progress) {
        callQueued(this, [this, progress] { showProgress(progress); });
    };
    return job;
}

void ProgramDialog::start() {
    if (isBusy() || !checkFields()) return;
    saveValues();
    isCanceled_ = false;
    worker_ = std::thread([this, work = job()] {
        result_ = runJob(topic_, work);
        callQueued(this, [this] { finish(); });
    });
    setBusy(true);
    showMessage(action() == ProgramAction::attach ? tr("Starting your program…")
                                                  : tr("Running your program…"));
}

void ProgramDialog::showProgress(const nodes::SearchProgress& progress) {
    if (isCanceled_) return;
    const bool isShrinking = progress.remaining > 0;
    progress_->setMaximum(isShrinking ? 0 : scheduleCount_->value());
    progress_->setValue(progress.runs);
    message_->setText(
        isShrinking
            ? tr("Schedule %1 failed. Shrinking it; requests and faults left: %2")
                  .arg(progress.runs)
                  .arg(progress.remaining)
            : tr("Tried %1 of %2 schedules…").arg(progress.runs).arg(scheduleCount_->value()));
}

void ProgramDialog::finish() {
    if (!isBusy()) return;
    worker_.join();
    setBusy(false);
    const ProgramResult result = std::exchange(result_, {});
    const bool hasPassed = result.status == ProgramResult::Status::passed;
    // A search that is canceled while shrinking has still found a bug.
    if (isCanceled_ && action() != ProgramAction::search) return showMessage(tr("Canceled."));
    if (result.timeline || (hasPassed && action() == ProgramAction::attach)) {
        accept();
        Q_EMIT completed(program(), result);
    } else if (result.status == ProgramResult::Status::error) {
        showMessage(result.message, "no");
    } else {
        showMessage(result.message, hasPassed ? "yes" : "");
    }
}

void ProgramDialog::abandon() {
    isCanceled_ = true;
    if (isBusy()) worker_.join();
    result_ = {};
}

void ProgramDialog::reject() {
    if (!isBusy()) return QDialog::reject();
    isCanceled_ = true;
    showMessage(tr("Stopping after the current step…"));
}

void ProgramDialog::setBusy(bool isBusy) {
    for (QWidget* part : std::initializer_list<QWidget*>{form_, starters_, start_})
        part->setEnabled(!isBusy);
    progress_->setRange(0, 0);
    progress_->setVisible(isBusy);
    (isBusy ? cancel_ : start_)->setFocus();
}

void ProgramDialog::showMessage(const QString& message, const char* state) {
    setState(message_, state);
    message_->setText(message);
    message_->setVisible(!message.isEmpty());
    if (!message.isEmpty()) announce(*this, message);
}

}  // namespace lockstep::window
