// SPDX-License-Identifier: GPL-3.0-or-later
#include "token_measures.h"

#include <QApplication>
#include <QTest>
#include <algorithm>

#include "lesson/link_ids.h"
#include "stage/stage.h"
#include "window/main_window.h"
#include "window/session.h"
#include "window/stage_view.h"
#include "window/workspace.h"

namespace lockstep::bench {
namespace {

struct MovingScene {
    const char* name;
    const char* script;
    const char* action;  // starts the motion; without one, the run plays
};

std::ptrdiff_t tokensIn(const drawing::Figure& figure) {
    return std::count_if(figure.marks.begin(), figure.marks.end(), [](const drawing::Mark& mark) {
        return mark.role == drawing::Role::entry && mark.layer == drawing::Layer::packets;
    });
}

// A frame includes the simulation's steps, the figure, and painting whatever has changed.
Row framesOf(const MovingScene& scene, const Catalog& catalog,
             const figures::FigureCatalog& figures) {
    constexpr std::size_t maxFrames = 300;
    window::MainWindow window(catalog, figures);
    window.resize(1366, 768);
    window.show();
    (void)QTest::qWaitForWindowExposed(&window);
    window.session().run().adopt(window::openRun(scene.script, {}, catalog).timeline, {});
    window.enterWorkspace();
    QTest::qWait(500);
    session::Playback& playback = window.session().playback();
    if (scene.action) {
        window.session().run().act(scene.action);
    } else {
        playback.speed.setPace(session::Pace::Kind::steady);
        playback.play();
    }
    std::vector<double> times;
    std::ptrdiff_t tokens = 0;
    while (playback.isAnimating() && times.size() < maxFrames) {
        const double began = processorSeconds();
        playback.tick(1.0 / 60);
        QApplication::sendPostedEvents();
        times.push_back(processorSeconds() - began);
        tokens = std::max(tokens, tokensIn(*window.workspace().stage().stage()->figure()));
    }
    if (times.size() < 60) qFatal("The scene does not move.");
    std::sort(times.begin(), times.end());
    return {
        scene.name,      1 / times[times.size() * 19 / 20],
        Wanted::atLeast, 60,
        "frames/s",      "19 of 20 frames; up to " + std::to_string(tokens) + " separate tokens"};
}

}  // namespace

// The sandbox's own scenario, from its first cue to its last.
Row framesOfLostCache(const Catalog& catalog, const figures::FigureCatalog& figures) {
    window::MainWindow window(catalog, figures);
    window.resize(1366, 768);
    window.show();
    (void)QTest::qWaitForWindowExposed(&window);
    window.startTopic(*catalog.find("design"));
    window.session().sandbox().openScenario(
        lesson::findScenario("design", "a-lost-cache-server").index);
    QTest::qWait(500);
    session::Playback& playback = window.session().playback();
    playback.play();
    std::vector<double> times;
    while (playback.isPlaying()) {
        const double began = processorSeconds();
        const Time shown = window.session().run().shownTime();
        playback.tick(1.0 / 60);
        QApplication::sendPostedEvents();
        // A held frame costs almost nothing, and would flatter the result.
        if (window.session().run().shownTime() != shown)
            times.push_back(processorSeconds() - began);
    }
    if (times.size() < 60) qFatal("The scene does not move.");
    std::sort(times.begin(), times.end());
    return {
        "Window: a lost cache server",
        1 / times[times.size() * 19 / 20],
        Wanted::atLeast,
        60,
        "frames/s",
        "19 of 20 moving frames; half within " + readable(1000 * times[times.size() / 2]) + " ms"};
}

std::vector<Row> tokensInMotion(const Catalog& catalog, const figures::FigureCatalog& figures) {
    constexpr MovingScene scenes[] = {
        {"Window: 300 requests on screen",
         "topic balance\nservers 6\narrivals 80\nservice 200..300 ms\nrun 4 s\n", nullptr},
        {"Window: 1,000 keys rebalance", "topic ring\nservers A B C\nvnodes 1\nkeys 1000\n",
         "add D"},
        {"Window: traffic to 1,000 servers",
         "topic balance\nservers 1000\narrivals 1000\nservice 500..900 ms\nrun 1 s\n", nullptr}};
    std::vector<Row> rows;
    for (const MovingScene& scene : scenes)
        rows.push_back(framesOf(scene, catalog, figures));
    return rows;
}

}  // namespace lockstep::bench
