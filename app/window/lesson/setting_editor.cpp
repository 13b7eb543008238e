// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/setting_editor.h"

#include "session/goal_controls.h"
#include "window/widgets/toggle_switch.h"

namespace lockstep::window {

DialEditor* makeSettingEditor(const Look& look, const DialInfo& dial, const lesson::Sandbox& labels,
                              QWidget* parent) {
    auto* editor = new DialEditor(look, dial, parent);
    const QString label = QString::fromStdString(session::settingLabel(labels, dial.name));
    if (const auto* control = labels.find(dial.name))
        editor->setToolTip(QString::fromStdString(control->tooltip));
    for (QWidget* part : editor->findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        part->setAccessibleName(label);
    if (auto* name = editor->findChild<QLabel*>()) name->setText(label);
    if (auto* toggle = editor->findChild<ToggleSwitch*>()) toggle->setText(label);
    auto* list = editor->findChild<QComboBox*>();
    if (!list) return editor;
    list->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    for (std::size_t at = 0; at < dial.choices.size(); ++at) {
        const std::string option = session::optionLabel(labels, dial.name, dial.choices[at]);
        list->setItemText(static_cast<int>(at), QString::fromStdString(option));
    }
    return editor;
}

}  // namespace lockstep::window
