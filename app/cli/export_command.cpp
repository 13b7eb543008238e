// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep export SCRIPT|LESSON.md -o OUT …: a picture of a moment, many of them, or a chart.
#include <QApplication>
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>

#include "catalog/catalog.h"
#include "charts/chart_files.h"
#include "cli/arguments.h"
#include "cli/console.h"
#include "cli/export_order.h"
#include "cli/moments.h"
#include "cli/scene_list.h"
#include "cli/specs.h"
#include "figures/catalog.h"
#include "figures/space_time.h"
#include "platform/platform.h"
#include "resources.h"
#include "script/text.h"

namespace lockstep::cli {
namespace {

using exporting::Format;

QByteArray bytesOf(const figures::Chart& chart, const exporting::ExportOptions& options,
                   const charts::ChartFile& file) {
    const theme::Theme theme = theme::makeTheme(options.theme);
    if (options.format == Format::svg) return charts::toSvg(chart, theme, file);
    if (options.format == Format::pdf) return charts::toPdf(chart, theme, file);
    return charts::toPng(chart, theme, file);
}

int tell(const exporting::Result& result) {
    if (result) return succeeded;
    complain("lockstep export: " + result.error.toStdString());
    return unreadable;
}

int exportChart(const Timeline& timeline, const std::string& id, const slides::Order& order) {
    const TopicInfo& info = timeline.topic().info();
    const figures::FigureCatalog figures = figures::allFigures();
    const figures::TopicFigures* topic = figures.find(info.id);
    const auto specs =
        figures::chartsOf(info, topic ? topic->charts : std::vector<figures::ChartSpec>());
    const auto spec = std::find_if(specs.begin(), specs.end(),
                                   [&](const figures::ChartSpec& one) { return one.id == id; });
    if (spec == specs.end()) {
        std::string list = specs.empty() ? info.id + " has none" : "there are";
        for (const figures::ChartSpec& one : specs)
            list += ' ' + one.id;
        complain("lockstep export: there is no chart " + script::shown(id) + " in " + info.id +
                 "; " + list);
        return unreadable;
    }
    if (isCsv(order.file.path))
        return tell(exporting::writeFile(
            order.file.path, QByteArray::fromStdString(figures::csvOf(timeline, *spec))));
    // Words on a wall are read from far away: the chart is laid out smaller and drawn larger.
    const double larger = theme::makeTheme(order.file.theme).textScale();
    const drawing::Size size = order.size.value_or(slides::Layout().size);
    const charts::ChartFile file{{size.width / larger, size.height / larger},
                                 order.scale.value_or(1) * larger,
                                 order.file.transparent};
    const auto chart =
        figures::chartOf(timeline, *spec, static_cast<std::size_t>(std::max(1.0, file.size.width)));
    return tell(exporting::writeFile(order.file.path, bytesOf(chart, order.file, file)));
}

int exportSpaceTime(const Timeline& timeline, const slides::Order& order) {
    const TopicInfo& info = timeline.topic().info();
    if (!info.network) {
        complainOf("export", "--space-time draws messages, and " + info.id + " has none");
        return unreadable;
    }
    exporting::ExportOptions file = order.file;
    file.larger = theme::makeTheme(file.theme).textScale();
    file.scale = order.scale.value_or(1);
    const drawing::Size size = order.size.value_or(slides::Layout().size);
    return tell(exporting::exportFigure(
        figures::spaceTime(timeline.moment(),
                           {{size.width / file.larger, size.height / file.larger}}),
        file));
}

// What Qt remarks about its surroundings, such as a missing XDG_RUNTIME_DIR, is none of the
// caller's business: standard error has errors.
void onlyErrors(QtMsgType type, const QMessageLogContext&, const QString& message) {
    if (type == QtCriticalMsg || type == QtFatalMsg) complain(message.toStdString());
}

// No display is needed, and none is opened.
class Drawing {
public:
    Drawing() : application_(count_, names_) { initResources(); }

private:
    static bool prepare() {
        qputenv("QT_QPA_PLATFORM", "offscreen");
        qInstallMessageHandler(onlyErrors);
        return true;
    }

