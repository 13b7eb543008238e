// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/runs/row_files.h"

#include <QElapsedTimer>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QLocale>
#include <QProgressDialog>

#include "io/output_guard.h"
#include "window/widgets/banner.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

// A short load comes and goes without a dialog; a long one moves its bar as often as one sees it.
constexpr int quietMilliseconds = 400;
constexpr int betweenLooks = 50;

std::string nativePath(const QString& path) { return QFile::encodeName(path).toStdString(); }

// Shows how far the loading is, and keeps the window alive meanwhile.
class RowsProgress {
public:
    RowsProgress(QWidget* parent, const QString& words, std::size_t count)
        : dialog_(words, RowFiles::tr("Cancel"), 0, static_cast<int>(count), parent) {
        dialog_.setObjectName(u"rowsProgress"_s);
        dialog_.setWindowTitle(RowFiles::tr("Import rows"));
        // Nobody acts on the run while it is being written.
        dialog_.setWindowModality(Qt::ApplicationModal);
        dialog_.setMinimumDuration(quietMilliseconds);
        dialog_.setValue(0);
        lastLook_.start();
    }

    bool goesOn(std::size_t written) {
        if (lastLook_.elapsed() >= betweenLooks) {
            dialog_.setValue(static_cast<int>(written));
            lastLook_.restart();
        }
        return !dialog_.wasCanceled();
    }

private:
    QProgressDialog dialog_;
    QElapsedTimer lastLook_;
};

constexpr int listWidth = 220;
constexpr int listHeight = 190;

}  // namespace

bool RowFiles::canHaveRows() const { return session_.hasRun() && rows::hasRows(session_.topic()); }

bool RowFiles::complain(const QString& path, const rows::RowFault& fault) {
    const std::string name = QFileInfo(path).fileName().toStdString();
    banner_.complain(QString::fromStdString(rows::inOneLine(name, fault)));
    return false;
}

bool RowFiles::load(const QString& path) {
    const QString name = QFileInfo(path).fileName();
    rows::Choice choice;
    rows::Question question;
    rows::RowFault fault;
    auto found = rows::readRows(nativePath(path), choice, fault, question);
    // First which table, then which of its columns.
    while (!found && question.isOpen()) {
        RowsDialog dialog(look_, name, question, window_);
        if (dialog.exec() != QDialog::Accepted) return false;
        dialog.answer(choice);
        found = rows::readRows(nativePath(path), choice, fault, question);
    }
    if (!found) return complain(path, fault);
    RowsProgress progress(window_, tr("Importing rows from %1…").arg(name), found->size());
    auto loaded = rows::Loaded::refused;
    fault = {};
    session_.run().changeByHand([&](Timeline& timeline) {
        std::string played;
        loaded = rows::load(*found, timeline, played, fault,
                            [&](std::size_t written) { return progress.goesOn(written); });
    });
    if (loaded == rows::Loaded::stopped) {
        banner_.inform(tr("Import canceled. The run was not changed."));
        return false;
    }
    if (!fault.message.empty()) return complain(path, fault);
    imported_.add(nativePath(path));
    QString message =
        (found->size() == 1 ? tr("Imported %1 row from %2.") : tr("Imported %1 rows from %2."))
            .arg(QLocale(QLocale::English).toString(qulonglong{found->size()}), name);
    if (question.warning)
        message += tr(" Line %1 was used as the header.").arg(question.warning->line);
    banner_.inform(message);
    return true;
}

bool RowFiles::save(const QString& path) {
    const auto found = rows::rowsOf(session_.timeline(), std::nullopt);
    rows::RowFault fault;
    if (!rows::writeRows(nativePath(path), *found, fault.message)) return complain(path, fault);
    banner_.inform(tr("Rows exported to %1.").arg(QFileInfo(path).fileName()));
    return true;
}

void RowFiles::chooseAndLoad() {
    const QString path = QFileDialog::getOpenFileName(
        window_, tr("Import rows"), settings_.lastFolder(),
        tr("Tables (*.csv *.tsv *.tab *.txt *.sqlite *.sqlite3 *.db);;All files (*)"));
    if (!path.isEmpty()) load(path);
}

