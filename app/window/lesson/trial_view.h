// SPDX-License-Identifier: GPL-3.0-or-later
// An answer put to the test: its run beside the world as it is, in the lesson's place. Both are
// runs of their own, so that the lesson's is not touched.
#pragma once

#include <QPointer>
#include <vector>

#include "lesson/side_by_side.h"
#include "lesson/trial.h"
#include "window/lesson/page.h"
#include "window/side_by_side.h"

namespace lockstep::window {

// Plays both from picture to picture, says below what differs and rings it in the pictures.
class TrialView final : public SideBySide {
    Q_OBJECT

public:
    struct World {
        lesson::Trial trial;  // its run plays
        QString answer;       // that it belongs to
        QString remark;       // what the lesson says to it
    };

    // Covers `place`, with the actual outcome on the left and the answer's on the right.
    TrialView(const Catalog& catalog, const figures::FigureCatalog& figures, const Look& look,
              const QString& question, const World& asItIs, const World& ifSo, QWidget* place);

    // Shows only these panels of the diagram, or all if there are none.
    void setPanels(const std::vector<lesson::Reference>& panels);
    QPushButton* goOnButton() { return goOn_; }
    // Plays from the beginning.
    void restart() override;
    void skipToEnd();
    bool isAtEnd() const override { return picture_ + 1 == pictures_.size(); }

Q_SIGNALS:
    // The learner has seen enough.
    void finished();

protected:
    void stepForward() override { showPicture(picture_ + 1); }
    bool stepBack() override;
    int millisecondsPerStep() const override;
    void animate(double fraction) override;
    void playbackEnded() override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    bool focusNextPrevChild(bool next) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    Step stepOf(std::size_t side, std::size_t picture) const;
    void buildHeader(std::size_t side, const QString& title, const World& world);
    void showPicture(std::size_t picture);
    void refresh();
    QString whereFactsAgree() const;

    std::vector<std::string> expected_;  // facts that the lesson wants to be seen
    std::vector<lesson::StepPair> pictures_;
    std::size_t picture_ = 0;
    QLabel* count_ = nullptr;
    QPushButton* goOn_ = nullptr;
};

// Opens what a lesson's page asks to be tried, and closes it when the lesson goes on.
class Trials final : public QObject {
    Q_OBJECT

public:
    Trials(Session& session, const figures::FigureCatalog& figures, const Look& look,
           LessonPage& page, QWidget* place);

    // Null if nothing is tried.
    TrialView* view() const { return view_; }
    void open(const LessonPage::Attempt& attempt);
    void close();

Q_SIGNALS:
    // The lesson is covered, or free again.
    void changed();
    // The learner goes on with the lesson.
    void finished();

private:
    Session& session_;
    const figures::FigureCatalog& figures_;
    const Look& look_;
    QWidget* place_;
    QPointer<TrialView> view_;
};

}  // namespace lockstep::window