    bool isPrepared_ = prepare();
    int count_ = 1;
    char name_[9] = "lockstep";
    char* names_[2] = {name_, nullptr};
    QApplication application_;
};

int saveWatched(const slides::Order& order, const std::vector<slides::Scene>& scenes) {
    using Clock = std::chrono::steady_clock;
    const figures::FigureCatalog figures = figures::allFigures();
    const bool terminal = platform::isTerminal(stderr);
    const platform::StopRequest interrupt;
    Clock::time_point next = Clock::now() + std::chrono::milliseconds(500);
    bool isShown = false;
    const auto progress = [&](double done) {
        if (terminal && Clock::now() >= next) {
            std::fprintf(stderr, "\r%3d %%", static_cast<int>(done * 100));
            next += std::chrono::milliseconds(100);
            isShown = true;
        }
        return !interrupt.flag();
    };
    const exporting::Result result = slides::save(order, scenes, figures, progress);
    if (isShown) std::fputs("\r\x1b[K", stderr);
    return tell(result);
}

// The topics that write a file with this ending, such as traces for other programs.
std::vector<Writer> writersFor(const std::string& path, const Catalog& catalog) {
    const std::string ending = std::filesystem::path(path).extension().string();
    std::vector<Writer> found;
    for (const Writer& writer : catalog.writers())
        if (writer.ending == ending) found.push_back(writer);
    return found;
}

int exportText(const Arguments& arguments, const std::vector<Writer>& writers,
               const Catalog& catalog) {
    const std::string path = *arguments.value("-o");
    int status = unreadable;
    const auto timeline =
        openMoment({arguments.rest().front(), arguments.value("--page"), arguments.value("--at")},
                   catalog, status);
    if (!timeline) return status;
    const std::string& topic = timeline->topic().info().id;
    for (const Writer& writer : writers) {
        if (writer.topic == topic)
            return writeFile(path, writer.write(timeline->world())) ? succeeded : unreadable;
    }
    complainOf("export", topic + " writes no " + std::string(writers.front().ending) + " file; " +
                             std::string(writers.front().topic) + " does");
    return unreadable;
}

}  // namespace

int exportFigure(const Words& words) {
    const auto arguments = Arguments::read(words, "export");
    if (!arguments) return unreadable;
    const std::string target = arguments->value("-o").value_or("");
    for (const std::string& source : arguments->rest()) {
        std::error_code none;
        if (!std::filesystem::equivalent(source, target, none)) continue;
        complainOf("export", target + " is the file to export; name another one after -o");
        return unreadable;
    }
    const Catalog catalog = allTopics();
    const auto writers = writersFor(target, catalog);
    if (!writers.empty()) return exportText(*arguments, writers, catalog);
    auto order = readOrder(*arguments);
    if (!order) return unreadable;
    const std::string& file = arguments->rest().front();
    const auto chart = arguments->value("--chart");
    int status = unreadable;
    if (wantsMany(*arguments, *order)) {
        const auto list =
            openScenes({file, arguments->value("--page"), arguments->value("--at"),
                        arguments->value("--from"), arguments->value("--to"),
                        slides::eachNamed(arguments->value("--each").value_or("")), order->strip},
                       catalog, status);
        if (!list) return status;
        order->title = list->title;
        const Drawing drawing;
        return saveWatched(*order, list->scenes);
    }
    const auto timeline =
        openMoment({file, arguments->value("--page"), arguments->value("--at")}, catalog, status);
    if (!timeline) return status;
    const Drawing drawing;
    if (chart) return exportChart(*timeline, *chart, *order);
    if (arguments->has("--space-time")) return exportSpaceTime(*timeline, *order);
    slides::Scene scene;
    scene.run = timeline;
    scene.at = lesson::positionOf(*timeline);
    return saveWatched(*order, {scene});
}

}  // namespace lockstep::cli
