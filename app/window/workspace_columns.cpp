// SPDX-License-Identifier: GPL-3.0-or-later
// What stands beside what in the workspace, and what gives way where there is no room.
#include <algorithm>

#include "window/columns.h"
#include "window/lesson/panel.h"
#include "window/panels/action_bar.h"
#include "window/panels/charts_panel.h"
#include "window/panels/code_panel.h"
#include "window/panels/settings_panel.h"
#include "window/panels/space_time_view.h"
#include "window/panels/timeline_strip.h"
#include "window/stage_view.h"
#include "window/workspace.h"

namespace lockstep::window {

Settings::Layout Workspace::userLayout() const {
    const bool inspect = editing_ ? rightWantedBeforeEditing_ : rightWanted_;
    return layoutBeforeImport_.value_or(
        Settings::Layout{inspect, chartsBeside_, static_cast<int>(right_->chosenTab())});
}

void Workspace::setUserLayout(const Settings::Layout& layout) {
    const bool isTab = layout.tab >= 0 && layout.tab < tabs()->count();
    right_->chooseTab(isTab ? static_cast<Tab>(layout.tab) : Tab::rules);
    chartsBeside_ = layout.chartsBeside;
    (editing_ ? rightWantedBeforeEditing_ : rightWanted_) = layout.inspect;
    showColumns();
    dragged_ = false;
    layOut();
    showPictures();
}

// Settings, actions, flaws and code belong to the simulation, and say nothing about imported data.
void Workspace::applyImportLayout() {
    const figures::TopicFigures* topic =
        session_.hasRun() ? figures_.find(session_.topic().id) : nullptr;
    const bool isImport = topic && topic->isImported && !session_.lesson().isOpen() &&
                          topic->isImported(session_.timeline().moment());
    if (isImport == showsImport()) return;
    const Settings::Layout saved = userLayout();
    layoutBeforeImport_ = isImport ? std::optional(saved) : std::nullopt;
    right_->setImported(isImport);
    setUserLayout(isImport ? Settings::Layout{false, false, static_cast<int>(Tab::log)} : saved);
}

bool Workspace::showsOnlyText() const {
    return face_ == Face::lesson && leftWanted_ && !session_.isSettingUp() &&
           !session_.lesson().hasLeft() && !lesson::showsDiagram(session_.lesson().view().layout);
}

void Workspace::showColumns() {
    columns_->setWanted(centre_, !showsOnlyText());
    const bool isRun = !session_.isSettingUp();
    columns_->setWanted(left_, isRun && (leftWanted_ || editing_));
    columns_->setWanted(right_, isRun && rightWanted_ && face_ == Face::sandbox);
    if (editor_.inspector)
        columns_->setWanted(editor_.inspector, isRun && editing_ && !rightWanted_);
    if (sidePanelButton_) sidePanelButton_->setChecked(rightWanted_);
    timeline_->setVisible(isRun && face_ == Face::sandbox && (rightWanted_ || editing_));
    Q_EMIT inspectShown(rightWanted_);
}

void Workspace::showSettings() {
    setRightShown(true);
    right_->showSettings();
}

void Workspace::toggleAdvancedSettings() {
    QPushButton* advanced = settings().advancedButton();
    const bool wasOpen = settings().isVisible() && advanced->isChecked();
    showSettings();
    advanced->setChecked(!wasOpen);
}

void Workspace::toggleLeft() { setLeftShown(!columns_->isInSight(left_)); }

void Workspace::toggleRight() { setRightShown(!columns_->isInSight(right_)); }

void Workspace::showPicture() {
    if (rightWanted_) columns_->bringForward(right_);
    columns_->bringForward(centre_);
}

void Workspace::setLeftShown(bool shown) {
    leftWanted_ = shown && session_.lesson().isOpen();
    showColumns();
    if (leftWanted_) columns_->bringForward(left_);
    applyFace();
    layOut();
}

void Workspace::setRightShown(bool shown) {
    if (face_ == Face::lesson) {
        openSandbox();
        shown = true;
    }
    rightWanted_ = shown;
    showColumns();
    if (shown) columns_->bringForward(right_);
    layOut();
}

void Workspace::setSpaceTimeShown(bool shown) {
    if (shown && session_.hasRun() && !session_.topic().network) return;
    if (shown && face_ == Face::lesson) openSandbox();
    spaceTime_->setVisible(shown);
    sharePictures();
}

void Workspace::showPictures() {
    const bool isSandbox = face_ == Face::sandbox && !session_.isSettingUp();
    const bool hasRun = session_.hasRun();
    const bool hasCharts = hasRun && !session_.topic().gauges.empty();
    right_->setCharts(hasCharts && !chartsBeside_ ? charts_ : nullptr);
    if (chartsBeside_) {
        if (pictures_->indexOf(charts_) < 0) pictures_->addWidget(charts_);
        charts_->setVisible(isSandbox && hasCharts);
    } else if (!hasCharts) {
        charts_->hide();
    }
    if (!isSandbox || (hasRun && !session_.topic().network)) spaceTime_->hide();
    sharePictures();
}

// The stage keeps the larger part of the room.
void Workspace::sharePictures() {
    const int wide = pictures_->width();
    const int beside = wide * 9 / 20;
    pictures_->setSizes(
        {wide - beside, isSpaceTimeShown() ? beside : 0, areChartsShown() ? beside : 0});
}

void Workspace::setChartsShown(bool shown) {
    if (shown && session_.hasRun() && session_.topic().gauges.empty()) return;
    if (shown && face_ == Face::lesson) openSandbox();
    if (!chartsBeside_) return showTab(shown ? Tab::charts : Tab::rules);
    if (!shown) setChartsBesideDiagram(false);
}

void Workspace::setChartsBesideDiagram(bool beside) {
    chartsBeside_ = beside;
    showPictures();
}

bool Workspace::areChartsShown() const { return charts_->isVisibleTo(this); }

bool Workspace::isSpaceTimeShown() const { return !spaceTime_->isHidden(); }

void Workspace::showTab(Tab tab) {
    setRightShown(true);
    right_->chooseTab(tab);
}

void Workspace::showCode(const QString& link) {
    if (face_ == Face::lesson) {
        lesson_->showAside();
        lessonCode_->showRule(link);
        return;
    }
    showTab(Tab::code);
    code().showRule(link);
}

void Workspace::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    layOut();
}

