// SPDX-License-Identifier: GPL-3.0-or-later
// Puts the Compare mode into the main window, and supplies its timer and threads.
#pragma once

#include <QElapsedTimer>
#include <QStackedWidget>
#include <QTimer>
#include <thread>

#include "window/compare/compare_files.h"
#include "window/compare/compare_page.h"
#include "window/panels/header_bar.h"

namespace lockstep::window {

class FileActions;

class CompareMode final : public QObject {
public:
    struct Parts {
        QStackedWidget& pages;
        Session& session;
        const figures::FigureCatalog& figures;
        Look& look;
        Settings& settings;
        Banner& banner;
        HeaderBar& header;
        FileActions& files;
        std::function<void(QWidget*)> showPage;
        // Returns to the run. With a topic, it opens that topic's sandbox instead.
        std::function<void(const TopicInterface*)> showRun;
    };

    explicit CompareMode(const Parts& parts);
    ~CompareMode() override;

    // Opens the comparison on the lesson's page, or else one of the current run.
    void enter();
    void leave();
    void setPresenting(bool isPresenting);

    session::CompareController& controller() { return controller_; }
    CompareFiles& files() { return files_; }
    // Null unless the mode is on screen.
    ComparePage* page() const { return parts_.pages.currentWidget() == page_ ? page_ : nullptr; }

    std::function<void()> onMakeFigure;

protected:
    // While presenting, a clicker's keys play the comparison or rewind it.
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void show();
    void buildPage();
    void addCommands();
    void addExports(QMenu& menu);
    void showLayout();
    void showStatus();
    void workOnSweep();

    Parts parts_;
    session::CompareController controller_;
    session::CompareControls controls_{controller_};
    HostedPopups popups_;
    CompareFiles files_;
    // These are created on first use, so that the window starts quickly.
    ComparePage* page_ = nullptr;
    ControlGroup* chooser_ = nullptr;
    QLabel* topic_ = nullptr;
    QLabel* invariants_ = nullptr;
    QString autosaveNotice_;  // true only until the comparison changes
    QTimer frames_;
    QElapsedTimer sinceFrame_;
    std::shared_ptr<experiment::Sweep> sweep_;
    std::vector<std::jthread> workers_;
    std::optional<std::pair<theme::Choice, Qt::WindowStates>> beforePresenting_;
};

}  // namespace lockstep::window
