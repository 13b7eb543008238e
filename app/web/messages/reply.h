// SPDX-License-Identifier: GPL-3.0-or-later
// What every request and reply has, and the requests that belong to no screen.
#pragma once

#include "web/messages/form.h"
#include "web/messages/lesson.h"
#include "web/messages/present.h"
#include "web/messages/start.h"
#include "web/messages/study.h"

namespace lockstep::web::msg {

struct Envelope {
    std::string call;
    std::optional<int> today = {};  // in days since 1970
    std::size_t slot = 0;           // the diagram that an input event is for
};

struct NoView {
    static constexpr std::string_view kind = "none";
    std::string error;
};

using ViewUpdate =
    std::variant<NoView, LessonView, StudyView, SandboxUpdate, PresentView, StartView>;

struct Reply {
    std::optional<std::string> failure = {};
    std::optional<RawJson> result = {};
    std::optional<ViewUpdate> view = {};
    std::optional<Form> form = {};  // comes with every view while a form is open
    std::vector<DiagramUpdate> diagrams;
    bool isAnimating;
    std::optional<double> timelineHandle = {};
    std::string notice;
    std::optional<std::string> course = {};  // the topic whose course the page should open
    std::optional<std::string> lesson = {};  // the same for a lesson
    std::vector<std::string> savedFileReports;
    bool hasSaved;
    bool isOnlyDraft;  // what it saved is an unsubmitted answer or an unfinished goal
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct Close : Command {};
// The result has the theme's colors by name.
struct Look : Query<std::map<std::string, std::string>> {
    std::string theme;
    bool reducesMotion;
    bool isPhone;
};
struct IsScreenRequest : Query<bool> {
    std::string name;
};

}  // namespace lockstep::web::request
