// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/lesson_page.h"

#include <utility>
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
    queries["term"] = [this](const Json& request) {
        const std::string word = request.at("word");
        const lesson::Term* term = page_.lesson() ? page_.lesson()->findTerm(word) : nullptr;
        return term ? termJson(*term) : Json();
    };
}

void LessonPage::addTaskCommands() {
    commands["pick"] = [this](const Json& request) { page_.pick(request.at("index")); };
    commands["type"] = [this](const Json& request) { page_.type(request.at("text")); };
    commands["setValue"] = [this](const Json& request) {
        page_.setValue(request.at("item"), request.at("value"));
    };
    commands["editBlank"] = [this](const Json& request) { page_.editBlank(request.at("item")); };
    commands["toggleSheet"] = [this](const Json&) { page_.toggleSheet(); };
    commands["hint"] = [this](const Json&) { page_.showHint(); };
    commands["reveal"] = [this](const Json&) { page_.reveal(); };
    commands["tryAgain"] = [this](const Json&) { page_.tryAgain(); };
    commands["note"] = [this](const Json& request) { page_.setNote(request.at("text")); };
    commands["tool"] = [this](const Json& request) {
        const lesson::Tool tool = page_.task().tools().at(request.at("index"));
        if (const auto picker = page_.useTool(tool)) askForTarget(stage_, *picker);
    };
    commands["rewind"] = [this](const Json&) { page_.rewind(); };
    for (const char* name : {"typeSetting", "slideSetting"}) {
        commands[name] = [this, command = commands[name]](const Json& request) {
            page_.finishTool();
            command(request);
        };
    }
}

void LessonPage::addFlowCommands() {
    commands["primary"] = [this](const Json&) { page_.pressPrimary(); };
    commands["secondary"] = [this](const Json&) {
        if (auto runs = page_.pressSecondary())
            comparison_ = std::make_unique<ComparisonScreen>(context, std::move(*runs));
    };
    commands["skip"] = [this](const Json&) { page_.advance(); };
    commands["back"] = [this](const Json&) { page_.goBack(); };
    commands["return"] = [this](const Json&) { stage_.flow.returnToPage(); };
    commands["replay"] = [this](const Json&) { page_.replay(); };
    commands["link"] = [this](const Json& request) {
        const bool acts = request.at("scheme") == "do:";
        page_.followLink(acts ? lesson::LinkKind::act : lesson::LinkKind::show,
                         request.at("target"));
    };
    commands["playComparison"] = [this](const Json&) { comparison_->togglePlaying(); };
    commands["seekComparison"] = [this](const Json& request) {
        comparison_->seek(request.at("frame"));
    };
    commands["closeComparison"] = [this](const Json&) {
        comparison_.reset();
        stage_.redraw();
    };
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
    if (comparison_) return comparison_->isPlaying();
    return stage_.playback.isPlaying() || page_.secondsUntilTick().has_value();
}

bool LessonPage::tick(double seconds) {
    if (comparison_) return comparison_->tick(seconds);
    const bool hasMoved = stage_.tick(seconds);
    return page_.tick(seconds) || hasMoved;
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

Json LessonPage::pageView() {
    page_.tick(0);  // an outcome without steps is over at once
    const session::PageView shown = page_.view();
    const bool isWatching = page_.isWatching() && page_.isHere();
    Json view{{"visit", shown.screenId},
              {"heading", shown.heading},
              {"errors", shown.errors},
              {"text", richText(shown.text)},
              {"primary", shown.footer.primary},
              {"isPrimaryEnabled", shown.footer.isEnabled && !page_.ignoresContinue()},
              {"secondary", shown.footer.secondary},
              {"busyLabel", shown.footer.busyLabel},
              {"canSkip", shown.footer.canSkip},
              {"canGoBack", shown.footer.canGoBack},
              {"isWatching", isWatching},
              {"canReplay", shown.canReplay && !isWatching},
              {"hasLeft", stage_.flow.hasLeft()}};
    const session::PageScreens* screens = page_.screens();
    if (!screens) return view;
    const bool hasDiagram = lesson::showsDiagram(screens->view().layout) || stage_.flow.hasLeft();
    if (hasDiagram) view["stage"] = stage_.view();
    if (page_.screen() == PageScreen::goal || stage_.flow.hasLeft()) setUp_.addTo(view);
    const lesson::Page& written = page_.lesson()->lesson.pages[page_.taskKey().first];
    view["share"] = static_cast<double>(screens->section() + 1) /
                    static_cast<double>(session::sectionsOf(written).size());
    if (comparison_) view["comparison"] = comparison_->view();
    if (page_.screen() == PageScreen::text) {
        // The question that the narration waits for is still to come.
        if (stage_.flow.isAsking()) view["stage"]["what"] = view["stage"]["why"] = "";
    } else if (page_.screen() == PageScreen::goal) {
        view["goal"] = goalCard(*screens, page_.task());
    } else if (shown.card == session::PageView::Card::feedback) {
        view["feedback"] = feedbackCard(*screens, page_.task());
        if (page_.task().isNodeDecision()) view["feedback"]["sheetToggle"] = shown.sheetToggle;
    } else if (screens->question()) {
        view["question"] = questionCard(*screens, page_.task());
    }
    return view;
}

}  // namespace lockstep::web
