// SPDX-License-Identifier: GPL-3.0-or-later
#include "publish/save.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

#include "builder/strip.h"
#include "drawing/transform.h"
#include "exporting/figure_batch.h"
#include "exporting/series.h"
#include "figures/picture.h"
#include "lesson/link.h"
#include "slides/way.h"
#include "theme/bitmaps.h"

namespace lockstep::publish {
namespace {

using exporting::Format;
using exporting::Result;
using slides::Renderer;
using slides::Slide;
using slides::Use;
using namespace Qt::StringLiterals;

Result cancelled() { return {u"canceled; nothing was written"_s}; }

const QRegularExpression& numberForm() {
    static const QRegularExpression form(u"%(0?)(\\d{0,2})d"_s);
    return form;
}

bool holdsAll(const Order& order, std::size_t slideCount) {
    if (order.strip > 0 || isNumbered(order.file.path)) return false;
    return !exporting::isPicture(order.file.format) ||
           (order.file.format == Format::pdf && (slideCount > 1 || order.notesPages));
}

exporting::ExportOptions pictureOptions(const Order& order, const Look& look) {
    exporting::ExportOptions file = order.file;
    file.larger = look.larger;
    file.scale = look.scale;
    return file;
}

drawing::Figure drawStrip(const Order& order, const std::vector<Slide>& all,
                          const figures::FigureCatalog& figures) {
    const Look look = lookFor(order);
    std::vector<Slide> chosen;
    std::vector<const Slide*> diagrams;
    for (const Slide& slide : all)
        if (slide.hasDiagram()) diagrams.push_back(&slide);
    if (diagrams.empty()) diagrams.push_back(&all.back());
    for (const std::size_t index : builder::spreadOver(diagrams.size(), order.strip))
        chosen.push_back(*diagrams[index]);
    const bool isPptx = order.file.format == Format::pptx;
    const Use use = isPptx ? Use::slide : order.use.value_or(Use::slide);
    const slides::Room room = slides::roomFor(use);
    // Without a use, the page grows to a square for every four frames.
    const double aspect = order.use || isPptx
                              ? room.pageHeight / room.size.width
                              : std::max(0.5, static_cast<double>(chosen.size()) / 4);
    drawing::Figure strip = builder::stripOf(
        chosen, figures,
        {use, {room.size.width, room.size.width * aspect}, order.text, order.tables});
    if (order.crop) strip = figures::cropped(strip);
    strip.title = order.title;
    return scaled(std::move(strip), look.layout.size.width / room.size.width);
}

Result saveNumbered(const Order& order, const std::vector<Slide>& all, Renderer& renderer,
                    const Look& look, const Progress& progress) {
    const QFileInfo pattern(order.file.path);
    exporting::ExportOptions file = pictureOptions(order, look);
    exporting::FigureBatch batch;
    std::size_t number = 0;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (progress && !progress(static_cast<double>(i) / static_cast<double>(all.size())))
            return cancelled();
        for (const drawing::Figure& page : renderer.draw(all[i])) {
            file.path = pattern.dir().filePath(numberedName(pattern.fileName(), ++number));
            if (const Result added = batch.add(page, file); !added) return added;
        }
    }
    return batch.write();
}

std::vector<exporting::WebLink> webLinksOf(const Slide& slide) {
    std::vector<exporting::WebLink> links;
    for (const slides::Block& block : slide.blocks) {
        lesson::visitLinks(block.nodes, [&](const lesson::Node& node) {
            if (node.link == lesson::LinkKind::web)
                links.push_back({lesson::plainText(node), lesson::webAddressOf(node.target)});
        });
    }
    return links;
}

// Adds the slide's pages and, if there is a next slide to move to, the frames on the way there.
bool addSlide(exporting::Series& series, const Order& order, const Slide& slide, const Slide* next,
              Renderer& renderer) {
    const std::vector<slides::Passage> way =
        next ? wayBetween(slide, *next, order.speed)
             : std::vector<slides::Passage>{{slide.at, slide.at.time, 0}};
    const std::vector<drawing::Figure> pages = renderer.draw(slide);
    for (const drawing::Figure& page : pages) {
        const bool isLast = &page == &pages.back();
        if (!series.add({page, slide.title, order.notes ? slide.notes : "", true,
                         way.front().until.count(), isLast ? way.front().seconds : 0,
                         webLinksOf(slide)}))
            return false;
    }
    if (!next) return true;
    Slide passed = *next;
    passed.blocks = passed.blocksOnTheWay;
    passed.caption.clear();
    passed.view.emphasis = {};
    if (passed.view.work && passed.view.work->showsAnswers) passed.view.work = nullptr;
    for (std::size_t i = 1; i < way.size(); ++i) {
        passed.at = way[i].at;
        if (!series.add({renderer.draw(passed).front(),
                         {},
                         {},
                         false,
                         way[i].until.count(),
                         way[i].seconds}))
            return false;
    }
    return true;
}

bool needsTitleSlide(const Order& order, const std::vector<Slide>& all) {
    const bool isDeck = lookFor(order, all.size()).layout.isSlide && holdsAll(order, all.size()) &&
                        order.text && all.size() > 1;
    // A course pack starts with its first lesson's generated title slide, and still needs its own.
    const bool hasOwn = all.front().isCover() && all.front().view.layout == all.front().layout;
    return isDeck && !hasOwn && !order.title.empty();
}

std::vector<Slide> withTitleSlide(const Order& order, std::vector<Slide> all) {
    if (!needsTitleSlide(order, all)) return all;
    const std::string& topic = all.front().run->topic().info().title;
    all.insert(all.begin(),
               slides::titleSlide(order.title, order.subtitle.empty() ? topic : order.subtitle));
    return all;
}

Result saveSeries(const Order& order, const std::vector<Slide>& all, Renderer& renderer,
                  const Look& look, const Progress& progress) {
    if (const Result can = exporting::canWrite(order.file.path); !can) return can;
    std::size_t done = 0;
    bool isCancelled = false;
    exporting::SeriesOptions options;
    options.theme = order.file.theme;
    options.title = order.title;
    options.scale = look.scale * look.larger;
    options.transparent = order.file.transparent;
    options.outlines = order.file.outlines;
    options.modules = order.modules;
    options.hold = order.hold;
    options.notesPages = order.notesPages;
    options.goesOn = [&](double part) {
        const double share = (static_cast<double>(done) + part) / static_cast<double>(all.size());
        isCancelled = isCancelled || (progress && !progress(share));
        return !isCancelled;
    };
    const auto series = exporting::makeSeries(order.file.format, options);
    bool isFine = true;
    for (; isFine && done < all.size(); ++done) {
        const bool moves = exporting::hasMotion(order.file.format) && done + 1 < all.size();
        isFine = addSlide(*series, order, all[done], moves ? &all[done + 1] : nullptr, renderer);
    }
    if (isCancelled) return cancelled();
    const QByteArray bytes = isFine ? series->finish() : QByteArray();
    if (!bytes.isEmpty()) return exporting::writeFile(order.file.path, bytes);
    const std::string lack = series->fault();
    return {u"%1: cannot export as %2: %3"_s.arg(
        QDir::toNativeSeparators(order.file.path), exporting::nameOf(order.file.format),
        lack.empty() ? u"the image is too large; choose a smaller size"_s
                     : QString::fromStdString(lack))};
}

}  // namespace

