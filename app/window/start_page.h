// SPDX-License-Identifier: GPL-3.0-or-later
// The start page: five large buttons, recent work, and a live simulation.
#pragma once

#include <QAbstractButton>
#include <QLabel>
#include <QPushButton>
#include <QTimer>
#include <QVBoxLayout>
#include <QWidget>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "figures/catalog.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class StageView;

// One of the doors on the start page: a large button with a sign, a word and a sentence.
class Door final : public QAbstractButton {
    Q_OBJECT

public:
    enum class Sign { book, hand, screen, picture, pencil };

    Door(const Look& look, Sign sign, const QString& word, const QString& sentence,
         QWidget* parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QRect wordsIn(int width) const;
    void paintSign(QPainter& painter, QRectF area) const;

    const Look& look_;
    Sign sign_;
    QString sentence_;
};

class StartPage final : public QWidget {
    Q_OBJECT

public:
    // A topic lives on the page; the session that is shown later is another.
    StartPage(const Catalog& catalog, const figures::FigureCatalog& figures, const Look& look,
              QWidget* parent = nullptr);
    ~StartPage() override;

    Door* learnDoor() { return learn_; }
    Door* playDoor() { return play_; }
    Door* presentDoor() { return present_; }
    Door* figuresDoor() { return figures_; }
    Door* teachDoor() { return teach_; }
    // What can be gone on with: the run that is open, and files.
    void setContinue(const QString& words);
    void setRecentFiles(const QStringList& paths);
    // Runs that were left, the latest first, as RunKeeper names them.
    struct LastRun {
        QString kept;
        QString words;  // "Raft, 5 servers, step 41"
        QString when;
    };
    void setLastRuns(const std::vector<LastRun>& runs);
    const Session& demo() const { return *demo_; }
    // Lets the small cluster live, or stands it still.
    QPushButton* stopButton() { return stop_; }

Q_SIGNALS:
    void learnAsked();
    void playAsked();
    void presentAsked();
    void figuresAsked();
    void teachAsked();
    void continueAsked();
    void openAsked();
    void fileAsked(const QString& path);
    void runAsked(const QString& kept);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void buildDoors(QVBoxLayout* column);
    QString shortened(const QString& words) const;
    void applyLook();
    void layOut();
    void styleTitle();
    void buildDemo(QWidget* side);
    void beginDemo();
    void keepDemoGoing();
    void setLiving(bool living);

    const Look& look_;
    std::unique_ptr<Session> demo_;
    StageView* demoView_ = nullptr;
    QLabel* narration_ = nullptr;
    QPushButton* stop_ = nullptr;
    std::optional<bool> living_;  // as was chosen; else it lives unless motion is reduced
    QWidget* left_ = nullptr;
    QWidget* side_ = nullptr;
    Door* learn_ = nullptr;
    Door* play_ = nullptr;
    Door* present_ = nullptr;
    Door* figures_ = nullptr;
    Door* teach_ = nullptr;
    QPushButton* continue_ = nullptr;
    QWidget* lastRuns_ = nullptr;
    QWidget* recent_ = nullptr;
    QTimer demoTimer_;
    // The topics that live by themselves, and the seed to begin each with.
    std::vector<std::pair<const TopicInterface*, std::uint64_t>> demoTopics_;
    std::size_t shown_ = 0;  // runs so far
    QLabel* title_ = nullptr;
    QLabel* lead_ = nullptr;
};

}  // namespace lockstep::window
