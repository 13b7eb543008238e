// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/runs/bookmarks.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonValue>
#include <algorithm>

#include "lesson/run.h"

namespace lockstep::window {

void goToBookmark(Timeline& timeline, Step step) {
    // A scenario that was left playing for hours would take too long to replay.
    constexpr Step maxSteps = 50'000;
    const Step last = std::min(step, maxSteps);
    timeline.seek(std::min(last, timeline.stepCount()));
    while (timeline.step() < last)
        if (!timeline.stepClock()) break;
}

std::shared_ptr<Timeline> playReleasedScenario(const Catalog& catalog, const std::string& topic,
                                               std::size_t number) {
    QFile file(QStringLiteral(":/scenarios-0.6.0.json"));
    if (number == 0 || !file.open(QIODevice::ReadOnly)) return nullptr;
    const QJsonDocument scripts = QJsonDocument::fromJson(file.readAll());
    const QJsonValue script =
        scripts[QString::fromStdString(topic)][static_cast<qsizetype>(number - 1)];
    std::vector<Fault> errors;
    return lesson::playScript({script.toString().toStdString(), {}}, catalog, errors);
}

}  // namespace lockstep::window
