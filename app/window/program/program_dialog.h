// SPDX-License-Identifier: GPL-3.0-or-later
// "Run my program": asks for a command, and runs it in the background.
#pragma once

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>
#include <QString>
#include <QTabBar>
#include <atomic>
#include <optional>
#include <thread>
#include <vector>

#include "window/look.h"
#include "window/program/program_job.h"

namespace lockstep::window {

// Create it with `new`, connect completed(), and call open(). It deletes itself.
class ProgramDialog final : public QDialog {
    Q_OBJECT

public:
    // What the run on screen allows.
    struct CurrentRun {
        std::optional<nodes::Schedule> schedule;  // if it belongs to the nodes' topic
        bool hasFailed = false;
        bool canAttach = false;
        QString scenario;  // the name of the sandbox scenario that is open, if any
        // Set for a scenario or a run of the user's program. The dialog starts with these values.
        std::string workload;
        int nodeCount = 0;
    };

    ProgramDialog(const Look& look, const TopicInterface& topic, CurrentRun current,
                  ProgramAction action, QWidget* parent);
    ~ProgramDialog() override;

    nodes::Program program() const;
    // Starts the selected action, unless a field is invalid.
    void start();
    bool isBusy() const { return worker_.joinable(); }
    // Cancels the action, waits for its processes to end, and discards its result.
    void abandon();
    // While an action is in progress, this cancels it instead of closing the dialog.
    void reject() override;

    // What Browse and "Copy starter nodes" do once the user has chosen a path.
    void useFile(const QString& path);
    void copyStartersInto(const QString& parentFolder);

Q_SIGNALS:
    // The result has a run to show, or else the program is ready to be attached.
    void completed(const lockstep::nodes::Program& program,
                   const lockstep::window::ProgramResult& result);

private:
    void buildProgramFields(const Look& look);
    void buildActionFields(const Look& look);
    void buildLayout();
    void loadValues();
    void saveValues() const;
    ProgramAction action() const { return static_cast<ProgramAction>(tabs_->currentIndex()); }
    void showAction();
    QString folder() const;
    bool checkFields();
    ProgramJob job();
    void showProgress(const nodes::SearchProgress& progress);
    void finish();
    void setBusy(bool isBusy);
    void showMessage(const QString& message, const char* state = "");

    const TopicInterface& topic_;
    CurrentRun current_;
    QWidget* form_;
    QWidget* programFields_ = nullptr;
    QLineEdit* command_ = nullptr;
    QLineEdit* folder_ = nullptr;
    QSpinBox* stepLimit_ = nullptr;
    QTabBar* tabs_ = nullptr;
    QLabel* hint_ = nullptr;
    QCheckBox* usesScenario_ = nullptr;
    QWidget* workloadFields_ = nullptr;
    QComboBox* workload_ = nullptr;
    QSpinBox* nodeCount_ = nullptr;
    QLineEdit* seed_ = nullptr;
    QWidget* searchFields_ = nullptr;
    QSpinBox* scheduleCount_ = nullptr;
    std::vector<QCheckBox*> faults_;  // in the order of nodes::FaultType
    QLabel* message_ = nullptr;
    QProgressBar* progress_ = nullptr;
    QPushButton* starters_ = nullptr;
    QPushButton* cancel_ = nullptr;
    QPushButton* start_ = nullptr;

    std::atomic<bool> isCanceled_{false};
    ProgramResult result_;  // the worker owns it until it is joined
    std::thread worker_;
};

}  // namespace lockstep::window
