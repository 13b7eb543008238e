// SPDX-License-Identifier: GPL-3.0-or-later
#include "io/saved_files.h"

#include <algorithm>
#include <limits>
#include <system_error>
#include <utility>

#include "io/stored_document.h"

namespace lockstep::io {

namespace fs = std::filesystem;

// The changes to one file that are not on disk yet.
struct SavedFiles::Pending {
    struct Step {
        std::int64_t serial = 0;
        std::shared_ptr<const Change> change;
        Task afterward = {};
    };

    const DocumentFormat* format = nullptr;
    std::vector<Step> steps = {};
    // The result of the steps. Unknown if the worker has yet to produce it.
    std::optional<std::string> contents = {};
    std::optional<WriteError> error = {};  // of the last attempt
    bool isDue = true;
    bool isOptional = false;

    std::string applyTo(std::string text) const {
        for (const Step& step : steps)
            if (step.change) text = (*step.change)(text);
        return text;
    }
    // Earlier changes no longer matter, but what should follow them does.
    void dropChanges() {
        std::erase_if(steps, [](const Step& step) { return !step.afterward; });
        for (Step& step : steps)
            step.change = nullptr;
    }
};

// A copy of a Pending, which belongs to the worker until it is collected.
struct SavedFiles::Job {
    Path file;
    Pending work;
    std::string report = {};

