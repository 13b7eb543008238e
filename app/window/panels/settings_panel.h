// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox's settings: at most three, or all of them under "More settings". SandboxController
// decides when a change applies.
#pragma once

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QSpinBox>
#include <QVBoxLayout>
#include <vector>

#include "session/sandbox/sandbox_settings.h"
#include "window/panels/session_panel.h"

namespace lockstep::window {

class DialEditor;
class PresetRow;

class SettingsPanel final : public SessionPanel {
    Q_OBJECT

public:
    SettingsPanel(Session& session, const Look& look, QWidget* parent = nullptr);

    QSpinBox* servers() { return servers_; }
    QLineEdit* seed() { return seed_; }
    // The editor of a setting, such as "latency" or "users.arrivals"; null if there is none.
    DialEditor* editor(const QString& name);
    QPushButton* advancedButton() { return advanced_; }

    // Tall enough for all visible rows. With less room, the panel scrolls.
    QSize sizeHint() const override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void buildServersRow();
    void buildSeedRow();
    void applyLook();
    void rebuild();
    PresetRow* makePresets(const session::SettingRow& row, DialEditor* fullEditor);
    void refresh() override;
    void changeServers();
    void changeSeed();
    void setSeed(const QString& seed);
    void showError(const QString& error);

    QWidget* content_;
    QScrollArea* area_;
    QVBoxLayout* mainRows_;
    QVBoxLayout* advancedRows_;
    QPushButton* advanced_;
    QLabel* error_;
    QWidget* serversRow_ = nullptr;
    QSpinBox* servers_ = nullptr;
    QWidget* seedRow_ = nullptr;
    QLineEdit* seed_ = nullptr;
    QPushButton* newSeed_ = nullptr;
    session::SettingList list_;
    std::vector<DialEditor*> editors_;  // one for each row of list_
    std::vector<PresetRow*> presets_;   // the same, but null for a row without presets
    const TopicInfo* builtFor_ = nullptr;
    const lesson::Sandbox* builtFrom_ = nullptr;
    bool isNewRun_ = true;
};

}  // namespace lockstep::window
