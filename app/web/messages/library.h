// SPDX-License-Identifier: GPL-3.0-or-later
// Courses, topics, search, the glossary and code.
#pragma once

#include "session/study/study_view.h"
#include "web/messages/study.h"
#include "web/messages/text.h"

namespace lockstep::web::msg {

struct LessonCard {
    std::string id;
    std::string title;
    std::string subtitle;
    std::vector<std::string> terms;
    std::string line;
    std::string needs;
    double share;
};

struct TopicCard {
    std::string topic;  // or a course pack's id
    std::string name;
    std::string description;
    std::string line;
    double share;
    std::vector<std::string> emblem;
    std::string tally = {};  // empty unless the course has been started
    bool isMastered = false;
};

struct TopicGroup {
    std::string name;
    std::vector<TopicCard> cards;
};

struct PublishedSection {
    std::string key;  // stands for `lessons` wherever a course's key is expected
    std::string name;
    std::vector<TopicCard> courses;
    std::vector<LessonCard> lessons;
    CourseStudy study;
};

struct NextLesson {
    LessonCard lesson;
    std::vector<std::string> emblem;
    bool isBeginning;
};

struct StudyCard {
    std::string title;
    StudyAction action;
};

struct Overview {
    std::vector<TopicGroup> groups;
    PublishedSection published;
    Nullable<NextLesson> next;
    std::optional<StudyCard> study = {};
    std::vector<TopicCard> mainTopics = {};
    std::vector<SetRow> recent = {};
    std::optional<SetRow> unfinished = {};  // offered in place of `next`
};

struct SummarySection {
    std::string heading;
    std::vector<TextNode> text;
};

struct Course {
    std::string name;
    std::string description;
    std::string problem;
    std::vector<std::string> outcomes;
    std::string line;
    CourseStudy study;
    std::string masteryExplanation;
    std::vector<LessonCard> lessons;
    std::vector<LessonCard> lectures;
    bool hasSandbox;
    std::vector<Titled> otherTopics;  // each of these has its own sandbox
    bool isAssigned;
    std::vector<SummarySection> summary;
};

struct SummaryDiagram {
    std::vector<std::string> marks;
    double width;
    double height;
    std::string caption;
    std::string description;
};

using RoleOffer = session::RoleOffer;

struct Roles {
    std::string introduction;
    std::vector<RoleOffer> roles;
};

struct SearchHit {
    std::string page;  // the first part of its link, which the id follows
    std::string id;
    std::string title;
    std::string line;
    std::vector<std::string> excerpt;  // alternates between plain and matching text
};

struct SearchResults {
    Nullable<Term> term;
    std::vector<SearchHit> hits;
    std::size_t total;
    std::string suggestion;
};

struct Misconception {
    std::string id;
    std::string belief;
    std::vector<TextNode> text;
    std::string script;
};

struct RuleCode {
    std::string path;
    std::string code;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct Overview : Query<msg::Overview> {
    bool isPackage;
};
struct Course : Query<Nullable<msg::Course>> {
    std::string topic;
};
struct Roles : Query<msg::Roles> {
    std::string course;  // empty for all roles
};
struct SummaryDiagram : Query<Nullable<msg::SummaryDiagram>> {
    std::string topic;
    double width;
    bool isPrinted;
};
struct Topics : Query<std::vector<msg::TopicGroup>> {};
struct Search : Query<msg::SearchResults> {
    std::string text;
    bool canTeach;
};
struct Misconceptions : Query<std::vector<msg::Misconception>> {};
struct Glossary : Query<std::vector<msg::Term>> {};
struct Term : Query<Nullable<msg::Term>> {
    std::string word;
};
struct Code : Query<Nullable<msg::RuleCode>> {
    std::string link;
};

}  // namespace lockstep::web::request
