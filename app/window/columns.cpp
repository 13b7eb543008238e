// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/columns.h"

#include <QSignalBlocker>
#include <algorithm>

#include "base/stable_sort.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

Columns::Columns(QWidget* parent)
    : QWidget(parent),
      layout_(columnIn(this)),
      splitter_(new QSplitter(Qt::Horizontal, this)),
      bar_(new QTabBar(this)) {
    splitter_->setChildrenCollapsible(false);
    splitter_->setHandleWidth(1);
    bar_->setAccessibleName(tr("Window panes"));
    bar_->setExpanding(false);
    bar_->hide();
    layout_->addWidget(splitter_, 1);
    connect(bar_, &QTabBar::currentChanged, this, [this](int tab) {
        if (tab < 0 || tab >= static_cast<int>(tabs_.size())) return;
        const bool hadFocus = bar_->hasFocus();
        bringForward(columns_[tabs_[static_cast<std::size_t>(tab)]].content);
        // The tabs may stand above another column now.
        if (hadFocus) bar_->setFocus();
    });
}

void Columns::add(QWidget* column, Rank rank) {
    auto* holder = new QWidget(splitter_);
    if (rank == Rank::side) setRole(holder, "panel");
    columnIn(holder)->addWidget(column, 1);
    splitter_->addWidget(holder);
    splitter_->setStretchFactor(splitter_->count() - 1, rank == Rank::main ? 1 : 0);
    columns_.push_back({column, holder, rank, {}, true, 0});
}

std::size_t Columns::placeOf(const QWidget* column) const {
    const auto found = std::find_if(columns_.begin(), columns_.end(),
                                    [&](const Column& one) { return one.content == column; });
    return static_cast<std::size_t>(found - columns_.begin());
}

void Columns::setTitle(const QWidget* column, const QString& title) {
    Column& one = columns_[placeOf(column)];
    if (one.title == title) return;
    one.title = title;
    arrange();
}

void Columns::setWanted(const QWidget* column, bool wanted) {
    Column& one = columns_[placeOf(column)];
    if (one.wanted == wanted) return;
    one.wanted = wanted;
    arrange();
}

bool Columns::isInSight(const QWidget* column) const {
    return columns_[placeOf(column)].holder->isVisibleTo(this);
}

void Columns::setMost(std::size_t most) {
    if (most == most_) return;
    most_ = most;
    arrange();
}

void Columns::bringForward(const QWidget* column) {
    columns_[placeOf(column)].turn = ++turns_;
    arrange();
}

void Columns::arrange() {
    std::vector<std::size_t> wanted;
    for (std::size_t at = 0; at < columns_.size(); ++at)
        if (columns_[at].wanted) wanted.push_back(at);
    // Those that stay come first: the main one unless there is room for one alone, then the others
    // as they were asked for.
    std::vector<std::size_t> shown = wanted;
    stableSort(shown, [this](std::size_t a, std::size_t b) {
        const auto isMain = [&](std::size_t at) {
            return most_ > 1 && columns_[at].rank == Rank::main;
        };
        if (isMain(a) != isMain(b)) return isMain(a);
        return columns_[a].turn > columns_[b].turn;
    });
    if (shown.size() > most_) shown.resize(most_);
    for (std::size_t at = 0; at < columns_.size(); ++at) {
        const bool isShown = std::find(shown.begin(), shown.end(), at) != shown.end();
        columns_[at].holder->setVisible(isShown);
    }
    // The tabs stand for the columns that take turns.
    if (wanted.size() <= most_) wanted.clear();
    if (most_ > 1)
        std::erase_if(wanted, [this](std::size_t at) { return columns_[at].rank == Rank::main; });
    fillBar(wanted);
    const QSignalBlocker quiet(bar_);
    for (std::size_t tab = 0; tab < tabs_.size(); ++tab) {
        const Column& column = columns_[tabs_[tab]];
        if (!column.holder->isVisibleTo(this)) continue;
        bar_->setCurrentIndex(static_cast<int>(tab));
        // Above the column that it changes, so that the picture beside it keeps its height.
        auto* place = most_ > 1 ? static_cast<QVBoxLayout*>(column.holder->layout()) : layout_;
        if (place->indexOf(bar_) == 0) continue;
        if (QLayout* before = bar_->parentWidget()->layout()) before->removeWidget(bar_);
        place->insertWidget(0, bar_);
    }
    bar_->setVisible(!tabs_.empty());
}

void Columns::fillBar(const std::vector<std::size_t>& taking) {
    const QSignalBlocker quiet(bar_);
    tabs_ = taking;
    while (bar_->count() > static_cast<int>(tabs_.size()))
        bar_->removeTab(bar_->count() - 1);
    for (std::size_t tab = 0; tab < tabs_.size(); ++tab) {
        const QString& title = columns_[tabs_[tab]].title;
        const int place = static_cast<int>(tab);
        place < bar_->count() ? bar_->setTabText(place, title) : void(bar_->addTab(title));
    }
}

}  // namespace lockstep::window
