// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/settings_menu.h"

#include <algorithm>

#include "session/sandbox/compact_settings.h"
#include "window/widgets/menu_button.h"
#include "window/widgets/plain_text.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

QString settingTitle(const std::string& label, const QString& value) {
    return withoutKey(QString::fromStdString(label) + u": "_s + value);
}

void addServerCounts(QMenu& menu, Session& session) {
    constexpr int mostEntries = 12;
    const int current = session.sandbox().serverCount();
    QMenu* counts = menu.addMenu(
        settingTitle(session.sandbox().content().serversLabel, QString::number(current)));
    const int first = std::max<int>(session.topic().fewestServers, current - mostEntries / 2);
    const int last = std::min<int>(session.topic().mostServers, first + mostEntries - 1);
    for (int count = first; count <= last; ++count) {
        addAlternative(*counts, QString::number(count), count == current, [&session, count] {
            if (count != session.sandbox().serverCount())
                session.run().tell(session.sandbox().changeServerCount(count));
        });
    }
}

void addSettingValues(QMenu& menu, const session::SettingRow& row, Session& session) {
    const auto presets = session::settingPresets(session.timeline(), row.setting);
    // A setting that takes free text has no values to offer. Inspect has a field for it.
    if (std::ranges::any_of(presets, [](const auto& one) { return one.label.empty(); })) return;
    QMenu* values = menu.addMenu(withoutKey(QString::fromStdString(row.text.label)));
    values->menuAction()->setToolTip(QString::fromStdString(row.text.tooltip));
    for (const session::SettingPreset& preset : presets) {
        const QString label = QString::fromStdString(preset.label);
        const bool isCurrent = preset.value == row.setting.current(session.timeline());
        if (isCurrent) values->setTitle(settingTitle(row.text.label, label));
        addAlternative(*values, withoutKey(label), isCurrent,
                       [&session, setting = row.setting, value = preset.value] {
                           session.run().tell(session.sandbox().changeSetting(setting, value));
                       });
    }
}

}  // namespace

void addMainSettings(QMenu& menu, Session& session) {
    const session::SettingList list =
        session::listSettings(session.sandbox().content(), session.timeline());
    const session::CompactSettings compact = session::compactSettings(list, session.timeline());
    if (compact.hasServerCount) addServerCounts(menu, session);
    for (const std::size_t row : compact.rows)
        addSettingValues(menu, list.rows[row], session);
}

}  // namespace lockstep::window
