// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/background_writer.h"

#include <QObject>
#include <QThreadPool>
#include <cstdint>
#include <utility>

#include "window/call_later.h"
#include "window/folder_lock.h"

namespace lockstep::window {

namespace {

class BackgroundWriter final : public io::SavedFiles::Worker {
public:
    BackgroundWriter() { thread_.setMaxThreadCount(1); }

    void start(io::SavedFiles::Task work, io::SavedFiles::Task done) override {
        done_ = std::move(done);
        const std::int64_t job = ++lastJob_;
        thread_.start([this, job, work = std::move(work)] {
            work();
            // By the time this arrives, wait() may have reported the job and begun another.
            callQueued(&receiver_, [this, job] {
                if (job == lastJob_) reportDone();
            });
        });
    }

    void wait() override {
        thread_.waitForDone();
        reportDone();
    }

    std::shared_ptr<void> lock(const std::filesystem::path& folder) override {
        return std::make_shared<FolderLock>(QString::fromStdWString(folder.wstring()));
    }

private:
    void reportDone() {
        if (done_) std::exchange(done_, {})();
    }

    io::SavedFiles::Task done_;
    std::int64_t lastJob_ = 0;
    QObject receiver_;
    QThreadPool thread_;  // last, so that it stops before the rest is destroyed
};

}  // namespace

std::shared_ptr<io::SavedFiles> makeBackgroundFiles() {
    return std::make_shared<io::SavedFiles>(std::make_unique<BackgroundWriter>());
}

}  // namespace lockstep::window
