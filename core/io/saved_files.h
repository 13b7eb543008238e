// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "io/atomic_write.h"
#include "io/document_format.h"

namespace lockstep::io {

// Autosaves every kind of document, in both front ends.
//
// - A change takes effect in memory at once. It is then applied to whatever is
//   on disk, while the folder is locked, so two windows keep each other's work.
// - Each file has a format version, and is replaced atomically.
// - A change that cannot be written stays in memory until flush() succeeds.
// - A damaged file is copied to NAME.damaged-HASH and reported, and reads
//   return the part that is still usable.
class SavedFiles {
public:
    using Path = std::filesystem::path;
    // Turns a file's contents into its new contents. It can be called more than
    // once and on another thread, so it must capture by value and have no side
    // effects. A missing file is empty, and an empty result deletes the file.
    using Change = std::function<std::string(const std::string& contents)>;
    using Task = std::function<void()>;

    // Does the writing on another thread, so that no frame waits for the disk.
    class Worker {
    public:
        virtual ~Worker() = default;
        // Runs `work` there, and later `done` on the calling thread.
        virtual void start(Task work, Task done) = 0;
        // Returns after `done` has run.
        virtual void wait() = 0;
        // Keeps other windows out of a folder until the result is destroyed.
        virtual std::shared_ptr<void> lock(const Path& folder) = 0;
    };

    // Without a worker, each change is written before the call returns.
    explicit SavedFiles(std::unique_ptr<Worker> worker = nullptr);
    ~SavedFiles();
    SavedFiles(const SavedFiles&) = delete;
    SavedFiles& operator=(const SavedFiles&) = delete;

    // Empty if there is no such file.
    std::string read(const Path& file, const DocumentFormat& format);
    bool exists(const Path& file) const;
    // Leaves out hidden files and the copies that were kept aside.
    std::set<Path> list(const Path& folder) const;
    // Only for sorting. Files in memory are newer than any on disk.
    std::filesystem::file_time_type lastWritten(const Path& file) const;

    // For a file that windows share. The folder is created if necessary.
    void update(const Path& file, const DocumentFormat& format, Change change);
    // For a file that only this window writes, or where the latest one wins.
    void write(const Path& file, const DocumentFormat& format,
               std::string contents);
    // The same, for contents that are slow to produce.
    struct SlowWrite {
        Change produce;           // the worker calls it once
        Task afterward = {};      // it runs this once the file is on disk
        bool isOptional = false;  // a failure is neither retried nor reported
    };
    void writeLater(const Path& file, const DocumentFormat& format,
                    SlowWrite write);
    void remove(const Path& file, const DocumentFormat& format) {
        write(file, format, {});
    }
    // Drops the changes that have not been written, and leaves the disk alone.
    void discardUnsaved(const Path& file);

    // Why some change is only in memory, or nothing if no write has failed.
    std::optional<WriteError> failure() const;
    std::optional<WriteError> failure(const Path& file) const;
    // Waits until every change has been written or has failed.
    void finish();
    // Also repeats the writes that have failed, and returns failure().
    std::optional<WriteError> flush();

    // A line for the user about each file that was found damaged or unreadable
    // since the last call.
    std::vector<std::string> takeReports();
    // Called whenever there is a new one, possibly in the middle of a read.
    void setReportListener(Task listener) { listener_ = std::move(listener); }
    // Counts the files that have been written or deleted.
    std::int64_t writeCount() const { return writeCount_; }

private:
    struct Pending;
    struct Job;

    Pending& pendingFor(const Path& file, const DocumentFormat& format);
    std::string readFromDisk(const Path& file, const DocumentFormat& format);
    void report(const std::string& line);
    void startWriting();
    void collect(Job& job);

    std::map<Path, std::unique_ptr<Pending>> pending_;
    std::vector<std::string> reports_;
    std::set<std::string> reported_;
    Task listener_;
    std::int64_t lastSerial_ = 0;
    std::int64_t writeCount_ = 0;
    bool isWriting_ = false;
    std::unique_ptr<Worker> worker_;
};

}  // namespace lockstep::io
