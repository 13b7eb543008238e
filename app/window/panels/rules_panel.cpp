// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/rules_panel.h"

#include <QScrollBar>
#include <algorithm>
#include <utility>

#include "window/widgets/roles.h"

namespace lockstep::window {

RulesPanel::RulesPanel(Session& session, const Look& look, QWidget* parent)
    : SessionPanel(session, look, parent),
      card_(new RuleCard(look, this)),
      list_(new QWidget(this)),
      area_(makeScrollArea(list_, this)),
      code_(makeButton(tr("Show the C++"), "link", this)),
      all_(makeButton({}, "link", this)) {
    setAccessibleName(tr("Rules"));
    columnIn(list_, {0, 4, 0, 4})->addStretch(1);
    area_->setFocusPolicy(Qt::NoFocus);
    keepFocusInSight(area_, 0);
    auto* links = rowIn(nullptr);
    addToBox(links, {code_, flexibleSpace, all_});
    addToBox(columnIn(this), {{card_, 1}, {area_, 1}, links});
    const auto applyLook = [this, links] {
        links->setContentsMargins(look_.pixels(9), 0, look_.pixels(6), look_.air(6));
    };
    connect(&look_, &Look::changed, this, applyLook);
    applyLook();

    connect(all_, &QPushButton::clicked, this, [this] { setShowsAll(area_->isHidden()); });
    connect(code_, &QPushButton::clicked, this,
            [this] { Q_EMIT codeRequested(QString::fromStdString(card_->rule().code)); });
    // The blocks get their positions only after the layout has run.
    connect(area_->verticalScrollBar(), &QScrollBar::rangeChanged, this,
            &RulesPanel::scrollToActiveRule, Qt::QueuedConnection);
    for (const auto changed :
         {&Session::playbackChanged, &Session::cueChanged, &Session::askingChanged})
        connect(&session_, changed, this, &RulesPanel::invalidate);
    setShowsAll(false);
}

void RulesPanel::setShowsAll(bool showsAll) {
    card_->setVisible(!showsAll);
    area_->setVisible(showsAll);
    all_->setText(showsAll ? tr("Current rule only") : tr("All rules"));
    invalidate();
}

void RulesPanel::addBlock() {
    auto* block = new RuleBlock(look_, list_);
    connect(block, &RuleBlock::clicked, this, [this, block] {
        const std::string& link = block->rule().code;
        if (!link.empty()) Q_EMIT codeRequested(QString::fromStdString(link));
    });
    static_cast<QVBoxLayout*>(list_->layout())
        ->insertWidget(static_cast<int>(blocks_.size()), block);
    setTabOrder(tabStopBefore(code_), block);
    blocks_.push_back(block);
}

void RulesPanel::refresh() {
    card_->setRule(session::currentRule(session_.simulation(), card_->rule().index));
    if (area_->isHidden()) return;
    std::vector<session::RuleView> rules = session::allRules(session_.simulation());
    while (blocks_.size() < rules.size())
        addBlock();
    for (std::size_t i = 0; i < blocks_.size(); ++i) {
        if (i < rules.size()) blocks_[i]->setRule(std::move(rules[i]));
        blocks_[i]->setVisible(i < rules.size());
    }
    scrollToActiveRule();
}

void RulesPanel::scrollToActiveRule() {
    // During playback, the active rule changes too often to follow.
    if (session_.playback().isPlaying()) return;
    QScrollBar* bar = area_->verticalScrollBar();
    for (const RuleBlock* block : blocks_) {
        if (block->isHidden() || block->rule().index != card_->rule().index) continue;
        const int lowest = block->geometry().bottom() + 1 - area_->viewport()->height();
        bar->setValue(std::min(block->y(), std::max(bar->value(), lowest)));
    }
}

}  // namespace lockstep::window
