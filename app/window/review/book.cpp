// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/review/book.h"

#include "window/folder_lock.h"

namespace lockstep::window {

namespace {

constexpr int settledMilliseconds = 800;
const QDate firstDay(1970, 1, 1);

lesson::ReviewSource sourceOf(const ShelfLesson& one, const lesson::Progress& progress) {
    return {&one.lesson, &one.outline, progress.started(),
            progress.done ? lesson::nowhere : progress.furthest};
}

}  // namespace

ReviewBook::ReviewBook(const LessonShelf& shelf, QObject* parent)
    : QObject(parent), shelf_(shelf), review_(lesson::loadReview(shelf.progressFolder())) {
    soon_.setSingleShot(true);
    soon_.setInterval(settledMilliseconds);
    connect(&soon_, &QTimer::timeout, this, &ReviewBook::notice);
    // What was answered just before the window closed, or before there was a review.
    soon_.start();
}

lesson::Day ReviewBook::day() const { return static_cast<lesson::Day>(firstDay.daysTo(today_())); }

std::vector<lesson::ReviewSource> ReviewBook::sources() const {
    std::vector<lesson::ReviewSource> sources;
    sources.reserve(shelf_.lessons().size());
    for (const auto& one : shelf_.lessons())
        sources.push_back(sourceOf(*one, shelf_.progressOf(*one)));
    return sources;
}

// On what another window may have kept since.
void ReviewBook::change(const std::function<bool(lesson::Review&)>& work) {
    const std::filesystem::path& folder = shelf_.progressFolder();
    const FolderLock turn(QString::fromStdWString(folder.wstring()));
    review_ = lesson::loadReview(folder);
    if (!work(review_)) return;
    // Where nothing can be kept, the lesson's panel has said so already.
    std::string why;
    lesson::saveReview(folder, review_, why);
    Q_EMIT changed();
}

void ReviewBook::notice() {
    change([this](lesson::Review& review) {
        bool isNew = false;
        for (const auto& one : shelf_.startedLessons()) {
            const lesson::ReviewSource source{&one->lesson, &one->outline, true};
            isNew = review.notice(source, shelf_.progressOf(*one), day()) || isNew;
        }
        return isNew;
    });
}

std::vector<lesson::ReviewQuestion> ReviewBook::questions() const {
    return review_.questions(sources(), day());
}

std::vector<lesson::ReviewQuestion> ReviewBook::practice(std::size_t round) const {
    return review_.practice(sources(), round);
}

bool ReviewBook::canPractice() const {
    const auto started = shelf_.startedLessons();
    return std::any_of(started.begin(), started.end(), [this](const auto& one) {
        return !review_.practice({sourceOf(*one, shelf_.progressOf(*one))}, 0).empty();
    });
}

void ReviewBook::answered(std::size_t missed, bool isRight) {
    change([&](lesson::Review& review) {
        if (missed >= review.missed().size()) return false;
        review.answered(missed, isRight, day());
        return true;
    });
}

QDate ReviewBook::nextDay() const {
    const lesson::Day next = review_.nextDay(day());
    return next > 0 ? firstDay.addDays(next) : QDate();
}

}  // namespace lockstep::window
