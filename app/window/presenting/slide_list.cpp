// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/slide_list.h"

#include <algorithm>

namespace lockstep::window {

SlideList::SlideList(slides::LiveDeck& deck, QWidget* parent) : QListWidget(parent), deck_(deck) {
    setFocusPolicy(Qt::NoFocus);
    setAccessibleName(tr("Slides"));
    setWordWrap(true);
    connect(this, &QListWidget::itemClicked, this,
            [this](QListWidgetItem* item) { open(row(item)); });
}

// The rows are reused, because the run may move between a press and its release.
void SlideList::refresh() {
    std::vector<slides::SlideEntry> entries = deck_.entries();
    if (entries == entries_) return;
    entries_ = std::move(entries);
    while (count() > std::ssize(entries_))
        delete takeItem(count() - 1);
    setCurrentRow(-1);
    for (int row = 0; const slides::SlideEntry& entry : entries_) {
        if (row == count()) addItem(QString());
        const QString title = QString::fromStdString(entry.title);
        item(row)->setText(
            entry.isScenario
                ? tr("Scenario: %1").arg(title)
                : (QString::fromStdString(entry.number) + QLatin1String("  ") + title).trimmed());
        if (entry.isCurrent) setCurrentRow(row);
        ++row;
    }
}

bool SlideList::takeKey(int key) {
    if (count() == 0) return false;
    if (key == Qt::Key_Up || key == Qt::Key_Down) {
        setCurrentRow(std::clamp(currentRow() + (key == Qt::Key_Up ? -1 : 1), 0, count() - 1));
        return true;
    }
    if ((key != Qt::Key_Return && key != Qt::Key_Enter) || currentRow() < 0) return false;
    open(currentRow());
    return true;
}

void SlideList::open(int row) {
    const bool isShown = entries_[static_cast<std::size_t>(row)].isCurrent && !deck_.isLive();
    Q_EMIT chosen();
    if (!isShown) deck_.openEntry(static_cast<std::size_t>(row));
}

}  // namespace lockstep::window
