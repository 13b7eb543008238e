// SPDX-License-Identifier: GPL-3.0-or-later
// The pages that only list and explain things: courses, topics, search, glossary and code.
#pragma once

#include <optional>

#include "lesson/search.h"
#include "web/engine/context.h"

namespace lockstep::web {

class Library {
public:
    explicit Library(Context& context) : context_(context) {}

    void addQueries(Queries& queries);

private:
    Json overview();
    Json course(const std::string& topic) const;
    Json topics() const;
    Json search(const std::string& query);
    Json lessonCard(const std::string& id) const;
    Json nextLesson(const session::ShelfLessons& lessons) const;
    Json emblem(const std::string& topic) const;
    lesson::Glossary glossary() const;

    Context& context_;
    lesson::Glossary indexedGlossary_;
    std::optional<lesson::SearchIndex> index_;
};

}  // namespace lockstep::web