    void run(Worker* worker) {
        const std::shared_ptr<void> lock =
            worker != nullptr ? worker->lock(file.parent_path()) : nullptr;
        const StoredDocument stored(file, *work.format);
        report = stored.report();
        work.contents = work.applyTo(stored.contents());
        work.error = stored.replace(*work.contents);
        for (const Pending::Step& step : work.steps)
            if (step.afterward && !work.error) step.afterward();
    }
};

SavedFiles::SavedFiles(std::unique_ptr<Worker> worker)
    : worker_(std::move(worker)) {}

SavedFiles::~SavedFiles() { finish(); }

std::string SavedFiles::readFromDisk(const Path& file,
                                     const DocumentFormat& format) {
    const StoredDocument stored(file, format);
    report(stored.report());
    if (stored.isDamaged()) {
        // Writing the file keeps the damaged one aside.
        Pending& pending = pendingFor(file, format);
        pending.steps.push_back({++lastSerial_, nullptr});
        pending.contents = stored.contents();
        startWriting();
    }
    return stored.contents();
}

std::string SavedFiles::read(const Path& file, const DocumentFormat& format) {
    auto found = pending_.find(file);
    if (found != pending_.end() && !found->second->contents) {
        finish();
        found = pending_.find(file);
    }
    if (found == pending_.end()) return readFromDisk(file, format);
    return found->second->contents.value_or("");
}

bool SavedFiles::exists(const Path& file) const {
    const auto found = pending_.find(file);
    std::error_code ignored;
    if (found == pending_.end()) return fs::exists(file, ignored);
    return found->second->contents != "";
}

std::set<fs::path> SavedFiles::list(const Path& folder) const {
    std::set<Path> files;
    std::error_code error;
    for (fs::directory_iterator at(folder, error), end; !error && at != end;
         at.increment(error)) {
        const bool isHidden = at->path().filename().string().starts_with('.');
        if (!isHidden && !StoredDocument::isCopy(at->path()))
            files.insert(at->path());
    }
    for (const auto& entry : pending_) {
        if (entry.first != folder / entry.first.filename()) continue;
        files.erase(entry.first);
        if (exists(entry.first)) files.insert(entry.first);
    }
    return files;
}

fs::file_time_type SavedFiles::lastWritten(const Path& file) const {
    using Ticks = fs::file_time_type::duration;
    const auto found = pending_.find(file);
    std::error_code ignored;
    if (found == pending_.end()) return fs::last_write_time(file, ignored);
    return fs::file_time_type::max() -
           Ticks(std::numeric_limits<int>::max() -
                 found->second->steps.back().serial);
}

SavedFiles::Pending& SavedFiles::pendingFor(const Path& file,
                                            const DocumentFormat& format) {
    std::unique_ptr<Pending>& pending = pending_[file];
    if (!pending) pending = std::make_unique<Pending>();
    pending->format = &format;
    pending->isDue = true;
    pending->isOptional = false;
    return *pending;
}

void SavedFiles::update(const Path& file, const DocumentFormat& format,
                        Change change) {
    std::string contents = change(read(file, format));
    Pending& pending = pendingFor(file, format);
    pending.steps.push_back(
        {++lastSerial_, std::make_shared<Change>(std::move(change))});
    pending.contents = std::move(contents);
    startWriting();
}

void SavedFiles::write(const Path& file, const DocumentFormat& format,
                       std::string contents) {
    Pending& pending = pendingFor(file, format);
    pending.dropChanges();
    pending.contents = contents;
    const auto change = std::make_shared<Change>(
        [text = std::move(contents)](const std::string&) { return text; });
    pending.steps.push_back({++lastSerial_, change});
    startWriting();
}

void SavedFiles::writeLater(const Path& file, const DocumentFormat& format,
                            SlowWrite write) {
    Pending& pending = pendingFor(file, format);
    pending.dropChanges();
    pending.contents.reset();
    pending.isOptional = write.isOptional;
    const auto change =
        std::make_shared<Change>([produce = std::move(write.produce),
                                  result = std::optional<std::string>()](
                                     const std::string& old) mutable {
            if (!result) result = produce(old);
            return *result;
        });
    pending.steps.push_back(
        {++lastSerial_, change, std::move(write.afterward)});
    startWriting();
}

void SavedFiles::discardUnsaved(const Path& file) { pending_.erase(file); }

void SavedFiles::startWriting() {
    if (isWriting_) return;
    const auto jobs = std::make_shared<std::vector<Job>>();
    // In the order of the changes, so that the newest file stays the newest.
    std::map<std::int64_t, Path> due;
    for (const auto& [file, pending] : pending_)
        if (pending->isDue) due.emplace(pending->steps.back().serial, file);
    for (const auto& [serial, file] : due) {
        Pending& pending = *pending_.at(file);
        pending.isDue = false;
        jobs->push_back({file, {pending.format, pending.steps}});
    }
    if (jobs->empty()) return;
    isWriting_ = true;
    const Task work = [jobs, worker = worker_.get()] {
        for (Job& job : *jobs)
            job.run(worker);
    };
    const Task done = [this, jobs] {
        for (Job& job : *jobs)
            collect(job);
        jobs->clear();
        isWriting_ = false;
        startWriting();
    };
    if (worker_) return worker_->start(work, done);
    work();
    done();
}

void SavedFiles::collect(Job& job) {
    report(job.report);
    if (!job.work.error) ++writeCount_;
    const auto found = pending_.find(job.file);
    if (found == pending_.end()) return;
    Pending& pending = *found->second;
    const std::int64_t last = job.work.steps.back().serial;
    pending.error = job.work.error;
    if (pending.isOptional) pending.error.reset();
    if (pending.error) {
        // The worker's result includes what other windows have saved.
        if (pending.steps.back().serial == last)
            pending.contents = std::move(job.work.contents);
        return;
    }
    std::erase_if(pending.steps, [last](const Pending::Step& step) {
        return step.serial <= last;
    });
    if (pending.steps.empty()) pending_.erase(found);
}

std::optional<WriteError> SavedFiles::failure() const {
    for (const auto& [file, pending] : pending_)
        if (pending->error) return pending->error;
    return std::nullopt;
}

std::optional<WriteError> SavedFiles::failure(const Path& file) const {
    const auto found = pending_.find(file);
    if (found == pending_.end()) return std::nullopt;
    return found->second->error;
}

void SavedFiles::finish() {
    while (isWriting_ && worker_)
        worker_->wait();
}

std::optional<WriteError> SavedFiles::flush() {
    finish();
    for (const auto& [file, pending] : pending_)
        pending->isDue = true;
    startWriting();
    finish();
    return failure();
}

void SavedFiles::report(const std::string& line) {
    if (line.empty() || !reported_.insert(line).second) return;
    reports_.push_back(line);
    if (listener_) listener_();
}

std::vector<std::string> SavedFiles::takeReports() {
    return std::exchange(reports_, {});
}

}  // namespace lockstep::io
