// SPDX-License-Identifier: GPL-3.0-or-later
// Facts of the world: all of them, and what the last step changed.
#pragma once

#include <QAbstractTableModel>
#include <QLabel>
#include <QLineEdit>
#include <QTableView>
#include <QWidget>
#include <memory>
#include <vector>

#include "session/run/fact_table.h"
#include "window/panels/session_panel.h"

namespace lockstep::window {

class InvariantEditor;

struct FactLine {
    enum class Kind { heading, plain, changed };

    Kind kind = Kind::plain;
    QString name;
    QString value;
    QString source;  // without labels, as in a script: "S1.role = leader", or a heading's "S1"

    bool operator==(const FactLine&) const = default;
};

// What a line of the view is of: a fact by its place in the table, or a heading.
struct FactEntry {
    std::size_t row = 0;
    bool withServer = false;  // "S1.role" rather than "role"
    QString heading = {};     // not empty: a heading
};

class FactModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    using QAbstractTableModel::QAbstractTableModel;
    // The texts of a line are made when somebody looks at it: there may be thousands.
    void setEntries(std::shared_ptr<const session::FactTable> table,
                    std::vector<FactEntry> entries);
    FactLine line(int row) const;
    bool isHeading(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;

private:
    std::shared_ptr<const session::FactTable> table_;
    std::vector<FactEntry> entries_;
};

// Names and values in two columns; what the last step changed is lit and shown old → new.
class FactView final : public QTableView {
    Q_OBJECT

public:
    explicit FactView(const Look& look, QWidget* parent = nullptr);

    void setEntries(std::shared_ptr<const session::FactTable> table,
                    std::vector<FactEntry> entries);
    const FactModel& facts() const { return *model_; }
    int rowHeight() const;

Q_SIGNALS:
    void headingActivated(const QString& name);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void applyLook();
    void spanHeadings();

    const Look& look_;
    FactModel* model_;
};

// The inspector: all facts of the world, server by server, with what the last step changed lit.
class StatePanel final : public SessionPanel {
    Q_OBJECT

public:
    StatePanel(Session& session, const Look& look, QWidget* parent = nullptr);

    const FactView& view() const { return *view_; }
    QLineEdit* filter() { return filter_; }
    InvariantEditor& invariants() { return *invariants_; }

private:
    void refresh() override;

    QLineEdit* filter_;
    FactView* view_;
    InvariantEditor* invariants_;
};

}  // namespace lockstep::window
