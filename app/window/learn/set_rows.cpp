// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/learn/set_rows.h"

#include <QFrame>

#include "window/widgets/roles.h"

namespace lockstep::window {

QWidget* makeSetRow(const session::SetRow& row, const char* buttonRole, const StudyHandler& handler,
                    QWidget* parent) {
    auto* frame = new QFrame(parent);
    setRole(frame, "callout");
    QVBoxLayout* words = columnIn(nullptr, {}, 0);
    for (QLabel* label : {plainLabel(QString::fromStdString(row.title), "heading", nullptr, frame),
                          plainLabel(QString::fromStdString(row.detail), "muted", nullptr, frame)})
        words->addWidget(label);
    QPushButton* button = makeStudyButton(row.open, buttonRole, handler, frame);
    button->setAccessibleDescription(QString::fromStdString(row.title + ". " + row.detail));
    addToBox(rowIn(frame, {14, 8, 14, 8}, 8), {{words, 1}, button});
    return frame;
}

QWidget* makeSetRows(const std::vector<session::SetRow>& rows, const StudyHandler& handler,
                     QWidget* parent) {
    if (rows.empty()) return nullptr;
    auto* list = new QWidget(parent);
    QVBoxLayout* column = columnIn(list, {}, 6);
    for (const session::SetRow& row : rows)
        column->addWidget(makeSetRow(row, nullptr, handler, list));
    return list;
}

}  // namespace lockstep::window