void Workspace::layOut() {
    placeFoot();
    const int total = width();
    const bool isLesson = face_ == Face::lesson;
    columns_->setMost(total < look_.pixels(640)                 ? 1
                      : isLesson || total >= look_.pixels(1000) ? 3
                                                                : 2);
    // At this width, a 4:3 image still fits between the heading and the footer.
    const int textWidth = std::max(look_.pixels(720), (height() - look_.pixels(130)) * 4 / 3);
    const int margin = showsOnlyText() ? std::max(0, (total - textWidth) / 2) : 0;
    left_->layout()->setContentsMargins(margin, 0, margin, 0);
    if (editing_) {
        const int stops = look_.pixels(208);
        const int right = std::clamp(total * 27 / 100, look_.pixels(308), look_.pixels(460));
        left_->setMinimumWidth(look_.pixels(170));
        const int centre = std::max(200, total - stops - right - 2);
        if (!dragged_) columns_->splitter()->setSizes({stops, centre, right, right});
        return;
    }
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
    // The side panel is just wide enough for the pseudocode, and widens for 80 columns of C++.
    const int narrowest = look_.pixels(308);
    const bool widens = right_->currentTab() == Tab::code && !leftWanted_;
    const int right = widens ? std::clamp(total * 43 / 100, narrowest, look_.pixels(600))
                             : std::clamp(total * 22 / 100, narrowest, look_.pixels(420));
    const int left = std::clamp(total * 24 / 100, look_.pixels(280), look_.pixels(400));
    left_->setMinimumWidth(look_.pixels(220));
    right_->setMinimumWidth(look_.pixels(280));
    // Where they take turns, only one of the two is beside the diagram.
    if (columns_->isFolded()) return share(right, right, right + 1);
    share(left, right, (leftWanted_ ? left + 1 : 0) + (rightWanted_ ? right + 1 : 0));
}

std::vector<QWidget*> Workspace::areas() {
    if (session_.isSettingUp()) return {setUpToolbar_, pictures_, setUpFooter_};
    std::vector<QWidget*> areas;
    if (editing_) areas.push_back(editor_.toolbar);
    if (leftWanted_ || editing_) areas.push_back(left_);
    if (showsOnlyText()) return areas;
    for (QWidget* area : std::initializer_list<QWidget*>{sandboxParts_.front(), stage_->stage(),
                                                         spaceTime_, messages_})
        if (area->isVisibleTo(centre_)) areas.push_back(area);
    if (chartsBeside_) areas.push_back(charts_);
    if (!timeline_->isHidden()) areas.push_back(timeline_);
    areas.push_back(foot_);
    if (rightWanted_ && face_ == Face::sandbox) areas.push_back(right_);
    if (editing_ && !rightWanted_) areas.push_back(editor_.inspector);
    return areas;
}

void Workspace::bringForward(const QWidget* area) {
    for (const QWidget* column : std::initializer_list<const QWidget*>{left_, centre_, right_})
        if (column == area || column->isAncestorOf(area)) columns_->bringForward(column);
    if (area == editor_.inspector) columns_->bringForward(area);
}

}  // namespace lockstep::window
