// SPDX-License-Identifier: GPL-3.0-or-later
// Lists every autosaved run, to open one or to delete some.
#pragma once

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>
#include <functional>
#include <vector>

#include "window/runs/kept_runs.h"

namespace lockstep::window {

// It deletes itself when it closes.
class RunsDialog final : public QDialog {
    Q_OBJECT

public:
    // Deletes a run's file, and returns false if it could not.
    using Remove = std::function<bool(const QString& kept)>;

    RunsDialog(const std::vector<AutosavedRun>& runs, const Catalog& catalog, Remove remove,
               QWidget* parent);

Q_SIGNALS:
    void runChosen(const QString& kept);
    void runsDeleted();

private:
    QList<QTreeWidgetItem*> selectedRuns() const;
    void applySearch();
    void enableButtons();
    void openSelected();
    void confirmDelete();
    void deleteSelected();

    Remove remove_;
    QLineEdit* search_;
    QTreeWidget* list_;
    QLabel* status_;
    QPushButton* open_;
    QPushButton* delete_;
};

}  // namespace lockstep::window