void RowFiles::chooseAndSave() {
    QString path = QFileDialog::getSaveFileName(window_, tr("Export rows"),
                                                settings_.lastFolder() + u"/rows.csv"_s,
                                                tr("CSV (*.csv);;SQLite (*.sqlite *.db)"));
    if (path.isEmpty()) return;
    const io::OutputGuard confirmed({nativePath(path)});
    if (QFileInfo(path).suffix().isEmpty()) path += u".csv"_s;
    save(path);
}

RowsDialog::RowsDialog(const Look& look, const QString& file, const rows::Question& question,
                       QWidget* parent)
    : QDialog(parent), hint_(new QLabel(this)), load_(new QPushButton(tr("Import"), this)) {
    const bool asksTable = !question.tables.empty();
    setWindowTitle(tr("Import rows"));
    setObjectName(u"rows"_s);
    auto* lead = makeLabel({}, "body", this);
    lead->setTextFormat(Qt::PlainText);
    lead->setText(asksTable
                      ? tr("%1 contains multiple tables. Choose the table to import.").arg(file)
                      : tr("%1 has %2 columns. Choose the key column and the value column.")
                            .arg(file)
                            .arg(question.columns.size()));
    auto* lists = rowIn(nullptr, {}, look.pixels(16));
    if (asksTable) {
        tables_ = addList(look, lists, tr("TABLE"), question.tables);
    } else {
        keys_ = addList(look, lists, tr("KEY"), question.columns);
        values_ = addList(look, lists, tr("VALUE"), question.columns);
        values_->setCurrentRow(1);
    }
    setRole(hint_, "small");
    setRole(load_, "primary");
    load_->setDefault(true);
    auto* cancel = new QPushButton(tr("Cancel"), this);
    auto* buttons = new QHBoxLayout;
    addToBox(buttons, {{hint_, 1}, cancel, load_});
    addToBox(columnIn(this, {24, 20, 24, 20}, 14), {lead, {lists, 1}, buttons});
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(load_, &QPushButton::clicked, this, &QDialog::accept);
    showWhetherItCanLoad();
}

QListWidget* RowsDialog::addList(const Look& look, QLayout* row, const QString& title,
                                 const std::vector<std::string>& names) {
    auto* label = new QLabel(title, this);
    setRole(label, "caps");
    auto* list = new QListWidget(this);
    list->setMinimumSize(look.pixels(listWidth), look.pixels(listHeight));
    list->setTextElideMode(Qt::ElideRight);
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list->setAccessibleName(title);
    label->setBuddy(list);
    for (std::size_t i = 0; i < names.size(); ++i) {
        // A name may hold anything, and one without a name still has a place.
        const QString name = QString::fromStdString(names[i]).simplified();
        auto* item = new QListWidgetItem(name.isEmpty() ? tr("Column %1").arg(i + 1) : name, list);
        item->setToolTip(name);
        item->setData(Qt::UserRole, QString::fromStdString(names[i]));
    }
    list->setCurrentRow(0);
    connect(list, &QListWidget::currentRowChanged, this, &RowsDialog::showWhetherItCanLoad);
    connect(list, &QListWidget::itemDoubleClicked, this, [this] { load_->click(); });
    auto* column = columnIn(nullptr, {}, 6);
    addToBox(column, {label, {list, 1}});
    static_cast<QHBoxLayout*>(row)->addLayout(column, 1);
    return list;
}

void RowsDialog::showWhetherItCanLoad() {
    const bool same = keys_ && values_ && keys_->currentRow() == values_->currentRow();
    hint_->setText(same ? tr("Choose two different columns.") : QString());
    load_->setEnabled(!same);
}

void RowsDialog::answer(rows::Choice& choice) const {
    if (tables_) {
        choice.table = tables_->currentItem()->data(Qt::UserRole).toString().toStdString();
        return;
    }
    // By their numbers: two columns may have one name.
    choice.key = '#' + std::to_string(keys_->currentRow() + 1);
    choice.value = '#' + std::to_string(values_->currentRow() + 1);
}

}  // namespace lockstep::window
