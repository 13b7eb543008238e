// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/side_panel.h"

#include <QTabBar>

#include "window/panels/code_panel.h"
#include "window/panels/fact_panels.h"
#include "window/panels/log_panel.h"
#include "window/panels/rules_panel.h"
#include "window/panels/settings_panel.h"
#include "window/widgets/choice_box.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

SidePanel::SidePanel(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent), session_(session), look_(look) {
    setRole(this, "panel");
    buildScenarioChooser();
    tabs_ = new QTabWidget(this);
    tabs_->setDocumentMode(true);
    tabs_->setAccessibleName(tr("Side panel"));
    tabs_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    tabs_->tabBar()->setExpanding(false);
    rules_ = new RulesPanel(session_, look_, tabs_);
    code_ = new CodePanel(session_, look_, tabs_);
    state_ = new StatePanel(session_, look_, tabs_);
    log_ = new LogPanel(session_, look_, tabs_);
    chartsPage_ = new QWidget(tabs_);
    settingsPage_ = new QWidget(tabs_);
    tabs_->addTab(rules_, tr("Rules"));
    tabs_->addTab(code_, tr("C++"));
    tabs_->addTab(state_, tr("State"));
    tabs_->addTab(log_, tr("Log"));
    tabs_->addTab(chartsPage_, tr("Charts"));
    tabs_->addTab(settingsPage_, tr("Settings"));
    columnIn(chartsPage_);
    columnIn(settingsPage_);
    settingsBox_ = new QWidget(this);
    setRole(settingsBox_, "footer");
    settings_ = new SettingsPanel(session_, look_, settingsBox_);
    columnIn(settingsBox_, {0, 1, 0, 0})->addWidget(settings_);

    addToBox(columnIn(this), {scenarioBox_, {tabs_, 1}, settingsBox_});

    connect(tabs_, &QTabWidget::currentChanged, this, [this] {
        chosen_ = currentTab();
        Q_EMIT tabChanged();
    });
    connect(rules_, &RulesPanel::codeRequested, this, [this](const QString& link) {
        chooseTab(Tab::code);
        code_->showRule(link);
    });
    connect(&session_, &Session::runChanged, this, &SidePanel::updateTabs);
    connect(&session_, &Session::historyChanged, this, &SidePanel::showScenario);
    connect(&session_, &Session::lessonChanged, this, &SidePanel::showScenario);
    connect(&look_, &Look::changed, this, &SidePanel::applyLook);
    applyLook();
}

void SidePanel::buildScenarioChooser() {
    scenarioBox_ = new QWidget(this);
    setRole(scenarioBox_, "bar");
    scenarioLabel_ = new QLabel(tr("Scenario"), scenarioBox_);
    setRole(scenarioLabel_, "muted");
    scenarios_ = new ChoiceBox(look_, scenarioBox_);
    setRole(scenarios_, "strong");
    scenarios_->setAccessibleName(tr("Scenario"));
    scenarios_->setPlaceholderText(tr("Choose a scenario"));
    description_ = makeLabel({}, "small", scenarioBox_);
    auto* row = rowIn(nullptr, {}, 8);
    addToBox(row, {scenarioLabel_, {scenarios_, 1}});
    addToBox(columnIn(scenarioBox_, {}, 5), {row, description_});
    scenarioBox_->hide();
    connect(scenarios_, &QComboBox::activated, this, &SidePanel::openScenario);
}

void SidePanel::showScenario() {
    if (!session_.hasRun()) return;
    const auto& all = session_.sandbox().content().scenarios;
    if (listedFor_ != &session_.topic()) {
        listedFor_ = &session_.topic();
        scenarios_->clear();
        for (const lesson::Sandbox::Example& one : all)
            scenarios_->addChoice(QString::fromStdString(one.name),
                                  QString::fromStdString(one.description));
    }
    const std::optional<std::size_t> current = session_.sandbox().scenario();
    scenarios_->setCurrentIndex(current ? static_cast<int>(*current) : -1);
    description_->setText(current ? QString::fromStdString(all[*current].description) : QString());
    // The label gives its room to a long name.
    const QFontMetrics metrics(look_.words(13, QFont::DemiBold));
    scenarioLabel_->setVisible(metrics.horizontalAdvance(scenarios_->currentText()) <=
                               look_.pixels(180));
    description_->setVisible(current.has_value() && look_.height() == Look::Height::usual);
    scenarioBox_->setVisible(!all.empty() && !isImported_);
}

void SidePanel::openScenario(int index) {
    session_.run().tell(
        session_.sandbox().openScenario(static_cast<std::size_t>(index), !look_.reducedMotion()));
}

void SidePanel::applyLook() {
    scenarioBox_->layout()->setContentsMargins(look_.pixels(14), look_.air(8), look_.pixels(12),
                                               look_.air(8) + 1);
    const bool isShort = look_.height() != Look::Height::usual;
    // The open Advanced section leaves the tabs this much, and scrolls instead.
    tabs_->setMinimumHeight(look_.pixels(isShort ? 80 : 220));
    QWidget* holder = isShort ? settingsPage_ : settingsBox_;
    if (settings_->parentWidget() != holder) {
        holder->layout()->addWidget(settings_);
        settings_->show();
    }
    updateTabs();
}

bool SidePanel::isAvailable(Tab tab) const {
    switch (tab) {
        case Tab::rules:
            return !isImported_ && session_.hasRun() && !session_.sandbox().content().rules.empty();
        case Tab::code: return !isImported_;
        case Tab::charts: return hasCharts_;
        case Tab::settings: return !isImported_ && settings_->parentWidget() == settingsPage_;
        case Tab::state:
        case Tab::log: break;
    }
    return true;
}

void SidePanel::updateTabs() {
    const Tab before = currentTab();
    {
        const QSignalBlocker quiet(tabs_);
        for (int i = 0; i < tabs_->count(); ++i)
            tabs_->setTabVisible(i, isAvailable(static_cast<Tab>(i)));
        for (const Tab tab : {chosen_, Tab::rules, isImported_ ? Tab::log : Tab::state}) {
            if (!isAvailable(tab)) continue;
            tabs_->setCurrentIndex(static_cast<int>(tab));
            break;
        }
    }
    settingsBox_->setVisible(!isImported_ && settings_->parentWidget() == settingsBox_);
    showScenario();
    if (currentTab() != before) Q_EMIT tabChanged();
}

void SidePanel::chooseTab(Tab tab) {
    chosen_ = tab;
    updateTabs();
}

void SidePanel::showSettings() {
    if (isAvailable(Tab::settings)) chooseTab(Tab::settings);
}

void SidePanel::setImported(bool imported) {
    isImported_ = imported;
    updateTabs();
}

void SidePanel::setCharts(QWidget* charts) {
    hasCharts_ = charts != nullptr;
    if (charts) {
        if (charts->parentWidget() != chartsPage_) chartsPage_->layout()->addWidget(charts);
        charts->show();
    }
    updateTabs();
}

}  // namespace lockstep::window
