// SPDX-License-Identifier: GPL-3.0-or-later
// What stands beside what in the workspace, and what gives way where there is no room.
#include <algorithm>
#include <array>

#include "window/columns.h"
#include "window/lesson/panel.h"
#include "window/panels/action_bar.h"
#include "window/panels/charts_panel.h"
#include "window/panels/code_panel.h"
#include "window/panels/dials_panel.h"
#include "window/panels/fact_panels.h"
#include "window/panels/flaws_panel.h"
#include "window/panels/log_panel.h"
#include "window/panels/narration_bar.h"
#include "window/panels/space_time_view.h"
#include "window/stage_view.h"
#include "window/workspace.h"

namespace lockstep::window {

Workspace::Layout Workspace::userLayout() const {
    return layoutBeforeImport_.value_or(
        Layout{leftWanted_, rightWanted_, chartsWanted_, tabs_->currentIndex()});
}

// Settings, actions, flaws and code belong to the simulation, and say nothing about imported data.
void Workspace::applyImportLayout() {
    const figures::TopicFigures* topic =
        session_.hasRun() ? figures_.find(session_.topic().id) : nullptr;
    const bool isImport = topic && topic->isImported && !session_.lesson().isOpen() &&
                          topic->isImported(session_.timeline().moment());
    if (isImport) actionBar_->hide();
    if (isImport == showsImport()) return;
    const Layout layout =
        isImport ? Layout{false, false, false, tabs_->indexOf(log_)} : userLayout();
    layoutBeforeImport_ = isImport ? std::optional(userLayout()) : std::nullopt;
    if (isImport) left_->setCurrentWidget(dials_);
    tabs_->setTabVisible(tabs_->indexOf(code_), !isImport);
    tabs_->setCurrentIndex(layout.tab);
    showFlaws();
    chartsWanted_ = layout.charts;
    leftWanted_ = layout.left;
    rightWanted_ = layout.right;
    columns_->setWanted(left_, leftWanted_);
    columns_->setWanted(right_, rightWanted_ && face_ == Face::workshop);
    dragged_ = false;
    layOut();
    showPictures();
}

void Workspace::showFlaws() {
    const int tab = tabs_->indexOf(flaws_);
    tab >= 0 ? tabs_->setTabVisible(tab, !showsImport()) : flaws_->setVisible(!showsImport());
}

void Workspace::showDials() {
    left_->setCurrentWidget(dials_);
    setLeftShown(true);
}

bool Workspace::showsDials() const {
    return columns_->isInSight(left_) && left_->currentWidget() == dials_;
}

void Workspace::toggleDials() {
    if (!showsDials()) return showDials();
    session_.lesson().isOpen() ? showLesson() : setLeftShown(false);
}

void Workspace::toggleLeft() { setLeftShown(!columns_->isInSight(left_)); }

void Workspace::toggleRight() { setRightShown(!columns_->isInSight(right_)); }

void Workspace::showPicture() {
    if (rightWanted_) columns_->bringForward(right_);
    columns_->bringForward(centre_);
}

void Workspace::setLeftShown(bool shown) {
    leftWanted_ = shown;
    columns_->setWanted(left_, shown);
    if (shown) columns_->bringForward(left_);
    applyFace();
    layOut();
    placeCharts();
}

void Workspace::setRightShown(bool shown) {
    if (face_ == Face::lesson) {
        openWorkshop();
        shown = true;
    }
    rightWanted_ = shown;
    columns_->setWanted(right_, shown);
    if (shown) columns_->bringForward(right_);
    layOut();
    placeCharts();
}

void Workspace::setSpaceTimeShown(bool shown) {
    if (shown && session_.hasRun() && !session_.topic().network) {
        session_.tell(
            tr("This topic sends no messages, so there is nothing to draw between servers."));
        return;
    }
    if (shown && face_ == Face::lesson) openWorkshop();
    spaceTime_->setVisible(shown);
    sharePictures();
}

void Workspace::showPictures() {
    placeCharts();
    const bool isWorkshop = face_ == Face::workshop;
    const bool hasRun = session_.hasRun();
    if (!areChartsATab())
        charts_->setVisible(isWorkshop && chartsWanted_ && hasRoomForCharts() && hasRun &&
                            !session_.topic().gauges.empty());
    if (!isWorkshop || (hasRun && !session_.topic().network)) spaceTime_->hide();
    sharePictures();
}

// Charts that nobody asked for do not make the picture too small to read.
bool Workspace::hasRoomForCharts() const { return pictures_->width() >= look_.pixels(900); }

// The stage keeps the larger part of the room.
void Workspace::sharePictures() {
    const int wide = pictures_->width();
    const int beside = wide * 9 / 20;
    pictures_->setSizes(
        {wide - beside, isSpaceTimeShown() ? beside : 0, areChartsShown() ? beside : 0});
}

void Workspace::setChartsShown(bool shown) {
    if (shown && session_.hasRun() && session_.topic().gauges.empty()) {
        session_.tell(tr("This topic has no charts, because it has no numbers to follow."));
        return;
    }
    if (shown && face_ == Face::lesson) openWorkshop();
    chartsWanted_ = shown;
    if (areChartsATab()) {
        showTab(shown ? Tab::charts : Tab::code);
        return;
    }
    charts_->setVisible(shown);
    sharePictures();
}

// Beside a narrow picture they are a tab beside code, state and log: the picture keeps its room.
void Workspace::placeCharts() {
    const bool asTab = session_.hasRun() && !session_.topic().gauges.empty() && !hasRoomForCharts();
    if (asTab == areChartsATab()) return;
    const bool shown = areChartsShown();
    if (asTab) {
        tabs_->addTab(charts_, tr("Charts"));
    } else {
        tabs_->removeTab(tabs_->indexOf(charts_));
        pictures_->addWidget(charts_);
        charts_->setVisible(shown);
    }
    sharePictures();
}

bool Workspace::areChartsATab() const { return tabs_->indexOf(charts_) >= 0; }

bool Workspace::areChartsShown() const { return charts_->isVisibleTo(this); }

bool Workspace::isSpaceTimeShown() const { return !spaceTime_->isHidden(); }

void Workspace::showTab(Tab tab) {
    setRightShown(true);
    if (tab == Tab::code && showsImport()) tab = Tab::log;
    const std::array<QWidget*, 4> all{code_, state_, log_, charts_};
    tabs_->setCurrentWidget(all[static_cast<std::size_t>(tab)]);
}

void Workspace::showCode(const QString& link) {
    if (face_ == Face::lesson) {
        lesson_->showAside();
        lessonCode_->showRule(link);
        return;
    }
    showTab(Tab::code);
    code_->showRule(link);
}

void Workspace::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    layOut();
    placeCharts();
}

