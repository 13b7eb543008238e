// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/comparison.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLineEdit>
#include <QScreen>
#include <algorithm>

#include "base/text.h"
#include "nodes/program.h"
#include "session/playback/narration.h"
#include "session/sandbox/sandbox_settings.h"
#include "theme/style_sheet.h"
#include "window/call_later.h"
#include "window/runs/recorded_copy.h"
#include "window/runs/run_files.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"
#include "window/widgets/sheet.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

struct Variation {
    QString title;  // "Broken: A server forgets its vote"
    Scenario scenario;
};

// All that one switch or one choice makes of the scenario.
std::vector<Variation> variationsOf(const Session& session) {
    std::vector<Variation> all;
    // A comparison never starts the user's program, so a variation would have no steps.
    if (nodes::usesOwnProgram(session.timeline())) return all;
    const Scenario& now = session.timeline().setup().scenario;
    const TopicInfo& topic = session.topic();
    for (const FlawSpec& flaw : topic.flaws) {
        if (session::hidesFlaws(session.lesson().view())) break;
        const bool on = std::find(now.flaws.begin(), now.flaws.end(), flaw.name) != now.flaws.end();
        const QString title = QString::fromUtf8(flaw.title);
        all.push_back({on ? Comparison::tr("Without flaw: %1").arg(title)
                          : Comparison::tr("With flaw: %1").arg(title),
                       script::withFlaw(now, flaw.name)});
    }
    for (std::size_t i = 0; i < topic.dials.size(); ++i) {
        const DialInfo& dial = topic.dials[i];
        if (dial.kind != DialKind::choice) continue;
        const auto value = static_cast<std::size_t>(session.timeline().start().dial(i).low);
        const session::SettingText text = session::describeSetting(topic, dial);
        for (std::size_t choice = 0; choice < dial.choices.size(); ++choice) {
            if (choice == value) continue;
            all.push_back({QString::fromStdString(text.label + ": " + text.choices[choice].label),
                           script::withDial(now, dial.name, dial.choices[choice])});
        }
    }
    return all;
}

constexpr int titleHeight = 40;

// What cannot be done in one world only.
QString bothRefusals(const QString& left, const QString& right) {
    if (left.isEmpty() && right.isEmpty()) return {};
    if (left == right) return left;
    if (left.isEmpty())
        return CompareWindow::tr("Applied to the left run only. The right run rejected it: %1")
            .arg(right);
    if (right.isEmpty())
        return CompareWindow::tr("Applied to the right run only. The left run rejected it: %1")
            .arg(left);
    return left + u"; "_s + right;
}

}  // namespace

void Comparison::choose() {
    const QString title = tr("Compare runs");
    if (sheets_.close(title)) return;
    session_.playback().pause();
    sheets_.open(title, u"c"_s, makeChoice(), 560)->focusFirst();
}

QWidget* Comparison::makeChoice() {
    auto* page = new QWidget;
    auto* list = new QWidget(page);
    auto* rows = columnIn(list, {0, 0, look_.pixels(8), 0}, look_.pixels(6));
    auto* lead = makeLabel(tr("Choose one thing to change. Lockstep replays this run with that "
                              "change and repeats your actions at the same times."),
                           "muted", page);
    const bool usesProgram = nodes::usesOwnProgram(session_.timeline());
    if (usesProgram) {
        lead->setText(
            tr("Choose a saved run to compare with this one, such as the same schedule "
               "before you changed your program."));
    }
    const auto add = [&](const QString& title, auto work) {
        auto* button = new QPushButton(withoutKey(title), list);
        button->setStyleSheet(u"QPushButton { text-align: left; }"_s);
        connect(button, &QPushButton::clicked, this, work);
        return button;
    };
    for (const Variation& variation : variationsOf(session_)) {
        rows->addWidget(add(variation.title, [this, variation] {
            std::vector<std::string> skipped;
            std::vector<Fault> faults;
            std::shared_ptr<Timeline> other =
                script::replayIn(session_.timeline(), variation.scenario, skipped, faults);
            if (!other) {
                session_.tell(QString::fromStdString(faults.front().message));
                return;
            }
            const QString left =
                skipped.empty() ? QString()
                                : tr(" (skipped: %1)").arg(QString::fromStdString(skipped.front()));
            compareWith(std::move(other), variation.title + left);
        }));
    }
    // It alone leads to another topic, so it does not stand below the fold.
    rows->insertWidget(0, add(tr("Compare with a script file…"), [this] { compareWithScript(); }));
    rows->addStretch(1);
    auto* area = new QScrollArea(page);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidget(list);
    area->setMinimumHeight(look_.pixels(usesProgram ? 48 : 340));
    addToBox(columnIn(page, {}, -1), {lead, {area, 1}});
    return page;
}

