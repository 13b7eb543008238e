// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/command_button.h"

#include "session/commands/commands.h"
#include "window/session.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

QString commandButtonLabel(const char* id) {
    return QString::fromUtf8(session::findCommand(id)->buttonLabel());
}

QString commandTooltip(const char* id) {
    return QString::fromStdString(session::findCommand(id)->tooltip());
}

QPushButton* makeCommandButton(const char* id, const char* role, QWidget* parent) {
    return makeButton(commandButtonLabel(id), role, parent, commandTooltip(id));
}

void performOnClick(QPushButton& button, const char* id, Session& session) {
    QObject::connect(&button, &QPushButton::clicked, &session,
                     [id, &session] { perform(*session::findCommand(id), session.simulation()); });
}

QFrame* makeSegments(std::initializer_list<QPushButton*> buttons, QWidget* parent) {
    auto* frame = new QFrame(parent);
    setRole(frame, "segments");
    frame->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    auto* row = rowIn(frame, {2, 2, 2, 2});
    for (QPushButton* button : buttons) {
        setRole(button, "segment");
        button->setCheckable(true);
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
    }
    return frame;
}

}  // namespace lockstep::window
