// SPDX-License-Identifier: GPL-3.0-or-later
// Breaking a rule, finding the failure and mending it.
#include "window/opened_window.h"
#include "window/panels/explore_page.h"
#include "window/panels/header_bar.h"
#include "window/panels/invariant_editor.h"
#include "window/widgets/sheet.h"
#include "window/widgets/toggle_switch.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class Searching : public OpenedWindow {
protected:
    void SetUp() override {
        OpenedWindow::SetUp();
        enter();
    }
    std::size_t flaw(const char* name) {
        const auto& flaws = session().topic().flaws;
        for (std::size_t i = 0; i < flaws.size(); ++i) {
            if (std::string_view(flaws[i].name) == name) return i;
        }
        ADD_FAILURE() << "no flaw " << name;
        return 0;
    }
    window::ExplorePage* page() {
        return window->sheet() ? window->sheet()->findChild<window::ExplorePage*>() : nullptr;
    }
    bool waitForEnd() {
        return QTest::qWaitFor([&] { return !page() || !page()->search().isRunning(); }, 60'000);
    }
};

TEST_F(Searching, AnInvariantFromTheStateTabHasACounterexample) {
    window->findChild<window::SidePanel*>()->chooseTab(window::SidePanel::Tab::state);
    auto* editor = window->findChild<window::SidePanel*>()->findChild<window::InvariantEditor*>();
    const auto pressButton = [&](const QString& label) {
        for (QPushButton* one : editor->findChildren<QPushButton*>())
            if (one->text() == label) return one->click();
        ADD_FAILURE() << label.toStdString();
    };
    const std::uint64_t own = digest();
    pressButton(u"Add an invariant…"_s);
    editor->findChild<QLineEdit*>()->setText(u"S3.role != leader"_s);
    pressButton(u"Add"_s);
    EXPECT_EQ(digest(), own);
    pressButton(u"Find a counterexample"_s);
    ASSERT_TRUE(waitForEnd());
    QCoreApplication::processEvents();
    ASSERT_EQ(session().timeline().currentBreaks().size(), 1U);
    EXPECT_EQ(session().timeline().currentBreaks().front().summary, "S3.role is leader.");
}

TEST_F(Searching, BreakARuleFindTheViolationAndRestoreTheRule) {
    flawsMenu()->actions().at(static_cast<qsizetype>(flaw("forgets-vote")))->trigger();
    const std::uint64_t own = digest();
    entry(flawsMenu(), u"Find a violation"_s)->trigger();
    ASSERT_TRUE(waitForEnd());
    QCoreApplication::processEvents();
    // What was found has not taken the place of one's own run for good.
    type('u');
    EXPECT_EQ(digest(), own);
    type('u');
    EXPECT_EQ(window->sheet(), nullptr);
    const std::vector<Break> breaks = session().timeline().breaks();
    ASSERT_FALSE(breaks.empty());
    EXPECT_EQ(step(), breaks.front().step);
    ASSERT_TRUE(showsViolation());
    EXPECT_EQ(session().presenter().cue()->source, session::Cue::Source::violation);

    const Step brokenAt = step();
    entry(menuOf(window->header().lights()->summaryButton()), u"Restore the rule"_s)->trigger();
    QCoreApplication::processEvents();
    EXPECT_TRUE(session().timeline().breaks().empty());
    EXPECT_EQ(session().timeline().world().flaws().bits(), 0u);
    EXPECT_GT(step(), 0u);
    EXPECT_LE(step(), brokenAt);
    EXPECT_FALSE(showsViolation());
}

TEST_F(Searching, WithEveryRuleInForceItSaysHowMuchItSaw) {
    type('e');
    ASSERT_NE(page(), nullptr);
    EXPECT_FALSE(page()->search().isRunning());
    for (QSpinBox* count : page()->findChildren<QSpinBox*>()) {
        if (count->accessibleName() == u"timeout"_s) count->setValue(1);
        if (count->accessibleName() == u"request"_s) count->setValue(0);
    }
    click(page()->startButton());
    EXPECT_TRUE(page()->search().isRunning());
    ASSERT_TRUE(waitForEnd());
    ASSERT_NE(page(), nullptr);
    EXPECT_TRUE(page()->verdict().startsWith(u"All invariants hold"_s))
        << page()->verdict().toStdString();
}

