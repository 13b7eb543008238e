// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/teaching/figure_builder.h"

#include "builder/frame_text.h"
#include "builder/options.h"
#include "builder/sources.h"
#include "web/teaching/figure_picture.h"

namespace lockstep::web {

namespace {

drawing::Point builderPoint(const msg::Point& request) { return {request.x, request.y}; }

builder::KeyPress builderKey(const msg::KeyPress& request) {
    return {request.key, request.hasShift.value_or(false), request.hasControl.value_or(false)};
}

Nullable<msg::FigureTarget> builderTargetMessage(const builder::Target* target) {
    if (!target) return std::nullopt;
    return msg::FigureTarget{.x = target->area.x,
                             .y = target->area.y,
                             .width = target->area.width,
                             .height = target->area.height,
                             .isText = target->kind != builder::Target::Kind::item,
                             .description = target->description,
                             .placeholder = target->placeholder};
}

msg::TextForm builderFormMessage(const builder::TextForm& form) {
    std::vector<msg::TextField> fields;
    for (const builder::TextForm::Field& field : form.fields) {
        std::vector<msg::Choice> choices;
        for (const builder::TextForm::Choice& choice : field.choices)
            choices.push_back({.value = choice.value, .label = choice.label});
        fields.push_back({.label = field.label,
                          .value = field.value,
                          .isLong = field.isLong,
                          .placeholder = field.placeholder,
                          .choices = std::move(choices)});
    }
    return {
        .title = form.title, .fields = std::move(fields), .hint = form.hint, .isWide = form.isWide};
}

}  // namespace

FigureBuilder::FigureBuilder(Context& context, const builder::Document& document)
    : context_(context),
      controller_(document, *context.figures.find(document.run->topic().info().id)) {
    controller_.changed.subscribe([this] {
        isStale_ = true;
        popup_ = {};
    });
    controller_.message.subscribe([this](const std::string& message) { message_ = message; });
    actions_.on<builder_action::Show>([] {});
    actions_.on<builder_action::Undo>([this] { controller_.undo(); });
    actions_.on<builder_action::Redo>([this] { controller_.redo(); });
    addOptionActions();
    addPreviewActions();
    addTimelineActions();
    addPopupActions();
}

void FigureBuilder::addOptionActions() {
    using builder::Document;
    actions_.on<builder_action::Text>([this](const auto& request) {
        controller_.edit([&](Document& next) {
            next.*textOptions(next).at(request.index).member = request.isOn;
        });
    });
    actions_.on<builder_action::Worksheet>([this](const auto& request) {
        controller_.edit([&](Document& next) { next.isWorksheet = request.isOn; });
    });
    actions_.on<builder_action::Size>([this](const auto& request) {
        controller_.edit(
            [&](Document& next) { next.size = builder::sizeOptions.at(request.index).use; });
    });
    actions_.on<builder_action::Theme>([this](const auto& request) {
        controller_.edit(
            [&](Document& next) { next.theme = static_cast<theme::Kind>(request.index); });
    });
    actions_.on<builder_action::Panel>(
        [this](const auto& request) { controller_.showPanel(request.name, request.isOn); });
    actions_.on<builder_action::Solution>(
        [this](const auto& request) { controller_.showSolution(request.isOn); });
}

void FigureBuilder::addPreviewActions() {
    using Activation = builder::PreviewInput::Activation;
    const auto click = [this](Activation how) {
        return
            [this, how](const msg::Point& at) { popup_ = preview_.click(builderPoint(at), how); };
    };
    actions_.on<builder_action::Click>(click(Activation::click));
    actions_.on<builder_action::QuickClick>(click(Activation::quick));
    actions_.on<builder_action::RightClick>(click(Activation::fullMenu));
    actions_.on<builder_action::FocusPreview>([this] { preview_.takeFocus(); });
    actions_.on<builder_action::PreviewKey>([this](const auto& request) {
        const auto popup = preview_.pressKey(builderKey(request));
        isHandled_ = popup.has_value();
        if (popup) popup_ = *popup;
    });
}

void FigureBuilder::addTimelineActions() {
    actions_.on<builder_action::Resize>(
        [this](const auto& request) { timeline_.layout().setWidth(request.width); });
    actions_.on<builder_action::Press>(
        [this](const auto& request) { timeline_.press(builderPoint(request)); });
    actions_.on<builder_action::Move>([this](const auto& request) {
        timeline_.move(builderPoint(request));
        isOverMarker_ = timeline_.frameAt(builderPoint(request)).has_value();
    });
    actions_.on<builder_action::Release>([this] { timeline_.release(); });
    actions_.on<builder_action::Cancel>([this] { timeline_.cancel(); });
    actions_.on<builder_action::Wheel>([this](const auto& request) {
        timeline_.layout().scroll(request.distance);
        timeline_.layout().zoom(request.factor, request.x);
        timeline_.move(builderPoint(request));
    });
    actions_.on<builder_action::TimelineKey>(
        [this](const auto& request) { isHandled_ = timeline_.pressKey(builderKey(request)); });
    actions_.on<builder_action::MarkerMenu>([this](const auto& request) {
        timeline_.cancel();
        const auto frame = timeline_.frameAt(builderPoint(request));
        if (!frame) return;
        controller_.select(*frame);
        popup_ = {frameMenu(controller_)};
    });
}

void FigureBuilder::addPopupActions() {
    actions_.on<builder_action::FrameMenu>([this] { popup_ = {frameMenu(controller_)}; });
    actions_.on<builder_action::Settings>([this] { popup_ = {{}, settingsForm(controller_)}; });
    actions_.on<builder_action::Rename>([this] { popup_ = {{}, namesForm(controller_)}; });
    actions_.on<builder_action::AltText>([this] { popup_ = {{}, altTextForm(controller_)}; });
    actions_.on<builder_action::Dismiss>([this] { popup_ = {}; });
    // These two use copies, because an edit closes the popup.
    actions_.on<builder_action::Choose>([this](const auto& request) {
        const std::size_t index = request.index;
        if (index >= popup_.menu.size()) return;
        const builder::MenuEntry entry = popup_.menu[index];
        popup_.menu.clear();
        popup_.form = entry.form;
        if (!entry.form) entry.run();
    });
    actions_.on<builder_action::Submit>([this](const auto& request) {
        if (!popup_.form) return;
        const builder::TextForm form = *popup_.form;
        formError_ = submitTyped(form, request.values);
        if (formError_.empty()) popup_ = {};
    });
}

msg::FigureOptions FigureBuilder::optionsView() const {
    const builder::Document& document = controller_.document();
    std::vector<msg::PanelOption> panels;
    for (const builder::PanelOption& panel : controller_.panels())
        panels.push_back({.name = panel.name,
                          .label = panel.title,
                          .isOn = panel.isShown,
                          .isChart = isChart(panel)});
    std::vector<msg::TextOption> texts;
    for (const builder::TextOption& option : textOptions(document))
        texts.push_back({.label = option.label,
                         .isOn = document.*option.member,
                         .isOffered = option.isOffered,
                         .isEnabled = option.isEnabled});
    std::vector<msg::SizeOption> sizes;
    for (const builder::SizeOption& size : builder::sizeOptions)
        sizes.push_back({.name = std::string(nameOf(size.use)),
                         .label = size.label,
                         .isOn = size.use == document.size});
    return {.panels = std::move(panels),
            .texts = std::move(texts),
            .sizes = std::move(sizes),
            .sizeNote = builder::describeSize(document.size),
            .isWorksheet = document.isWorksheet,
            .worksheetNote = describeWorksheet(document),
            .themes = {builder::themeLabels.begin(), builder::themeLabels.end()},
            .theme = static_cast<int>(document.theme)};
}

msg::FigureContent FigureBuilder::contentView() const {
    const builder::Document& document = controller_.document();
    const drawing::Size paper = paperSize(controller_);
    std::vector<msg::FigureTarget> prompts;
    for (const builder::Target& target : preview_.targets())
        if (!target.placeholder.empty()) prompts.push_back(*builderTargetMessage(&target));
    return {.title = document.title.empty() ? fileTitle(document) : document.title,
            .baseName = fileBaseName(document),
            .topic = document.run->topic().info().id,
            .picture = stillPicture(controller_.composition().figure, {document.theme}),
            .paper = {.width = paper.width, .height = paper.height},
            .isColumn = document.size == slides::Use::column,
            .prompts = std::move(prompts),
            .hint = builder::previewHint,
            .warning = previewWarning(controller_),
            .copiedMessage = copiedMessage(controller_),
            .showsSolution = controller_.showsSolution(),
            .canUndo = controller_.canUndo(),
            .canRedo = controller_.canRedo(),
            .isModified = controller_.isModified(),
            .options = optionsView()};
}

msg::FigureTimeline FigureBuilder::timelineView() {
    const builder::TimelineLayout& layout = timeline_.layout();
    return {.picture = stillPicture(timeline_.figure(), context_.palette),
            .frame = builder::frameLabel(controller_.selected()),
            .frameY = layout.laneOf(controller_.selectedFrame().at).y,
            .pointerHint = timeline_.instructions(false),
            .keyboardHint = timeline_.instructions(true),
            .canZoomIn = layout.canZoomIn(),
            .canZoomOut = layout.canZoomOut(),
            .isDragging = timeline_.isDragging(),
            .isOverMarker = isOverMarker_};
}

Nullable<msg::Popup> FigureBuilder::popupView() const {
    if (!popup_.form && popup_.menu.empty()) return std::nullopt;
    std::vector<msg::PopupEntry> menu;
    for (const builder::MenuEntry& entry : popup_.menu)
        menu.push_back(
            {.label = entry.label, .isEnabled = entry.isEnabled, .startsGroup = entry.startsGroup});
    return msg::Popup{
        .menu = std::move(menu),
        .form = popup_.form ? std::optional(builderFormMessage(*popup_.form)) : std::nullopt,
        .error = formError_,
        .target = builderTargetMessage(popup_.target ? &*popup_.target : nullptr)};
}

msg::BuilderUpdate FigureBuilder::act(const Json& request) {
    const std::string action = decode<request::Builder>(request).action;
    isHandled_ = true;
    actions_.at(action)(request);
    if (!popup_.form) formError_.clear();
    msg::BuilderUpdate view{.timeline = timelineView(),
                            .popup = popupView(),
                            .focused = builderTargetMessage(preview_.focused()),
                            .message = std::exchange(message_, {}),
                            .isHandled = isHandled_};
    // Describing a frame moves the run, which is too slow to do for every move of the pointer.
    if (action != requestName<builder_action::Move>())
        view.selection = timeline_.describeFrame(controller_.selected());
    if (std::exchange(isStale_, false)) view.content = contentView();
    return view;
}

Nullable<msg::FigureTarget> FigureBuilder::targetUnder(const msg::Point& point) const {
    return builderTargetMessage(preview_.targetUnder(builderPoint(point)));
}

}  // namespace lockstep::web
