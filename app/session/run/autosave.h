// SPDX-License-Identifier: GPL-3.0-or-later
// Decides when to autosave and which runs hold work, and tracks where each run is stored. The front
// end supplies the timers and the storage, in which a key (such as a path) names each saved run.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "session/run/run.h"

namespace lockstep::session {

class Autosave {
public:
    // From the first unsaved edit to its save. Later edits must not restart this delay.
    static constexpr std::chrono::milliseconds delayAfterEdit{400};
    // Between saves of a run that only plays, which the clock can repeat.
    static constexpr std::chrono::seconds interval{5};

    // What is open besides the run.
    struct Context {
        std::string lesson;  // its id or path
        bool onStartPage = false;
        bool isEditingDraft = false;
        bool operator==(const Context&) const = default;
    };
    struct LoadedRun {
        std::shared_ptr<Timeline> timeline;
        RunFile file;
    };

    explicit Autosave(const Run& run) : run_(run) {}

    void markChanged() { changed_ = true; }
    // True if anything has changed since the last call, in which case the caller must save.
    bool beginSave(const Context& context);
    // False for a run in which nothing has happened and that is easy to set up again.
    static bool isWorthKeeping(const LeftRun& left);

    // Records where a run is stored.
    void remember(const LoadedRun& run, const std::string& key);
    // The same, and keeps the run in memory until the next one is left, to restore it instantly.
    void rememberLeft(const LeftRun& left, const std::string& key);
    // Returns the key of this run's earlier save, if any, which the caller is about to replace.
    std::string forget(const std::shared_ptr<Timeline>& timeline);
    // The run stored under this key, if it is still in memory.
    std::optional<LoadedRun> find(const std::string& key) const;
    // The key of the latest run in memory that is not on screen, or an empty string.
    std::string previousKey() const;

private:
    struct Entry {
        std::weak_ptr<Timeline> timeline;
        RunFile file;
        std::string key;
    };

    const Run& run_;
    bool changed_ = true;
    Context savedContext_;
    std::vector<Entry> entries_;
    std::shared_ptr<Timeline> lastLeft_;
};

}  // namespace lockstep::session