void Comparison::compareWithScript() {
    const QString path = QFileDialog::getOpenFileName(
        sheets_.window(), tr("Open a script to compare"), {}, tr("Scripts (*.lockstep *.txt)"));
    if (path.isEmpty()) return;
    OpenedRun opened = openRunFile(path, session_.catalog());
    if (opened.timeline) {
        compareWith(std::move(opened.timeline), QFileInfo(path).completeBaseName());
    }
    if (opened.fault.isEmpty()) return;
    // What is wrong is said on the line that the sheet covers.
    sheets_.close();
    session_.tell(opened.fault);
}

void Comparison::compareWith(std::shared_ptr<Timeline> other, const QString& title) {
    sheets_.close();
    std::vector<std::string> skipped;
    std::vector<Fault> faults;
    // A copy of its own, so that stepping there moves nothing here.
    const Timeline& run = session_.timeline();
    std::shared_ptr<Timeline> mine =
        nodes::usesOwnProgram(run) ? recordedCopyOf(run)
                                   : script::replayIn(run, run.setup().scenario, skipped, faults);
    // Recordings that open at their first step would otherwise seem to have no difference.
    for (Timeline* side : {mine.get(), other.get()})
        if (nodes::usesOwnProgram(*side)) side->seek(side->stepCount());
    if (window_) window_->close();
    auto look = std::make_unique<Look>();
    look->setChoice(look_.choice());
    look->setTextSize(look_.textSize());
    look->setReducedMotion(look_.reducedMotion());
    window_ = new CompareWindow(session_.catalog(), figures_, std::move(look),
                                {std::move(mine), std::move(other)}, title);
    window_->show();
}

CompareWindow::CompareWindow(const Catalog& catalog, const figures::FigureCatalog& figures,
                             std::unique_ptr<Look> look,
                             const std::array<std::shared_ptr<Timeline>, 2>& runs,
                             const QString& rightTitle)
    : SideBySide(catalog, figures, *look, runs, nullptr), ownLook_(std::move(look)) {
    setWindowTitle(tr("Compare runs – Lockstep"));
    setAttribute(Qt::WA_DeleteOnClose);
    for (std::size_t side = 0; side < runs.size(); ++side) {
        addHeader(side, side == 0 ? tr("Original run") : rightTitle, "heading");
        counts_[side] = addHeader(side, {}, "muted");
        invariants_[side] = addHeader(side, {}, "body");
        connect(&session(side), &Session::moved, this, [this, side] { refreshHeader(side); });
    }
    toDifference_ =
        addButton(tr("First difference"), nullptr, tr("Go to the first difference"), u"D"_s);
    connect(toDifference_, &QPushButton::clicked, this, &CompareWindow::goToDifference);
    auto* action = new QLineEdit(this);
    action->setPlaceholderText(tr("Enter an action for both runs, such as crash S1"));
    action->setAccessibleName(tr("Action for both runs"));
    connect(action, &QLineEdit::returnPressed, this, [this, action] {
        act(action->text());
        action->clear();
    });
    controls_->addWidget(action, 1);
    connect(&look_, &Look::changed, this, &CompareWindow::applyLook);
    applyLook();
    findDifference();
    goTo(0);
    // Two pictures want room; a small screen has to hold them, with the title.
    const QSize room = screen()->availableGeometry().size() - QSize(0, titleHeight);
    resize(QSize(look_.pixels(1280), look_.pixels(760)).expandedTo(room * 0.9).boundedTo(room));
}

bool CompareWindow::isAtEnd() const {
    return !session(0).run().canStep() && !session(1).run().canStep();
}

void CompareWindow::stepForward() {
    const Time left = session(0).run().nextTime().value_or(Time::max());
    const Time right = session(1).run().nextTime().value_or(Time::max());
    if (left <= right) session(0).run().step();
    if (right <= left) session(1).run().step();
    setDifference(describeDifference());
}

