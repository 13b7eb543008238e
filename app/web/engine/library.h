// SPDX-License-Identifier: GPL-3.0-or-later
// The pages that only list and explain things: courses, topics, search, glossary and code.
#pragma once

#include "web/engine/context.h"
#include "web/messages/library.h"

namespace lockstep::web {

class Library {
public:
    explicit Library(Context& context) : context_(context) {}

    void addQueries(Queries& queries);
    std::vector<std::string> emblem(const std::string& topic) const;

private:
    msg::Overview overview(bool isPackage);
    Nullable<msg::Course> course(const std::string& key);
    std::vector<msg::TopicGroup> topics() const;
    msg::SearchResults search(const std::string& query, bool canTeach) const;
    msg::TopicCard topicCard(const TopicInfo& info) const;
    msg::TopicCard courseCard(const session::ShelfCourse& course,
                              const session::StudyOverview& study) const;
    std::vector<msg::LessonCard> lessonCards(const session::ShelfLessons& lessons) const;
    msg::LessonCard lessonCard(const session::ShelfLesson& listed) const;
    Nullable<msg::NextLesson> nextLesson(const session::ShelfLessons& lessons) const;

    Context& context_;
};

}  // namespace lockstep::web
