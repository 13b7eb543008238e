// SPDX-License-Identifier: GPL-3.0-or-later
// The queries of the export dialog, which opens on top of any screen.
#include "base/message.h"
#include "exporting/notes_page.h"
#include "figures/picture.h"
#include "kernel/characters.h"
#include "slides/image_header.h"
#include "web/engine/stage.h"
#include "web/teaching/export_job.h"
#include "web/teaching/teaching.h"

namespace lockstep::web {

namespace {

std::optional<publish::ScreenView> screenViewOf(const Extension& engine) {
    if (!engine.screen || engine.screen->stages().empty()) return std::nullopt;
    const Stage& stage = *engine.screen->stages().front();
    const bool isSetUp = stage.setUp.isOpen();
    // Right after the engine has been replaced, the page has not reported a size yet.
    drawing::Size pixels = engine.context.viewports[stage.slot()];
    if (pixels.width < 1 || pixels.height < 1) pixels = slides::Layout().size;
    figures::View view = isSetUp ? stage.diagram.draftView() : stage.figureView(pixels);
    const auto topic = isSetUp ? setUpPicture(stage.topicFigures()) : stage.topicFigures();
    const Moment moment = stage.shownTimeline().moment();
    const auto fixed = withPanels(topic, panelsShown(diagramFor(topic, moment, view), view));
    view.panels.clear();
    return publish::screenViewOf(
        fixed, view,
        isSetUp ? slides::slideOf(stage.setUp.draft())
                : slides::slideOf(stage.run.sharedTimeline(), stage.flow.view()),
        stage.run.shownTime(), isSetUp);
}

std::vector<msg::ExportOption> exportOptionsMessage(
    const std::vector<publish::ExportOption>& options) {
    std::vector<msg::ExportOption> list;
    for (const auto& [value, label] : options)
        list.push_back({.value = value, .label = label});
    return list;
}

class ExportSession {
public:
    explicit ExportSession(Extension engine) : engine_(engine) {}

    request::BeginExport::Result begin(const request::BeginExport& request) {
        end();
        if (const std::string error = open(request); !error.empty()) return msg::Failure{error};
        using publish::Extent;
        const bool isScreen = source_->screen().has_value();
        const Extent extent = isScreen ? Extent::moment : Extent::stops;
        const publish::ExportChoices defaults;
        return msg::ExportForm{.title = source_->title(),
                               .fileName = source_->fileName(),
                               .extents = exportOptionsMessage(extentOptions(*source_)),
                               .themes = exportOptionsMessage(publish::themeOptions()),
                               .choices = {.extent = static_cast<int>(extent),
                                           .format = isScreen ? "svg" : "pptx",
                                           .size = sizeOptions(*source_, defaults).front().value,
                                           .theme = static_cast<int>(defaults.theme),
                                           .from = defaults.from,
                                           .to = source_->lastStep().value_or(0),
                                           .text = defaults.text,
                                           .tables = defaults.tables,
                                           .crop = defaults.crop,
                                           .transparent = false,
                                           .notes = defaults.notes,
                                           .notesPages = defaults.notesPages}};
    }