Look lookFor(const Order& order, std::size_t slideCount) {
    const Format format = order.file.format;
    const bool isPptx = format == Format::pptx;
    std::optional<Use> use = order.use;
    if (isPptx || (!use && holdsAll(order, slideCount))) use = Use::slide;
    drawing::Size size = use ? slides::roomFor(*use).size : slides::Layout().size;
    if (format == Format::mp4) size = {1920, 1080};
    if (order.size && !isPptx) size = *order.size;

    Look look;
    look.layout.isSlide = use == Use::slide && order.strip == 0;
    look.larger = theme::makeTheme(order.file.theme).textScale();
    look.scale = order.scale.value_or(1);
    if (use) {
        // A larger picture is shown smaller there, so its text keeps its share of the picture.
        const slides::Room room = slides::roomFor(*use);
        look.larger = std::min(size.width / room.size.width, size.height / room.size.height);
        if (!look.layout.isSlide) look.larger *= room.larger;
        if (format == Format::png) look.scale = order.scale.value_or(room.dots);
    }
    look.layout.size = {size.width / look.larger, size.height / look.larger};
    look.layout.text = order.text;
    look.layout.tables = order.tables;
    look.layout.crop = order.crop && !(look.layout.isSlide && order.text);
    look.layout.keepsTextSize = use == Use::halfSlide || use == Use::column;
    return look;
}

slides::ImageDecoder imageDecoder() {
    // Large enough to be sharp as a whole slide.
    return [](const std::string& file) { return theme::scaledBitmap(file, {2560, 2560}); };
}

bool isNumbered(const QString& path) { return QFileInfo(path).fileName().count(numberForm()) == 1; }

QString numberedName(const QString& name, std::size_t number) {
    const QRegularExpressionMatch match = numberForm().match(name);
    const QString digits = QString::number(number).rightJustified(
        match.captured(2).toInt(), match.captured(1).isEmpty() ? u' ' : u'0');
    return QString(name).replace(match.capturedStart(), match.capturedLength(), digits);
}

Result save(const Order& order, const std::vector<Slide>& slides,
            const figures::FigureCatalog& figures, const Progress& progress) {
    if (slides.empty()) return {u"there is nothing to export"_s};
    if (order.strip > 0) return saveFigure(order, drawStrip(order, slides, figures));
    if (const std::string error = slides::checkSlideCount(slides.size()); !error.empty())
        return {QString::fromStdString(error)};
    const Look look = lookFor(order, slides.size());
    Renderer renderer(figures, look.layout, imageDecoder());
    renderer.prepare(slides);
    if (isNumbered(order.file.path))
        return saveNumbered(order, renderer.arrange(slides, order.title), renderer, look, progress);
    if (holdsAll(order, slides.size()))
        return saveSeries(order, renderer.arrange(withTitleSlide(order, slides), order.title),
                          renderer, look, progress);
    return saveFigure(order, renderer.draw(slides.back()).front());
}

Result saveFigure(const Order& order, const drawing::Figure& figure) {
    return exporting::exportFigure(figure, pictureOptions(order, lookFor(order)));
}

drawing::Figure preview(const Order& order, const std::vector<Slide>& slides,
                        const figures::FigureCatalog& figures) {
    if (order.strip > 0) return drawStrip(order, slides, figures);
    Renderer renderer(figures, lookFor(order, slides.size()).layout, imageDecoder());
    renderer.prepare({slides.front()});
    Slide first = slides.front();
    if (slides.size() > 1) {
        first.footer = order.title;
        first.number = 1;
    }
    return renderer.draw(first).front();
}

}  // namespace lockstep::publish
