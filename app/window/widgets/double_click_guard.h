// SPDX-License-Identifier: GPL-3.0-or-later
// Drops the second click of a double click if the first one has changed what is under the pointer.
// Otherwise a double click on Continue would also press the button that takes its place.
#pragma once

#include <QObject>
#include <QPoint>
#include <QPointer>
#include <QString>
#include <QWidget>

class QAbstractButton;

namespace lockstep::window {

// For a button that creates something, or leads to a screen where it may have the same label.
void ignoreDoubleClicks(QAbstractButton& button);

// Filters the events of the whole application.
class DoubleClickGuard final : public QObject {
public:
    DoubleClickGuard();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    // The last press.
    QPointer<QWidget> pressed_;
    QPoint position_;
    QString label_;
    bool wasButton_ = false;
};

}  // namespace lockstep::window