TEST_F(Searching, ItCanBeGivenUp) {
    type('e');
    ASSERT_NE(page(), nullptr);
    for (QSpinBox* count : page()->findChildren<QSpinBox*>())
        count->setValue(count->maximum());
    click(page()->startButton());
    QTest::qWait(150);
    ASSERT_TRUE(page()->search().isRunning());
    click(page()->startButton());
    ASSERT_TRUE(waitForEnd());
    EXPECT_TRUE(page()->verdict().startsWith(u"Search stopped"_s))
        << page()->verdict().toStdString();
}

TEST_F(Searching, ClosingTheSheetEndsTheSearch) {
    type('e');
    for (QSpinBox* count : page()->findChildren<QSpinBox*>())
        count->setValue(count->maximum());
    click(page()->startButton());
    key(Qt::Key_Escape);
    window->sheet()->close();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    EXPECT_EQ(window->sheet(), nullptr);
}

TEST_F(Searching, OnePromiseCanBeLookedFor) {
    type('e');
    ASSERT_NE(page(), nullptr);
    click(page()->flaw(flaw("forgets-vote")));
    page()->promise()->setCurrentText(u"Election safety"_s);
    click(page()->startButton());
    ASSERT_TRUE(waitForEnd());
    QCoreApplication::processEvents();
    ASSERT_TRUE(showsViolation());
    EXPECT_NE(session().timeline().brokenSoFar() & 1U, 0u);
}

// Some do their harm where much has happened already, or with what usually does not happen.
TEST_F(Searching, EachRuleThatKeepsAPromiseIsFoundBroken) {
    for (const FlawSpec& spec : session().topic().flaws) {
        if (!spec.safety) continue;
        Scenario fresh;
        fresh.topic = "raft";
        ASSERT_EQ(session().run().start(fresh), "");
        type('e');
        ASSERT_NE(page(), nullptr) << spec.name;
        click(page()->flaw(flaw(spec.name)));
        click(page()->startButton());
        ASSERT_TRUE(waitForEnd());
        QCoreApplication::processEvents();
        EXPECT_EQ(window->sheet(), nullptr) << spec.name;
        EXPECT_FALSE(session().timeline().breaks().empty()) << spec.name;
    }
}

TEST_F(Searching, OfARuleThatOnlyCostsTimeItSaysSo) {
    type('e');
    click(page()->flaw(flaw("equal-timeouts")));
    for (QSpinBox* count : page()->findChildren<QSpinBox*>()) {
        if (count->accessibleName() == u"request"_s) count->setValue(0);
    }
    click(page()->startButton());
    ASSERT_TRUE(waitForEnd());
    ASSERT_NE(page(), nullptr);
    EXPECT_TRUE(page()->verdict().contains(u"hurts performance"_s))
        << page()->verdict().toStdString();
}

// One way goes each run to its end, another draws them at random; both shorten what they find.
TEST_F(Searching, RunsAreTriedInOtherOrdersToo) {
    for (const char* order : {"Depth-first", "Random walks"}) {
        type('e');
        ASSERT_NE(page(), nullptr) << order;
        if (!page()->flaw(flaw("half-quorum"))->isChecked())
            click(page()->flaw(flaw("half-quorum")));
        page()->order()->setCurrentText(QString::fromLatin1(order));
        click(page()->startButton());
        ASSERT_TRUE(waitForEnd());
        QCoreApplication::processEvents();
        EXPECT_EQ(window->sheet(), nullptr) << order;
        EXPECT_FALSE(session().timeline().breaks().empty()) << order;
    }
}

TEST_F(Searching, RunsByChanceAreCounted) {
    type('e');
    page()->order()->setCurrentText(u"Random walks"_s);
    for (QSpinBox* count : page()->findChildren<QSpinBox*>()) {
        if (count->accessibleName() == u"request"_s) count->setValue(0);
    }
    click(page()->startButton());
    ASSERT_TRUE(waitForEnd());
    ASSERT_NE(page(), nullptr);
    EXPECT_TRUE(page()->verdict().startsWith(u"No violation found (random runs: 10,000)"_s))
        << page()->verdict().toStdString();
}

TEST_F(Searching, ItGoesOnFromWhereTheRunStands) {
    elect();
    const Step here = step();
    type('e');
    auto* fromHere = page()->findChild<QCheckBox*>();
    ASSERT_NE(fromHere, nullptr);
    fromHere->setChecked(true);
    click(page()->flaw(flaw("half-quorum")));
    click(page()->startButton());
    ASSERT_TRUE(waitForEnd());
    QCoreApplication::processEvents();
    EXPECT_GT(step(), here);
    EXPECT_FALSE(session().timeline().breaks().empty());
}

}  // namespace
}  // namespace lockstep::testing
