// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/runs/bookmarks.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonValue>
#include <algorithm>
#include <vector>

#include "script/player.h"
#include "script/reader.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

// A scenario that was left playing for hours would take too long to replay.
constexpr Step maxBookmarkSteps = 50'000;

struct BookmarkScript {
    std::string scenario;
    std::string text;
};

BookmarkScript scriptOfBookmark(const AutosavedRun& bookmark) {
    if (!bookmark.recording.isEmpty()) return {bookmark.scenario, bookmark.recording.toStdString()};
    QFile file(u":/released_scenarios.json"_s);
    if (!file.open(QIODevice::ReadOnly)) return {bookmark.scenario, {}};
    const QJsonDocument archive = QJsonDocument::fromJson(file.readAll());
    const QJsonArray entries = archive[bookmark.topic].toArray();
    for (const QJsonValue entry : entries) {
        const QJsonValue numbered = entry[u"0.6.0"];
        const std::string id =
            (bookmark.scenarioNumber ? numbered[1] : entry[u"0.7.0"]).toString().toStdString();
        const bool isSaved = bookmark.scenarioNumber ? numbered[0] == *bookmark.scenarioNumber
                                                     : id == bookmark.scenario;
        if (isSaved && !id.empty()) return {id, entry[u"script"].toString().toStdString()};
    }
    return {bookmark.scenario, {}};
}

struct BookmarkListener final : script::Listener {
    void acted(const Timeline&) override { ++steps; }
    bool listens() override { return steps < maxBookmarkSteps; }

    Step steps = 0;
};

}  // namespace

void goToBookmark(Timeline& timeline, Step step) {
    const Step last = std::min(step, maxBookmarkSteps);
    timeline.seek(std::min(last, timeline.stepCount()));
    while (timeline.step() < last)
        if (!timeline.stepClock()) break;
}

BookmarkedRun playBookmark(const AutosavedRun& bookmark, const Catalog& catalog) {
    const BookmarkScript saved = scriptOfBookmark(bookmark);
    std::vector<Fault> errors;
    const auto source = script::readScript(saved.text, catalog, errors);
    BookmarkedRun run{saved.scenario, source ? script::open(*source) : nullptr};
    if (!source || !run.timeline) return run;
    BookmarkListener listener;
    script::Player(*run.timeline, listener).play(source->commands);
    goToBookmark(*run.timeline, bookmark.step);
    return run;
}

}  // namespace lockstep::window
