// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/lesson_page.h"

#include <utility>
#include "experiment/findings.h"
#include "session/task/sheet_input.h"
#include "web/engine/forms.h"
#include "web/engine/rich_text.h"
#include "web/engine/settings.h"
#include "web/engine/task_cards.h"

namespace lockstep::web {

// Longer text, in bytes, gets a screen of its own, so that the task is not pushed out of view.
constexpr std::size_t textBesideTask = 600;
constexpr std::size_t textBesideTaskOnPhone = 300;

using PageScreen = session::PageScreens::Screen;

LessonPage::LessonPage(Context& shared)
    : context(shared),
      stage_(shared, 0),
      setUp_(shared, stage_, *this),
      page_(stage_, [&shared] { return !shared.reducesMotion; }) {
    stage_.addCommands(commands);
    stage_.takesClick = [this](const std::string& item) { return takeClick(item); };
    addSettingCommands(*this, context, stage_);
    addTaskCommands();
    addFlowCommands();
    page_.changed.subscribe([this](auto change) { showChange(change); });
    page_.draftSaved.subscribe([this] { context.hasSavedDraft = true; });
    page_.itemHighlighted.subscribe([this](const std::string& item) { stage_.highlight({item}); });
    queries.on<request::Term>([this](const auto& request) {
        const std::string& word = request.word;
        const lesson::Term* term = page_.lesson() ? page_.lesson()->findTerm(word) : nullptr;
        return term ? std::optional(termMessage(*term)) : std::nullopt;
    });
}

void LessonPage::addTaskCommands() {
    commands.on<request::Pick>([this](const auto& request) { page_.pick(request.index); });
    commands.on<request::PickNone>([this] { page_.pick(session::TaskState::noItems); });
    commands.on<request::Type>([this](const auto& request) { page_.type(request.text); });
    commands.on<request::SetValue>(
        [this](const auto& request) { page_.setValue(request.item, request.value); });
    commands.on<request::EditBlank>([this](const auto& request) { page_.editBlank(request.item); });
    commands.on<request::ToggleSheet>([this] { page_.toggleSheet(); });
    commands.on<request::Hint>([this] { page_.showHint(); });
    commands.on<request::Reveal>([this] { page_.reveal(); });
    commands.on<request::TryAgain>([this] { page_.tryAgain(); });
    commands.on<request::Note>([this](const auto& request) { page_.setNote(request.text); });
    commands.on<request::Tool>([this](const auto& request) {
        const lesson::Tool tool = page_.task().tools().at(request.index);
        if (const auto picker = page_.useTool(tool)) askForTarget(stage_, *picker);
    });
    commands.on<request::Rewind>([this] { page_.rewind(); });
    for (Commands::Handler* handler : {&commands.handlerOf<request::TypeSetting>(),
                                       &commands.handlerOf<request::SlideSetting>()}) {
        *handler = [this, command = *handler](const Json& request) {
            page_.finishTool();
            return command(request);
        };
    }
}

void LessonPage::addFlowCommands() {
    commands.on<request::Primary>([this] { page_.pressPrimary(); });
    commands.on<request::Secondary>([this] {
        if (auto runs = page_.pressSecondary())
            comparison_ = std::make_unique<ComparisonScreen>(context, std::move(*runs));
    });
    commands.on<request::Skip>([this] { page_.advance(); });
    commands.on<request::Back>([this] { page_.goBack(); });
    commands.on<request::Return>([this] { stage_.flow.returnToPage(); });
    commands.on<request::Replay>([this] { page_.replay(); });
    commands.on<request::Link>([this](const auto& request) {
        const bool acts = request.scheme == "do:";
        page_.followLink(acts ? lesson::LinkKind::act : lesson::LinkKind::show, request.target);
    });
    commands.on<request::PlayComparison>([this] { comparison_->togglePlaying(); });
    commands.on<request::SeekComparison>(
        [this](const auto& request) { comparison_->seek(request.frame); });
    commands.on<request::CloseComparison>([this] {
        comparison_.reset();
        stage_.redraw();
    });
}

void LessonPage::showChange(session::PageController::Change change) {
    using Change = session::PageController::Change;
    if (change == Change::screen) {
        comparison_.reset();
        stage_.highlight({});
        page_.layOut([this](const session::PageScreens::Text& text, bool withTask) {
            // A practice problem's text has the numbers that its question needs.
            const bool isPractice = page_.lesson()->lesson.meta.id.starts_with("practice/");
            return !withTask || isPractice ||
                   lesson::plainText(text).size() <=
                       (context.isPhone ? textBesideTaskOnPhone : textBesideTask);
        });
    }
    if (change == Change::playback || page_.screen() != PageScreen::question) return;
    for (const lesson::Target& target : page_.task().targets())
        if (target.name == page_.task().answer().typed) stage_.highlight({target.mark});
}

std::vector<Stage*> LessonPage::stages() {
    if (comparison_) return comparison_->stages();
    return page_.screens() ? std::vector<Stage*>{&stage_} : std::vector<Stage*>();
}

bool LessonPage::isAnimating() const {
    return comparison_ ? comparison_->isPlaying() : page_.secondsUntilTick().has_value();
}

bool LessonPage::tick(double seconds) {
    return comparison_ ? comparison_->tick(seconds) : page_.tick(seconds);
}

bool LessonPage::takeClick(const std::string& markId) {
    if (page_.screen() == PageScreen::goal || stage_.flow.hasLeft()) return false;
    if (session::blankAt(stage_.flow, markId)) return false;
    const drawing::Mark* mark = drawing::findMark(stage_.figure(), markId);
    // A touch screen has no tooltips.
    if (mark && !page_.pickItem(markId) && !page_.pickItem(mark->of.key()))
        context.tell((mark->tip.empty() ? mark->description : mark->tip).text);
    return true;
}

msg::Page LessonPage::pageView() {
    page_.tick(0);  // an outcome without steps is over at once
    const session::PageView shown = page_.view();
    const bool isWatching = page_.isWatching() && page_.isHere();
    msg::Page view{.visit = shown.screenId,
                   .heading = shown.heading,
                   .errors = shown.errors,
                   .text = richText(shown.text),
                   .primary = shown.footer.primary,
                   .isPrimaryEnabled = shown.footer.isEnabled && !page_.ignoresContinue(),
                   .secondary = shown.footer.secondary,
                   .busyLabel = shown.footer.busyLabel,
                   .canSkip = shown.footer.canSkip,
                   .canGoBack = shown.footer.canGoBack,
                   .isWatching = isWatching,
                   .canReplay = shown.canReplay && !isWatching,
                   .hasLeft = stage_.flow.hasLeft()};
    const session::PageScreens* screens = page_.screens();
    if (!screens) return view;
    const bool hasDiagram = lesson::showsDiagram(screens->view().layout) || stage_.flow.hasLeft();
    if (hasDiagram) view.stage = stage_.view();
    if (page_.screen() == PageScreen::goal || stage_.flow.hasLeft()) {
        view.canSetUp = setUp_.isAvailable();
        view.setUp = setUp_.view();
    }
    const lesson::Page& written = page_.lesson()->lesson.pages[page_.taskKey().first];
    view.share = static_cast<double>(screens->section() + 1) /
                 static_cast<double>(session::sectionsOf(written).size());
    if (const lesson::View diagram = stage_.flow.view();
        diagram.findings && !diagram.isAsking && !diagram.hidesResults) {
        view.chartSource = diagram.findings->source;
        view.chartResult =
            diagram.findings->verdict.headline + ". " + diagram.findings->verdict.detail;
    }
    if (comparison_) view.comparison = comparison_->view();
    if (page_.screen() == PageScreen::text) return view;
    if (page_.screen() == PageScreen::goal) {
        view.goal = goalCard(*screens, page_.task());
    } else if (shown.card == session::PageView::Card::feedback) {
        view.feedback = feedbackCard(*screens, page_.task());
        view.feedback->note = page_.note();
        if (page_.task().isNodeDecision()) view.feedback->sheetToggle = shown.sheetToggle;
    } else if (screens->question()) {
        view.question = questionCard(*screens, page_.task());
        view.question->offersHelp = !page_.defersFeedback();
    }
    return view;
}

}  // namespace lockstep::web
