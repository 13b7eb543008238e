// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/fact_panels.h"

#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>
#include <algorithm>
#include <string_view>
#include <unordered_map>

#include "window/panels/invariant_editor.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

namespace {

class FactDelegate final : public QStyledItemDelegate {
public:
    FactDelegate(const Look& look, const FactModel& model, QObject* parent)
        : QStyledItemDelegate(parent), look_(look), model_(model) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const FactLine line = model_.line(index.row());
        const bool first = index.column() == 0;
        const QRect row = option.rect;
        if (line.kind == FactLine::Kind::changed) {
            painter->fillRect(row.adjusted(first ? look_.pixels(8) : 0, 0, 0, -1),
                              look_.color(Ink::lit));
            if (first) {
                painter->fillRect(QRect(row.left() + look_.pixels(8), row.top(), look_.pixels(3),
                                        row.height() - 1),
                                  look_.color(Ink::candidate));
            }
        }
        if ((option.state & QStyle::State_HasFocus) != 0 && index.column() == 0) {
            painter->setPen(QPen(look_.color(Ink::accent), 2));
            painter->drawLine(row.left() + look_.pixels(4), row.top() + 2,
                              row.left() + look_.pixels(4), row.bottom() - 2);
        }
        const bool heading = line.kind == FactLine::Kind::heading;
        const bool changed = line.kind == FactLine::Kind::changed;
        if (first) {
            painter->setFont(heading ? look_.words(12.5, QFont::DemiBold) : look_.words(12.5));
            painter->setPen(look_.color(heading || changed ? Ink::text : Ink::muted));
        } else {
            painter->setFont(look_.code(12, changed ? QFont::Bold : QFont::Normal));
            painter->setPen(look_.color(Ink::text));
        }
        const QRect area = row.adjusted(first ? look_.pixels(20) : 0, 0, -look_.pixels(8), 0);
        const QString text = first ? line.name : line.value;
        painter->drawText(area, Qt::AlignVCenter | Qt::AlignLeft,
                          painter->fontMetrics().elidedText(text, Qt::ElideRight, area.width()));
    }

private:
    const Look& look_;
    const FactModel& model_;
};

// Always as many rows, so that nothing below jumps from step to step.

}  // namespace

void FactModel::setEntries(std::shared_ptr<const session::FactTable> table,
                           std::vector<FactEntry> entries) {
    const bool same = entries.size() == entries_.size();
    if (!same) beginResetModel();
    table_ = std::move(table);
    entries_ = std::move(entries);
    if (!same) {
        endResetModel();
    } else if (!entries_.empty()) {
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, 1));
    }
}

FactLine FactModel::line(int row) const {
    const FactEntry& entry = entries_[static_cast<std::size_t>(row)];
    const auto labeled = [&](const std::string& text) {
        return QString::fromStdString(table_->labeled(text));
    };
    if (isHeading(row))
        return {FactLine::Kind::heading, labeled(entry.heading.toStdString()), {}, entry.heading};
    const session::FactRow& fact = table_->rows()[entry.row];
    FactLine line{FactLine::Kind::plain, labeled(entry.withServer ? fact.name : fact.shortName),
                  labeled(fact.value), QString::fromStdString(fact.name + " = " + fact.value)};
    if (!fact.changed) return line;
    line.kind = FactLine::Kind::changed;
    const QString old = fact.old.empty() ? u"–"_s : labeled(fact.old);
    line.value = old + u" → "_s + (fact.gone ? u"–"_s : line.value);
    return line;
}

bool FactModel::isHeading(int row) const {
    return !entries_[static_cast<std::size_t>(row)].heading.isEmpty();
}

int FactModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(entries_.size());
}

int FactModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : 2; }

QVariant FactModel::data(const QModelIndex& index, int role) const {
    const FactLine line = this->line(index.row());
    if (role == Qt::DisplayRole) return index.column() == 0 ? line.name : line.value;
    if (role == Qt::ToolTipRole) {
        if (line.kind == FactLine::Kind::heading) return {};
        if (line.source.endsWith(line.name + u" = "_s + line.value)) return line.source;
        return tr("%1 = %2\nIn scripts: %3").arg(line.name, line.value, line.source);
    }
    if (role == Qt::AccessibleTextRole) {
        if (line.kind == FactLine::Kind::changed) {
            return tr("%1, changed: %2").arg(line.name, line.value);
        }
        return index.column() == 0 ? line.name : line.value;
    }
    return {};
}

Qt::ItemFlags FactModel::flags(const QModelIndex&) const {
    return Qt::ItemIsEnabled | Qt::ItemIsSelectable;
}

