// SPDX-License-Identifier: GPL-3.0-or-later
#include "lesson/start_content.h"

#include "catalog/embedded.h"
#include "lesson/yaml.h"

namespace lockstep::lesson {

StartContent readStartContent(std::string_view text, Faults& faults) {
    StartContent content;
    const auto root = readYaml(text, {}, faults);
    if (!root) return content;
    Fields file(*root, "the start page", faults);
    for (const YamlNode& topic : file.texts("main-topics"))
        content.mainTopics.push_back(topic.text);
    content.script = file.code("script", true);
    content.panel = file.text("panel");
    content.lesson = file.text("lesson");
    content.target = file.text("target");
    content.button = file.text("button");
    content.stuck = file.code("stuck", true);
    for (const YamlNode& node : file.list("captions")) {
        Fields fields(node, "a caption", faults);
        StartContent::Caption& caption = content.captions.emplace_back();
        for (const YamlNode& event : fields.texts("events"))
            caption.events.push_back(event.text);
        caption.when = fields.code("when", false);
        caption.isAtTarget = fields.yesNo("at-target");
        caption.headline = fields.text("headline");
        caption.detail = fields.text("detail");
        caption.isLast = fields.yesNo("last");
        fields.finish();
    }
    file.finish();
    return content;
}

const StartContent& startContent() {
    static const StartContent content = [] {
        Faults ignored;  // the tests check the built-in file
        return readStartContent(embeddedLesson("lessons/start.yaml"), ignored);
    }();
    return content;
}

}  // namespace lockstep::lesson
