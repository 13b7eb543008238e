// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/reach_thread.h"

#include "window/call_later.h"

namespace lockstep::window {

ReachThread::ReachThread(session::SetUpController& setUp, const Catalog& catalog)
    : setUp_(setUp), catalog_(catalog) {
    setUp_.changed.subscribe(lifetime_, [this] {
        if (!setUp_.isOpen() || !setUp_.view().isSearching) ++generation_;
    });
}

ReachThread::~ReachThread() { stop(); }

void ReachThread::stop() {
    ++generation_;
    if (worker_.joinable()) worker_.join();
}

void ReachThread::ask() {
    stop();
    progress_.clear();
    const auto question = setUp_.ask();
    if (!question) return;
    worker_ = std::thread([this, question, generation = generation_.load()] {
        const auto post = [this, generation](const std::function<void()>& work) {
            const auto unlessCanceled = [this, generation, work] {
                if (generation == generation_) work();
            };
            callQueued(this, unlessCanceled);
        };
        const auto answer = session::answerReach(*question, catalog_, [&](const std::string& line) {
            post([this, line] {
                progress_ = QString::fromStdString(line);
                Q_EMIT progressed();
            });
            return generation == generation_;
        });
        post([this, answer] { setUp_.finishSearch(answer); });
    });
}

}  // namespace lockstep::window
