// SPDX-License-Identifier: GPL-3.0-or-later
// An answer put to the test: its run beside the world as it is, in the lesson's place. Both are
// runs of their own, so that the lesson's is not touched.
#pragma once

#include <QElapsedTimer>
#include <QGridLayout>
#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QTimer>
#include <QWidget>
#include <array>
#include <memory>
#include <vector>

#include "figures/catalog.h"
#include "lesson/side_by_side.h"
#include "lesson/trial.h"
#include "session/session.h"
#include "window/lesson/page.h"

namespace lockstep::window {

class StageView;

// Plays both from picture to picture, says below what differs and rings it in the pictures.
class TrialView final : public QWidget {
    Q_OBJECT

public:
    struct World {
        lesson::Trial trial;  // its run plays
        QString answer;       // that it belongs to
        QString remark;       // what the lesson says to it
    };

    // Covers `place` until it is gone.
    TrialView(const Catalog& catalog, const figures::FigureCatalog& figures, const Look& look,
              const QString& question, World asItIs, World ifSo, QWidget* place);
    ~TrialView() override;

    // 0: as it is; 1: the answer's.
    session::Session& session(int side) { return *sides_[at(side)].session; }
    StageView& stage(int side) { return *sides_[at(side)].stage; }
    QString difference() const { return difference_->text(); }
    QPushButton* againButton() { return again_; }
    QPushButton* goOnButton() { return goOn_; }

    void begin();
    void skipToEnd();
    bool step();
    bool back();
    void togglePlay();
    bool isPlaying() const { return frames_.isActive(); }
    bool isAtEnd() const { return picture_ + 1 == pictures_.size(); }

Q_SIGNALS:
    // The learner has seen enough.
    void finished();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    bool focusNextPrevChild(bool next) override;
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    struct Side {
        std::shared_ptr<Timeline> run;
        std::unique_ptr<session::Session> session;
        StageView* stage = nullptr;
        QLabel* what = nullptr;  // happened last, and why
        QLabel* why = nullptr;
    };

    static std::size_t at(int side) { return static_cast<std::size_t>(side); }
    Step stepOf(int side, std::size_t picture) const;
    void buildSide(int side, const QString& title, const QString& answer, const QString& settings,
                   const figures::FigureCatalog& figures);
    QWidget* buildFoot(const QString& remark);
    void addKeys();
    void play();
    void pause();
    void tick();
    void arrive();
    void glide(double part);
    void showPicture(std::size_t picture);
    void refresh();
    void refreshPlayButton();
    QString whereFactsAgree() const;
    void tell(const QString& difference);

    const Look& look_;
    std::array<Side, 2> sides_;
    std::vector<std::string> expected_;  // facts that the lesson wants to be seen
    std::vector<lesson::StepPair> pictures_;
    std::size_t picture_ = 0;
    QGridLayout* worlds_ = nullptr;
    QLabel* difference_ = nullptr;
    QLabel* count_ = nullptr;
    QPushButton* again_ = nullptr;
    QPushButton* play_ = nullptr;
    QPushButton* goOn_ = nullptr;
    QTimer frames_;
    QElapsedTimer sincePicture_;
};

// Opens what a lesson's page asks to be tried, and closes it when the lesson goes on.
class Trials final : public QObject {
    Q_OBJECT

public:
    Trials(session::Session& session, const figures::FigureCatalog& figures, const Look& look,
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
    session::Session& session_;
    const figures::FigureCatalog& figures_;
    const Look& look_;
    QWidget* place_;
    QPointer<TrialView> view_;
};

}  // namespace lockstep::window
