// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/save.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <algorithm>

#include "exporting/figure_batch.h"
#include "slides/strip.h"
#include "slides/way.h"

namespace lockstep::slides {
namespace {

using exporting::Format;
using exporting::Result;
using namespace Qt::StringLiterals;

Result cancelled() { return {u"cancelled; nothing was written"_s}; }

const QRegularExpression& numberForm() {
    static const QRegularExpression form(u"%(0?)(\\d{0,2})d"_s);
    return form;
}

bool hasPoints(const std::vector<Scene>& scenes) {
    return std::any_of(scenes.begin(), scenes.end(),
                       [](const Scene& scene) { return !scene.points.empty(); });
}

// These have the words of a scene as text of their own, beside the picture.
bool isSlides(Format format) { return format == Format::pptx || format == Format::html; }

drawing::Size sizeOf(const Order& order, bool hasPoints) {
    if (order.size) return *order.size;
    const Format format = order.file.format;
    if (isSlides(format)) {
        const drawing::Rect room = exporting::pictureRoom(order.caption, hasPoints);
        return {room.width, room.height};
    }
    if (format == Format::mp4) return {1920, 1080};
    return order.use ? roomFor(*order.use).size : Layout().size;
}

drawing::Figure drawStrip(const Order& order, const std::vector<Scene>& scenes,
                          const figures::FigureCatalog& figures, const Look& look) {
    std::vector<Scene> chosen;
    for (const std::size_t place : spreadOver(scenes.size(), order.strip))
        chosen.push_back(scenes[place]);
    const StripGrid grid = gridOf(look.layout.size.width, chosen.size());
    Layout layout = look.layout;
    layout.size = grid.picture;
    layout.caption = false;
    Artist artist(figures, layout);
    artist.study(chosen, false);
    std::vector<StripPicture> pictures;
    for (const Scene& scene : chosen) {
        drawing::Figure figure = artist.draw(scene);
        const std::string title = scene.title.empty() ? figure.title : scene.title;
        pictures.push_back({std::move(figure), title});
    }
    drawing::Figure strip = stripOf(pictures, grid);
    strip.title = order.title;
    return strip;
}

exporting::ExportOptions pictureOptions(const Order& order, const Look& look) {
    exporting::ExportOptions file = order.file;
    file.larger = look.larger;
    file.scale = look.scale;
    return file;
}

Result savePicture(const Order& order, const drawing::Figure& figure, const Look& look) {
    return exporting::exportFigure(figure, pictureOptions(order, look));
}

Result saveNumbered(const Order& order, const std::vector<Scene>& scenes, const Artist& artist,
                    const Look& look, const Progress& progress) {
    const QFileInfo pattern(order.file.path);
    exporting::ExportOptions file = pictureOptions(order, look);
    exporting::FigureBatch batch;
    for (std::size_t i = 0; i < scenes.size(); ++i) {
        if (progress && !progress(static_cast<double>(i) / static_cast<double>(scenes.size())))
            return cancelled();
        file.path = pattern.dir().filePath(numberedName(pattern.fileName(), i + 1));
        if (const Result added = batch.add(artist.draw(scenes[i]), file); !added) return added;
    }
    return batch.write();
}

exporting::Slide slideOf(const Scene& scene, const Artist& artist) {
    exporting::Slide slide;
    slide.figure = artist.draw(scene);
    slide.title = scene.title.empty() ? slide.figure.title : scene.title;
    slide.notes = scene.notes;
    slide.points = scene.points;
    return slide;
}

// The scene, and what is passed on the way to the next.
bool addScene(exporting::Series& series, const Scene& scene, const Scene* next,
              const Artist& artist, std::optional<double> speed) {
    exporting::Slide slide = slideOf(scene, artist);
    const std::vector<Passage> way =
        next ? wayBetween(scene, *next, speed) : std::vector<Passage>{{scene.at, scene.at.time, 0}};
    slide.until = way.front().until.count();
    slide.seconds = way.front().seconds;
    if (!series.add(slide)) return false;
    for (std::size_t i = 1; i < way.size(); ++i) {
        Scene passed;
        passed.run = scene.run;
        passed.at = way[i].at;
        exporting::Slide between;
        between.figure = artist.draw(passed);
        between.isStop = false;
        between.until = way[i].until.count();
        between.seconds = way[i].seconds;
        if (!series.add(between)) return false;
    }
    return true;
}

Result saveSeries(const Order& order, const std::vector<Scene>& scenes, const Artist& artist,
                  const Look& look, const Progress& progress) {
    if (const Result can = exporting::canWrite(order.file.path); !can) return can;
    std::size_t done = 0;
    bool isCancelled = false;
    exporting::SeriesOptions options;
    options.theme = order.file.theme;
    options.title = order.title;
    options.scale = look.scale * look.larger;
    options.hasTitles = order.caption;
    options.hasPoints = hasPoints(scenes);
    options.transparent = order.file.transparent;
    options.outlines = order.file.outlines;
    options.modules = order.modules;
    options.hold = order.hold;
    options.goesOn = [&](double part) {
        const double share =
            (static_cast<double>(done) + part) / static_cast<double>(scenes.size());
        isCancelled = isCancelled || (progress && !progress(share));
        return !isCancelled;
    };
    const auto series = exporting::makeSeries(order.file.format, options);
    const bool moves = exporting::hasMotion(order.file.format);
    for (; done < scenes.size(); ++done) {
        const Scene* next = moves && done + 1 < scenes.size() ? &scenes[done + 1] : nullptr;
        if (!addScene(*series, scenes[done], next, artist, order.speed)) break;
    }
    if (isCancelled) return cancelled();
    const QByteArray bytes = done == scenes.size() ? series->finish() : QByteArray();
    if (bytes.isEmpty()) {
        const std::string lack = series->fault();
        return {u"%1: cannot be made as %2: %3"_s.arg(
            QDir::toNativeSeparators(order.file.path), exporting::nameOf(order.file.format),
            lack.empty() ? u"the picture is too large; choose a smaller size"_s
                         : QString::fromStdString(lack))};
    }
    return exporting::writeFile(order.file.path, bytes);
}

}  // namespace

Look lookFor(const Order& asked, bool hasPoints) {
    Order order = asked;
    const Format format = order.file.format;
    if (!exporting::isPicture(format) && !order.use) order.use = Use::slide;
    const drawing::Size size = sizeOf(order, hasPoints);
    Look look;
    look.larger = theme::makeTheme(order.file.theme).textScale();
    look.scale = order.scale.value_or(1);
    if (order.use) {
        // A larger picture is shown smaller there: its words keep their share of it.
        const Room room = roomFor(*order.use);
        const double share = std::min(size.width / room.size.width, size.height / room.size.height);
        look.larger = room.larger * (isSlides(format) ? 1 : share);
        if (format == Format::png) look.scale = order.scale.value_or(room.dots);
    }
    look.layout.size = {size.width / look.larger, size.height / look.larger};
    look.layout.caption = order.caption && !isSlides(format);
    look.layout.tables = order.tables;
    look.layout.crop = order.crop;
    look.layout.keepsWords = order.use == Use::halfSlide || order.use == Use::column;
    if (qEnvironmentVariableIsSet("SLIDE_PREVIEW"))
        look = {{{385, 330}, false, true, false, true}, 1.3, 1};  // LEGACY
    return look;
}

bool isNumbered(const QString& path) { return QFileInfo(path).fileName().count(numberForm()) == 1; }

QString numberedName(const QString& name, std::size_t number) {
    const QRegularExpressionMatch match = numberForm().match(name);
    const QString digits = QString::number(number).rightJustified(
        match.captured(2).toInt(), match.captured(1).isEmpty() ? u' ' : u'0');
    return QString(name).replace(match.capturedStart(), match.capturedLength(), digits);
}

Result save(const Order& order, const std::vector<Scene>& scenes,
            const figures::FigureCatalog& figures, const Progress& progress) {
    if (scenes.empty()) return {u"there is nothing to draw"_s};
    const Look look = lookFor(order, hasPoints(scenes));
    if (order.strip > 0) return savePicture(order, drawStrip(order, scenes, figures, look), look);
    if (const std::string error = checkSceneCount(scenes.size()); !error.empty())
        return {QString::fromStdString(error)};
    Artist artist(figures, look.layout);
    artist.study(scenes, exporting::hasMotion(order.file.format));
    if (isNumbered(order.file.path)) return saveNumbered(order, scenes, artist, look, progress);
    const bool holdsAll = !exporting::isPicture(order.file.format) ||
                          (order.file.format == Format::pdf && scenes.size() > 1);
    if (holdsAll) return saveSeries(order, scenes, artist, look, progress);
    return savePicture(order, artist.draw(scenes.back()), look);
}

Result saveFigure(const Order& order, const drawing::Figure& figure) {
    return savePicture(order, figure, lookFor(order, false));
}

std::optional<drawing::Figure> preview(const Order& order, const std::vector<Scene>& scenes,
                                       const figures::FigureCatalog& figures) {
    if (scenes.empty()) return std::nullopt;
    const Look look = lookFor(order, hasPoints(scenes));
    if (order.strip > 0) return drawStrip(order, scenes, figures, look);
    Artist artist(figures, look.layout);
    artist.study(scenes, false);
    return artist.draw(scenes.back());
}

}  // namespace lockstep::slides
