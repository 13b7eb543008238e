// SPDX-License-Identifier: GPL-3.0-or-later
// Two faces. A lesson has its text beside one large picture, and two buttons to step. The workshop
// has three columns: what one does on the left, the stage in the middle, what lies behind it on the
// right; the outer two can be put away.
#pragma once

#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>
#include <QWidget>
#include <memory>
#include <vector>

#include "figures/catalog.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class ActionBar;
class ActionLine;
class ActionMenus;
class ChangedPanel;
class ChartsPanel;
class CodePanel;
class Columns;
class DialsPanel;
class FailureBar;
class FlawsPanel;
class LessonBar;
class LessonPanel;
class LogPanel;
class NarrationBar;
class SpaceTimeView;
class StageView;
class StatePanel;
class StatusLine;
class TaskBar;
class TimelineStrip;
class TransportBar;

class Workspace final : public QWidget {
    Q_OBJECT

public:
    enum class Tab { code, state, log, charts };  // charts: where they are one

    Workspace(Session& session, const Look& look, const figures::FigureCatalog& figures,
              ActionMenus& menus, QWidget* parent = nullptr);

    // The lesson's face as long as its page and its run are on screen. All that it leaves out opens
    // the workshop, and from there one comes back to the same place.
    enum class Face { workshop, lesson };
    Face face() const { return face_; }
    void openWorkshop();
    void closeWorkshop();
    void toggleWorkshop();

    // Puts the lesson's panel into the left column, beside the dials.
    void setLessonPanel(LessonPanel* panel);
    // Puts something between the picture and what is said of it.
    void addBelowPicture(QWidget* widget);
    void showLesson();
    void showDials();
    bool showsDials() const;
    // The dials, or the lesson in their place, or neither.
    void toggleDials();

    // An imported run opens with the diagram alone. The user's layout returns with the next run.
    bool showsImport() const { return layoutBeforeImport_.has_value(); }
    struct Layout {
        bool left = true;
        bool right = true;
        bool charts = true;
        int tab = 0;
    };
    Layout userLayout() const;

    void setLeftShown(bool shown);
    void setRightShown(bool shown);
    bool isLeftShown() const { return leftWanted_; }
    bool isRightShown() const { return rightWanted_; }
    // Away with it if it is to be seen; else it comes, where columns take turns in another's place.
    void toggleLeft();
    void toggleRight();
    // Where columns take turns: the picture, with the code beside it if there is room.
    void showPicture();
    void showTab(Tab tab);
    Columns& columns() { return *columns_; }
    // What one key goes through, from left to right; those whose column is put away as well.
    std::vector<QWidget*> areas();
    void bringForward(const QWidget* area);
    // A rule by its link, "raft/election#grant-vote"; in a lesson below its text.
    void showCode(const QString& link);
    QTabWidget* tabs() { return tabs_; }

    // The space-time diagram beside the stage; only for topics with messages.
    void setSpaceTimeShown(bool shown);
    bool isSpaceTimeShown() const;

    // The charts beside the stage, or where that is narrow, beside the code; only for topics that
    // have some.
    void setChartsShown(bool shown);
    bool areChartsShown() const;

    StageView& stage() { return *stage_; }
    ChartsPanel& charts() { return *charts_; }
    SpaceTimeView& spaceTime() { return *spaceTime_; }
    CodePanel& code() { return *code_; }
    StatePanel& state() { return *state_; }
    LogPanel& log() { return *log_; }
    ChangedPanel& changedFacts() { return *changed_; }
    FlawsPanel& flaws() { return *flaws_; }
    DialsPanel& dials() { return *dials_; }
    NarrationBar& narration() { return *narration_; }
    TimelineStrip& strip() { return *strip_; }
    TransportBar& transport() { return *transport_; }
    FailureBar& failure() { return *failure_; }
    StatusLine& status() { return *status_; }
    ActionBar& actionBar() { return *actionBar_; }
    ActionLine& actionLine() { return *actionLine_; }
    LessonBar& lessonBar() { return *lessonBar_; }
    TaskBar& taskBar() { return *taskBar_; }
    // The code that a lesson's link opened.
    CodePanel& lessonCode() { return *lessonCode_; }

Q_SIGNALS:
    void faceChanged(lockstep::window::Workspace::Face face);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget* buildLeft();
    QWidget* buildCentre(const figures::FigureCatalog& figures, ActionMenus& menus);
    QWidget* buildRight();
    QWidget* buildFoot(const figures::FigureCatalog& figures, QWidget* centre);
    QWidget* buildLessonCode();
    void noticeLesson();
    void applyFace();
    void applyImportLayout();
    void showPictures();
    void layOut();
    void sharePictures();
    bool hasRoomForCharts() const;
    void placeCharts();
    void placeRules();
    void showFlaws();
    bool areChartsATab() const;

    Session& session_;
    const Look& look_;
    const figures::FigureCatalog& figures_;
    Columns* columns_;
    QStackedWidget* left_ = nullptr;
    QWidget* centre_ = nullptr;
    QWidget* foot_ = nullptr;  // what is said of the picture, and what steps it
    QWidget* right_ = nullptr;
    QTabWidget* tabs_ = nullptr;
    StageView* stage_ = nullptr;
    QSplitter* pictures_ = nullptr;
    SpaceTimeView* spaceTime_ = nullptr;
    ChartsPanel* charts_ = nullptr;
    bool chartsWanted_ = true;
    CodePanel* code_ = nullptr;
    StatePanel* state_ = nullptr;
    LogPanel* log_ = nullptr;
    ChangedPanel* changed_ = nullptr;
    FlawsPanel* flaws_ = nullptr;
    std::vector<QWidget*> belowTabs_;
    DialsPanel* dials_ = nullptr;
    NarrationBar* narration_ = nullptr;
    TimelineStrip* strip_ = nullptr;
    TransportBar* transport_ = nullptr;
    StatusLine* status_ = nullptr;
    FailureBar* failure_ = nullptr;
    ActionBar* actionBar_ = nullptr;
    ActionLine* actionLine_ = nullptr;
    LessonBar* lessonBar_ = nullptr;
    TaskBar* taskBar_ = nullptr;
    LessonPanel* lesson_ = nullptr;
    QWidget* lessonCodeBox_ = nullptr;
    CodePanel* lessonCode_ = nullptr;
    std::vector<QWidget*> ofWorkshop_;  // of the centre
    Face face_ = Face::workshop;
    bool workshopOpen_ = false;
    std::weak_ptr<const Timeline> lessonRun_;
    // Where the run stood when the workshop was opened.
    struct Place {
        std::weak_ptr<const Timeline> run;
        int branch = 0;
        Step step = 0;
    };
    Place openedAt_;
    bool leftWanted_ = true;
    bool rightWanted_ = true;
    std::optional<Layout> layoutBeforeImport_;
    bool dragged_ = false;  // the columns have the widths that the user gave them
};

}  // namespace lockstep::window
