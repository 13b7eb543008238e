// SPDX-License-Identifier: GPL-3.0-or-later
// For a room: the picture full screen in the projector theme, and beside it the words of the stop.
#pragma once

#include <QLabel>
#include <QSplitter>
#include <QTimer>
#include <QWidget>
#include <memory>

#include "figures/catalog.h"
#include "window/look.h"
#include "window/presenting/stop_player.h"
#include "window/session.h"
#include "window/widgets/sheet.h"

namespace lockstep::window {

class ActionLine;
class FormView;
class ChartsPanel;
class NextAsker;
class NextCard;
class SpaceTimeView;
class StageView;
class PresentationCommands;
class PresentationOverlay;
class PresentationText;

class PresentationWindow final : public QWidget {
    Q_OBJECT

public:
    // `asker` is the one that asks about this session.
    PresentationWindow(Session& session, const Look& windowLook,
                       const figures::FigureCatalog& figures, session::Presentation talk,
                       NextAsker& asker);
    ~PresentationWindow() override;

    void fill(const QScreen& screen);

    StopPlayer& player() { return *player_; }
    PresentationCommands& commands() { return *commands_; }
    StageView& view() { return *view_; }
    PresentationText& words() { return *words_; }
    PresentationOverlay& cover() { return *cover_; }
    NextCard& question() { return *question_; }
    ActionLine& actionLine() { return *actionLine_; }
    FormView& forms() { return *forms_; }
    Sheets& sheets() { return *sheets_; }
    Look& look() { return look_; }
    // A stop's whole slide, for the presenter's preview.
    drawing::Figure figureOf(const lesson::Stop& stop) const;

    void toggleSpaceTime();
    void toggleCharts();
    void toggleFreeze();
    // All words, in parts of their usual size.
    void changeZoom(double by);
    // Closes what lies over the picture, one thing after the other; then the show ends.
    void escape();
    // What the room sees, or would see if it were not black or frozen.
    QPixmap picture();

Q_SIGNALS:
    void ended();

protected:
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void build();
    void applySize();
    void applySetUp();
    void refresh();
    void showInstead(QWidget& part);
    void say(const QString& sentence);

    Session& session_;
    const figures::FigureCatalog& figures_;
    Look look_;
    std::unique_ptr<FormView> forms_;
    std::unique_ptr<Sheets> sheets_;
    StopPlayer* player_;
    PresentationCommands* commands_ = nullptr;
    QWidget* content_;
    QSplitter* pictures_ = nullptr;
    StageView* view_ = nullptr;
    SpaceTimeView* spaceTime_ = nullptr;
    ChartsPanel* charts_ = nullptr;
    PresentationText* words_ = nullptr;
    NextCard* question_ = nullptr;
    ActionLine* actionLine_ = nullptr;
    PresentationOverlay* cover_ = nullptr;
    QLabel* told_ = nullptr;
    QTimer toldTimer_;
    double zoom_ = 1;
};

}  // namespace lockstep::window