    msg::ExportPreview preview(const msg::ExportChoices& request) {
        publish::ExportSource& source = source_.value();
        const publish::ExportChoices choices = choicesOf(request);
        const publish::ExportFields fields = fieldsFor(source, choices);
        const std::vector<slides::Slide> chosen = chosenSlides(source, choices);
        const std::string error = chosen.empty()     ? publish::noSlidesChosen
                                  : choices.isDeck() ? slides::checkSlideCount(chosen.size())
                                                     : "";
        msg::ExportPreview result{.error = error,
                                  .sizes = exportOptionsMessage(sizeOptions(source, choices)),
                                  .canCopy = !choices.isDeck(),
                                  .fields = {.range = fields.range,
                                             .size = fields.size,
                                             .tables = fields.tables,
                                             .transparent = exporting::isPicture(choices.format),
                                             .notes = fields.notes && hasNotes_,
                                             .notesPages = fields.notesPages && hasNotes_}};
        if (!error.empty()) return result;
        const publish::Plan plan = planFor(source, choices);
        drawing::Figure figure =
            choices.isAsOnScreen()
                ? screenFigure(*source.screen(), choices)
                : drawPreview(plan, chosen,
                              source.figuresFor(choices.extent, engine_.context.figures),
                              slides::undecodedBitmap);
        if (plan.notesPages) figure = exporting::notesPage(figure, chosen.front().notes);
        result.svg = exporting::svgDocument(figure, {plan.theme}, {}, 1,
                                            isPicture(plan.format) && request.transparent);
        result.caption = describeSize(figure, plan.format, lookFor(plan, chosen.size()));
        return result;
    }

    // Requires choices whose preview has no error.
    msg::ExportStart start(const msg::ExportChoices& request) {
        job_.emplace(source_.value(), choicesOf(request), engine_.context.figures, request.format,
                     request.transparent);
        return {.images = job_->imagesToConvert(), .isArchive = job_->isArchive()};
    }

    msg::ExportStep step() { return job_.value().step(); }

    void end() {
        job_.reset();
        source_.reset();
    }

private:
    // Returns an error message, which is empty on success.
    std::string open(const request::BeginExport& request) {
        const Context& context = engine_.context;
        hasNotes_ = context.shelf.hasNotes();
        if (const auto* named = std::get_if<msg::LessonId>(&request.source)) {
            const std::string& id = named->lesson;
            const auto found = context.shelf.find(id);
            if (!found) return text::message("There is no lesson named {id}.", {{"id", shown(id)}});
            source_.emplace(context.catalog, std::nullopt, found->lesson);
            // A teacher's own file keeps its notes on a site that was published without any.
            for (const slides::Slide& slide : source_->slidesFor(publish::Extent::stops))
                hasNotes_ = hasNotes_ || !slide.notes.empty();
        } else if (const auto screen = screenViewOf(engine_)) {
            source_.emplace(context.catalog, *screen, std::nullopt);
        } else {
            return "There is no diagram to export. Open the sandbox first.";
        }
        return {};
    }

    publish::ExportChoices choicesOf(const msg::ExportChoices& request) const {
        const int size = request.size;
        return {.extent = static_cast<publish::Extent>(request.extent),
                .format = exportFormatNamed(request.format),
                .use = size == publish::screenSize ? std::nullopt
                                                   : std::optional(static_cast<slides::Use>(size)),
                .theme = static_cast<theme::Kind>(request.theme),
                .from = request.from,
                .to = request.to,
                .text = request.text,
                .tables = request.tables,
                .crop = request.crop,
                .notes = hasNotes_ && request.notes,
                .notesPages = hasNotes_ && request.notesPages};
    }

    Extension engine_;
    bool hasNotes_ = true;
    std::optional<publish::ExportSource> source_;
    std::optional<ExportJob> job_;
};

}  // namespace

void addExports(Extension engine) {
    const auto session = std::make_shared<ExportSession>(engine);
    Queries& queries = engine.queries;
    queries.on<request::BeginExport>(
        [session](const auto& request) { return session->begin(request); });
    queries.on<request::PreviewExport>(
        [session](const auto& request) { return session->preview(request); });
    queries.on<request::StartExport>(
        [session](const auto& request) { return session->start(request); });
    queries.on<request::ContinueExport>([session] { return session->step(); });
    queries.on<request::EndExport>([session] { session->end(); });
    engine.queries.on<request::ExportScreen>([engine](const auto& request) {
        const publish::ExportChoices defaults;
        return exportFigure(screenFigure(screenViewOf(engine).value(), defaults), defaults.theme,
                            "diagram", request.format);
    });
    addExportFileQueries(engine.queries);
}

}  // namespace lockstep::web