bool CompareWindow::stepBack() {
    const auto timeOfLastStep = [this](std::size_t side) {
        const Timeline& timeline = session(side).timeline();
        return timeline.step() == 0 ? Time{-1} : timeline.timeAt(timeline.step());
    };
    const Time left = timeOfLastStep(0);
    const Time right = timeOfLastStep(1);
    if (left < Time{} && right < Time{}) return false;
    if (left >= right) session(0).run().back();
    if (right >= left) session(1).run().back();
    setDifference(describeDifference());
    return true;
}

void CompareWindow::goTo(Step step) {
    session(0).run().goTo(step);
    session(1).run().goTo(step);
    setDifference(describeDifference());
}

void CompareWindow::goToDifference() {
    if (firstDifference_) goTo(firstDifference_->step);
}

void CompareWindow::act(const QString& line) {
    // The two sides keep the starting states that are being compared.
    const auto actOn = [&](std::size_t side) {
        return QString::fromStdString(session(side).run().act(line.toStdString()));
    };
    const QString refusal = bothRefusals(actOn(0), actOn(1));
    findDifference();
    setDifference(refusal.isEmpty() ? describeDifference() : refusal);
}

void CompareWindow::findDifference() {
    firstDifference_ = script::firstDifference(session(0).timeline(), session(1).timeline());
    toDifference_->setEnabled(firstDifference_ && session(0).topic().id == session(1).topic().id);
}

void CompareWindow::refreshHeader(std::size_t side) {
    const Timeline& timeline = session(side).timeline();
    counts_[side]->setText(
        tr("%1 sent · step %2 · %3 ms")
            .arg(QString::fromStdString(text::count(timeline.world().messagesSent(), "message")))
            .arg(timeline.step())
            .arg(QString::fromStdString(toMilliseconds(timeline.time()))));
    QStringList broken;
    const std::uint32_t bits = timeline.brokenSoFar();
    const auto& invariants = timeline.topic().info().invariants;
    for (std::size_t i = 0; i < invariants.size(); ++i) {
        if ((bits >> i & 1U) != 0) broken << QString::fromUtf8(invariants[i].title);
    }
    setState(invariants_[side], broken.isEmpty() ? "yes" : "no");
    invariants_[side]->setText(
        broken.isEmpty() ? QString::fromStdString("✓ " + session::describeInvariants(timeline))
                         : tr("✕ Violated: %1").arg(broken.join(u", "_s)));
}

QString CompareWindow::describeDifference() const {
    if (!firstDifference_) return tr("The two runs are identical so far.");
    if (session(0).topic().id != session(1).topic().id) {
        return tr("%1 on the left, %2 on the right.")
            .arg(QString::fromStdString(session(0).topic().title),
                 QString::fromStdString(session(1).topic().title));
    }
    const QString where = tr("The runs diverge at step %1").arg(firstDifference_->step);
    const QString left = QString::fromStdString(firstDifference_->left);
    const QString right = QString::fromStdString(firstDifference_->right);
    if (left != right) return tr("%1: %2 on the left, %3 on the right.").arg(where, left, right);
    const auto& facts = firstDifference_->facts;
    if (facts.empty()) return where + u'.';
    return (facts.size() == 1 ? tr("%1 (%2), with a different value for %3.")
                              : tr("%1 (%2), with different values for %3."))
        .arg(where, left, QString::fromStdString(text::join(facts, ", ")));
}

void CompareWindow::applyLook() {
    setPalette(theme::palette(look_.theme()));
    setStyleSheet(look_.styleSheet());
}

void CompareWindow::keyPressEvent(QKeyEvent* event) {
    if (event->keyCombination() == QKeyCombination(Qt::ControlModifier, Qt::Key_T))
        return ownLook_->setChoice(look_.nextChoice());
    switch (event->key()) {
        case Qt::Key_D: goToDifference(); return;
        case Qt::Key_Escape: close(); return;
        default: QWidget::keyPressEvent(event);
    }
}

void CompareWindow::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    // The pictures are laid out once the columns have their widths.
    callAfter(0, this, [this] { goTo(0); });
    setFocus();
}

}  // namespace lockstep::window