// The stage gets about half; the columns are as wide as reading wants, within the room there is.
void Workspace::layOut() {
    placeRules();
    const int total = width();
    const bool isLesson = face_ == Face::lesson;
    columns_->setMost(total < look_.pixels(640)                 ? 1
                      : isLesson || total >= look_.pixels(1000) ? 3
                                                                : 2);
    const auto share = [&](int left, int right, int used) {
        if (!dragged_) columns_->splitter()->setSizes({left, std::max(200, total - used), right});
    };
    if (isLesson) {
        // At 1366 pixels, this leaves the diagram figures::lessonDiagramPixels.
        const int column = std::max(
            {total * 34 / 100, look_.pixels(340), std::min(total * 40 / 100, look_.pixels(464))});
        left_->setMinimumWidth(look_.pixels(340));
        return share(column, 0, column);
    }
    // Where words are large and the window is not, the columns take no more than their part.
    const int leastLeft = std::min(look_.pixels(252), total * 27 / 100);
    const int leastRight = std::min(look_.pixels(288), total * 32 / 100);
    left_->setMinimumWidth(look_.pixels(220));
    right_->setMinimumWidth(look_.pixels(260));
    // Where they take turns, one of the two stands beside the picture.
    const int either = total * 38 / 100;
    if (columns_->isFolded()) return share(either, either, either);
    const int left = std::clamp(total * 235 / 1000, leastLeft, look_.pixels(380));
    const int right = std::clamp(total * 307 / 1000, leastRight, look_.pixels(640));
    share(left, right, (leftWanted_ ? left : 0) + (rightWanted_ ? right : 0));
}

std::vector<QWidget*> Workspace::areas() {
    std::vector<QWidget*> areas;
    if (leftWanted_) areas.push_back(left_);
    for (QWidget* area : std::initializer_list<QWidget*>{ofWorkshop_.front(), pictures_})
        if (area->isVisibleTo(centre_)) areas.push_back(area);
    areas.push_back(foot_);
    if (rightWanted_ && face_ == Face::workshop) areas.push_back(right_);
    return areas;
}

void Workspace::bringForward(const QWidget* area) {
    for (const QWidget* column : std::initializer_list<const QWidget*>{left_, centre_, right_})
        if (column == area || column->isAncestorOf(area)) columns_->bringForward(column);
}

// In a low window the rules to break are a tab; what has changed is seen among the state.
void Workspace::placeRules() {
    const bool asTab = look_.height() != Look::Height::usual;
    if (asTab == (tabs_->indexOf(flaws_) >= 0)) return;
    for (QWidget* part : belowTabs_)
        part->setVisible(!asTab);
    if (asTab) {
        tabs_->addTab(flaws_, tr("Rules"));
    } else {
        tabs_->removeTab(tabs_->indexOf(flaws_));
        static_cast<QVBoxLayout*>(right_->layout())->addWidget(flaws_, 2);
    }
    showFlaws();
}

}  // namespace lockstep::window
