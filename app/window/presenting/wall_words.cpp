// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/wall_words.h"

#include <QPainter>
#include <algorithm>

#include "publish/save.h"
#include "theme/figure_painter.h"

namespace lockstep::window {
namespace {

// One bar per round of voting. Once the second round has begun, the first is only outlined.
void addVotes(std::vector<slides::Block>& blocks, const session::Votes& hands) {
    const bool hasSecond = std::any_of(hands.rounds[1].begin(), hands.rounds[1].end(),
                                       [](const auto& count) { return count.has_value(); });
    for (slides::Block& block : blocks) {
        for (std::size_t round = 0; block.choice && round < (hasSecond ? 2U : 1U); ++round) {
            const int count = hands.rounds[round][*block.choice].value_or(0);
            block.votes.push_back({count, 1.0 * count / hands.most(), hasSecond && round == 0});
        }
    }
}

}  // namespace

PresentationText::PresentationText(const StopPlayer& player, Session& session, const Look& look,
                                   QWidget* parent)
    : QWidget(parent),
      player_(player),
      session_(session),
      look_(look),
      column_(publish::imageDecoder()) {
    setFocusPolicy(Qt::NoFocus);
    connect(&player_, &StopPlayer::stopChanged, this, [this] { page_ = 0; });
    connect(&player_, &StopPlayer::changed, this, &PresentationText::refresh);
    connect(&look_, &Look::changed, this, qOverload<>(&QWidget::update));
    refresh();
}

void PresentationText::setScale(double scale) {
    scale_ = scale;
    refresh();
}

void PresentationText::refresh() {
    slide_ = {};
    if (player_.stop() && !player_.view().isExploring) {
        slide_ = slides::slideOf(*player_.stop());
        if (player_.view().isMoving) slide_.blocks = slide_.blocksOnTheWay;
        if (const session::Votes* hands = player_.votes(); hands && hands->isAny())
            addVotes(slide_.blocks, *hands);
    } else if (session_.hasRun()) {
        slide_ = slides::slideOf(session_.run().sharedTimeline(), session_.lesson().view());
    }
    pages_ = column_.layOut(slide_.blocks, {width() / scale_, height() / scale_}, wantsAll());
    page_ = std::min(page_, pages_.size() - 1);
    setAccessibleName(words());
    update();
}

bool PresentationText::turnPage(int by) {
    const int wanted = static_cast<int>(page_) + by;
    if (player_.view().isBlack || wanted < 0 || wanted >= static_cast<int>(pages_.size()))
        return false;
    page_ = static_cast<std::size_t>(wanted);
    update();
    return true;
}

void PresentationText::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    refresh();
}

void PresentationText::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.scale(scale_, scale_);
    theme::FigurePainter(painter, look_.theme()).paint(page(), false);
}

}  // namespace lockstep::window
