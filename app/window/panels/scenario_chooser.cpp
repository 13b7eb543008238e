// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/scenario_chooser.h"

#include "lesson/topic_groups.h"
#include "window/widgets/command_button.h"
#include "window/widgets/plain_text.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

ScenarioChooser::ScenarioChooser(Session& session, const Look& look, QWidget* parent)
    : MenuButton(tr("Topic and scenario"), look, parent), session_(session), look_(look) {
    fillWhenShown(*menu(), [this](QMenu& entries) { fill(entries); });
}

void ScenarioChooser::refresh(const QString& place, bool isCompact) {
    const QString topic = QString::fromStdString(session_.topic().title);
    QString name = place;
    setToolTip(tr("Choose a scenario or another topic"));
    if (const auto index = session_.sandbox().scenario(); index && session_.runName().isEmpty()) {
        const lesson::Sandbox::Example& scenario = session_.sandbox().content().scenarios[*index];
        name = QString::fromStdString(scenario.name);
        setToolTip(QString::fromStdString(scenario.description));
    }
    setText(withoutKey(isCompact ? topic : topic + u"  ›  "_s + name));
    setAccessibleName(tr("Topic and scenario: %1, %2").arg(topic, name));
}

void ScenarioChooser::addScenarios(QMenu& menu) {
    const auto& scenarios = session_.sandbox().content().scenarios;
    const auto current = session_.sandbox().scenario();
    for (std::size_t i = 0; i < scenarios.size(); ++i) {
        addAlternative(menu, withoutKey(QString::fromStdString(scenarios[i].name)), current == i,
                       [this, i] { open(i); })
            ->setToolTip(QString::fromStdString(scenarios[i].description));
    }
}

void ScenarioChooser::fill(QMenu& menu) {
    addScenarios(menu);
    menu.addSeparator();
    menu.addAction(commandButtonLabel("restart"), this, &ScenarioChooser::restart);
    addTopics(menu);
}

// The main topics are listed directly, and the other groups in a submenu.
void ScenarioChooser::addTopics(QMenu& menu) {
    auto* others = new QMenu(tr("Other topics"), &menu);
    for (const auto& group : lesson::groupTopics(session_.catalog(), lesson::embeddedCourses())) {
        QMenu& list = group.isMain ? menu : *others;
        list.addSeparator();
        for (const TopicInterface* topic : group.topics) {
            const TopicInfo& info = topic->info();
            if (isVisible() && &info == &session_.topic()) continue;
            list.addAction(withoutKey(QString::fromStdString(info.title)), this,
                           [this, &info] { Q_EMIT topicChosen(QString::fromStdString(info.id)); });
        }
    }
    menu.addMenu(others);
}

void ScenarioChooser::restart() {
    const auto current = session_.sandbox().scenario();
    current ? open(*current) : session_.run().goToStart();
}

void ScenarioChooser::open(std::size_t scenario) {
    if (session_.isSettingUp()) session_.setUp().cancel();
    session_.run().tell(session_.sandbox().openScenario(scenario, !look_.reducedMotion()));
}

}  // namespace lockstep::window