FactView::FactView(const Look& look, QWidget* parent)
    : QTableView(parent), look_(look), model_(new FactModel(this)) {
    setModel(model_);
    setItemDelegate(new FactDelegate(look_, *model_, this));
    setShowGrid(false);
    setFrameShape(QFrame::NoFrame);
    setSelectionBehavior(QAbstractItemView::SelectRows);
    setSelectionMode(QAbstractItemView::SingleSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setTabKeyNavigation(false);
    setWordWrap(false);
    horizontalHeader()->hide();
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setMinimumSectionSize(20);
    connect(&look_, &Look::changed, this, &FactView::applyLook);
    connect(this, &QTableView::clicked, this, [this](const QModelIndex& index) {
        const FactLine line = model_->line(index.row());
        if (line.kind == FactLine::Kind::heading) Q_EMIT headingActivated(line.source);
    });
    applyLook();
}

int FactView::rowHeight() const { return look_.pixels(24); }

void FactView::applyLook() {
    verticalHeader()->setMinimumSectionSize(10);
    verticalHeader()->setDefaultSectionSize(rowHeight());
    setColumnWidth(0, look_.pixels(120));
    viewport()->update();
}

void FactView::resizeEvent(QResizeEvent* event) {
    QTableView::resizeEvent(event);
    const int first = std::min(look_.pixels(120), viewport()->width() / 2);
    setColumnWidth(0, first);
    setColumnWidth(1, viewport()->width() - first);
}

void FactView::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Copy) && currentIndex().isValid()) {
        const FactLine line = model_->line(currentIndex().row());
        QApplication::clipboard()->setText(line.source);
        return;
    }
    QTableView::keyPressEvent(event);
}

void FactView::setEntries(std::shared_ptr<const session::FactTable> table,
                          std::vector<FactEntry> entries) {
    model_->setEntries(std::move(table), std::move(entries));
    spanHeadings();
}

void FactView::spanHeadings() {
    for (int row = 0; row < model_->rowCount(); ++row) {
        const int wanted = model_->isHeading(row) ? 2 : 1;
        if (columnSpan(row, 0) != wanted) setSpan(row, 0, 1, wanted);
    }
}

StatePanel::StatePanel(Session& session, const Look& look, QWidget* parent)
    : SessionPanel(session, look, parent),
      filter_(new QLineEdit(this)),
      view_(new FactView(look, this)),
      invariants_(new InvariantEditor(session, look, this)) {
    filter_->setPlaceholderText(tr("Filter by name (term, S1.log) or type “changed”"));
    filter_->setClearButtonEnabled(true);
    filter_->setAccessibleName(tr("Filter facts"));
    view_->setAccessibleName(tr("Simulation state"));
    auto* top = columnIn(nullptr, {16, 12, 16, 8}, -1);
    top->addWidget(filter_);
    auto* layout = columnIn(this);
    layout->addLayout(top);
    layout->addWidget(view_, 1);
    layout->addWidget(invariants_);

    connect(&session_, &Session::focusChanged, this, &StatePanel::invalidate);
    connect(&session_, &Session::runChanged, this, [this] {
        // Each page of a lesson begins at the top; after a turn of a dial one reads on.
        if (!session_.lesson().isOnPage()) return;
        view_->setCurrentIndex({});
        view_->scrollToTop();
    });
    connect(filter_, &QLineEdit::textChanged, this, &StatePanel::invalidate);
    connect(view_, &FactView::headingActivated, this, [this](const QString& name) {
        if (session_.timeline().setup().find(name.toStdString())) session_.setFocusServer(name);
    });
}

void StatePanel::refresh() {
    const session::FactTable& table = *session_.run().facts();
    const auto& rows = table.rows();
    const QString wanted = filter_->text().trimmed();
    const auto passes = [&](const session::FactRow& row) {
        if (wanted.isEmpty()) return true;
        if (wanted == tr("changed")) return row.changed;
        return QString::fromStdString(row.name + '\n' + table.labeled(row.name))
            .contains(wanted, Qt::CaseInsensitive);
    };

    // The places of each server's facts, the servers in the order of their first.
    std::vector<std::string_view> servers;
    std::unordered_map<std::string_view, std::vector<std::size_t>> places;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const auto [found, isNew] = places.try_emplace(rows[i].server);
        if (isNew && !rows[i].server.empty()) servers.push_back(rows[i].server);
        if (passes(rows[i])) found->second.push_back(i);
    }
    std::vector<FactEntry> lines;
    const auto addGroup = [&](std::string_view server, const QString& title) {
        const auto found = places.find(server);
        if (found == places.end() || found->second.empty()) return;
        lines.push_back({0, false, title});
        for (const std::size_t place : found->second)
            lines.push_back({place});
    };
    const std::string focus = session_.focusServer().toStdString();
    if (!focus.empty()) addGroup(focus, session_.focusServer());
    for (const std::string_view name : servers) {
        if (name != focus) addGroup(name, QString::fromUtf8(name.data(), qsizetype(name.size())));
    }
    addGroup({}, tr("Global"));
    if (lines.empty()) lines.push_back({0, false, tr("No matching facts.")});
    view_->setEntries(session_.run().facts(), std::move(lines));
}

}  // namespace lockstep::window
