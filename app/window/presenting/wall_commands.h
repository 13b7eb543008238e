// SPDX-License-Identifier: GPL-3.0-or-later
// What can be done while presenting, and by which keys. They work on the presentation and in the
// presenter's window alike.
#pragma once

#include "figures/catalog.h"
#include "window/commands.h"
#include "window/session.h"

namespace lockstep::window {

class NextAsker;
class PresentationWindow;

class PresentationCommands final : public Commands {
    Q_OBJECT

public:
    PresentationCommands(PresentationWindow& audience, Session& session, NextAsker& asker,
                         const figures::FigureCatalog& figures);
    ~PresentationCommands() override;

    // This window takes the same keys.
    void shareWith(QWidget* window);

Q_SIGNALS:
    void notesAsked();  // the presenter's window, shown or hidden
    void exportAsked();

protected:
    // A light that is held ends when its key is let go.
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void addShowCommands();
    void addCoverCommands();
    void addActCommands();
    void addViewCommands();
    void addNumbers();
    // Once: a key that is held down does not go on.
    QAction* addOnce(const QString& id, const QString& words, const QStringList& keys,
                     std::function<void()> work);
    void press(int digit);
    void toggleKeys();

    PresentationWindow& audience_;
    Session& session_;
    NextAsker& asker_;
    const figures::FigureCatalog& figures_;
};

}  // namespace lockstep::window
