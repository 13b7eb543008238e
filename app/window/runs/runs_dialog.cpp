// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/runs/runs_dialog.h"

#include <QHeaderView>
#include <QMessageBox>
#include <QShortcut>
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

namespace {

QString countOfRuns(qsizetype count) {
    return QString::fromStdString(text::count(static_cast<std::size_t>(count), "run"));
}

QString fileOfItem(const QTreeWidgetItem& item) { return item.data(0, Qt::UserRole).toString(); }

}  // namespace

RunsDialog::RunsDialog(const std::vector<AutosavedRun>& runs, const Catalog& catalog, Remove remove,
                       QWidget* parent)
    : QDialog(parent),
      remove_(std::move(remove)),
      search_(new QLineEdit(this)),
      list_(new QTreeWidget(this)),
      status_(plainLabel({}, "muted", nullptr, this)),
      open_(makeButton(tr("Open"), "primary", this)),
      delete_(makeButton(tr("Delete…"), nullptr, this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Autosaved runs"));
    resize(QSize(720, 520).boundedTo(parent->size()));
    search_->setPlaceholderText(tr("Search runs"));
    search_->setAccessibleName(tr("Search runs"));
    search_->setClearButtonEnabled(true);
    list_->setAccessibleName(tr("Autosaved runs"));
    list_->setHeaderLabels({tr("Run"), tr("Last open")});
    list_->setRootIsDecorated(false);
    list_->setUniformRowHeights(true);
    list_->setSelectionMode(QAbstractItemView::ExtendedSelection);
    const QDateTime now = QDateTime::currentDateTime();
    QList<QTreeWidgetItem*> items;
    for (const AutosavedRun& run : runs) {
        items << new QTreeWidgetItem({inWords(run, catalog), whenInWords(run.when, now)});
        items.back()->setData(0, Qt::UserRole, run.kept);
    }
    list_->addTopLevelItems(items);
    list_->header()->setStretchLastSection(false);
    list_->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    list_->setColumnWidth(1, fontMetrics().horizontalAdvance(u'0') * 24);
    list_->setCurrentItem(list_->topLevelItem(0));

    QPushButton* close = makeButton(tr("Close"), nullptr, this);
    open_->setDefault(true);
    QHBoxLayout* buttons = rowIn(nullptr, {}, 8);
    addToBox(buttons, {{status_, 1}, delete_, close, open_});
    addToBox(columnIn(this, {16, 16, 16, 16}, 10), {search_, {list_, 1}, buttons});
    connect(search_, &QLineEdit::textChanged, this, &RunsDialog::applySearch);
    connect(list_, &QTreeWidget::itemSelectionChanged, this, &RunsDialog::enableButtons);
    connect(list_, &QTreeWidget::itemDoubleClicked, this, &RunsDialog::openSelected);
    connect(open_, &QPushButton::clicked, this, &RunsDialog::openSelected);
    connect(delete_, &QPushButton::clicked, this, &RunsDialog::confirmDelete);
    connect(new QShortcut(QKeySequence(QKeySequence::Delete), this), &QShortcut::activated, delete_,
            &QPushButton::click);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    applySearch();
}

// A run that the search hides must not be deleted unseen.
QList<QTreeWidgetItem*> RunsDialog::selectedRuns() const {
    QList<QTreeWidgetItem*> items = list_->selectedItems();
    items.removeIf([](const QTreeWidgetItem* item) { return item->isHidden(); });
    return items;
}

void RunsDialog::applySearch() {
    const QString query = search_->text().simplified();
    const QStringList words = query.split(u' ', Qt::SkipEmptyParts);
    qsizetype shown = 0;
    for (int row = 0; row < list_->topLevelItemCount(); ++row) {
        QTreeWidgetItem* item = list_->topLevelItem(row);
        const QString line = item->text(0) + u' ' + item->text(1);
        const bool matches = std::all_of(words.begin(), words.end(), [&](const QString& word) {
            return line.contains(word, Qt::CaseInsensitive);
        });
        if (item->isHidden() == matches) item->setHidden(!matches);
        if (matches) ++shown;
    }
    status_->setText(shown == 0 && !query.isEmpty() ? tr("No results for “%1”.").arg(query)
                                                    : countOfRuns(shown));
    enableButtons();
}

void RunsDialog::enableButtons() {
    const qsizetype count = selectedRuns().size();
    open_->setEnabled(count == 1);
    delete_->setEnabled(count > 0);
}

void RunsDialog::openSelected() {
    const QList<QTreeWidgetItem*> items = selectedRuns();
    if (items.size() != 1) return;
    const QString kept = fileOfItem(*items.front());
    accept();
    Q_EMIT runChosen(kept);
}

void RunsDialog::confirmDelete() {
    auto* box = new QMessageBox(
        QMessageBox::Question, tr("Delete runs"),
        tr("Delete %1? This cannot be undone.").arg(countOfRuns(selectedRuns().size())),
        QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setDefaultButton(QMessageBox::Cancel);
    connect(box->addButton(tr("Delete"), QMessageBox::DestructiveRole), &QPushButton::clicked, this,
            &RunsDialog::deleteSelected);
    box->open();
}

void RunsDialog::deleteSelected() {
    const QList<QTreeWidgetItem*> items = selectedRuns();
    list_->clearSelection();
    qsizetype failures = 0;
    for (const QTreeWidgetItem* item : items) {
        if (remove_(fileOfItem(*item))) {
            delete item;
        } else {
            ++failures;
        }
    }
    applySearch();
    if (failures > 0)
        status_->setText(tr("Could not delete %1. Check the permissions of the data folder.")
                             .arg(countOfRuns(failures)));
    Q_EMIT runsDeleted();
}

}  // namespace lockstep::window
