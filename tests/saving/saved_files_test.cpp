// SPDX-License-Identifier: GPL-3.0-or-later
#include "io/saved_files.h"

#include <gmock/gmock.h>

#include <fstream>
#include <utility>

#include "io/record_file.h"
#include "support/file_size_limit.h"
#include "support/isolation.h"
#include "support/paths.h"

namespace lockstep::io {
namespace {

namespace fs = std::filesystem;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr DocumentFormat notes{"notes", "list of notes", 2, keepCompleteLines};

// Does nothing until the test lets it, so that each order of events can be tried.
class PausedWorker final : public SavedFiles::Worker {
public:
    void start(SavedFiles::Task work, SavedFiles::Task done) override {
        work_ = std::move(work);
        done_ = std::move(done);
    }
    void write() {
        if (work_) std::exchange(work_, {})();
    }
    void wait() override {
        write();
        std::exchange(done_, {})();
    }
    std::shared_ptr<void> lock(const fs::path& /*folder*/) override { return nullptr; }

private:
    SavedFiles::Task work_;
    SavedFiles::Task done_;
};

SavedFiles::Change append(const std::string& line) {
    return [line](const std::string& text) { return text + line + '\n'; };
}

class SavedFilesTest : public ::testing::Test {
protected:
    void putOnDisk(const std::string& bytes) const {
        fs::create_directories(folder);
        std::ofstream(file, std::ios::binary) << bytes;
    }
    std::string onDisk() const { return SavedFiles().read(file, notes); }
    std::vector<std::string> otherFiles() const {
        std::vector<std::string> contents;
        for (const auto& entry : fs::directory_iterator(folder))
            if (entry.path() != file) contents.push_back(testing::readFile(entry.path()));
        return contents;
    }

    testing::OwnHome home;
    fs::path folder = home.folder() / "saved";
    fs::path file = folder / "notes.txt";
    PausedWorker* worker = new PausedWorker;
    SavedFiles files{std::unique_ptr<SavedFiles::Worker>(worker)};
};

TEST_F(SavedFilesTest, AChangeIsVisibleAtOnceAndWrittenWithItsVersionLater) {
    files.update(file, notes, append("a"));
    EXPECT_EQ(files.read(file, notes), "a\n");
    EXPECT_THAT(files.list(folder), ElementsAre(file));
    EXPECT_FALSE(fs::exists(file));
    files.finish();
    EXPECT_EQ(testing::readFile(file), "# lockstep notes 2\na\n# end\n");
    files.remove(file, notes);
    EXPECT_THAT(files.list(folder), IsEmpty());
    files.finish();
    EXPECT_FALSE(fs::exists(file));
}

TEST_F(SavedFilesTest, EachChangeIsAppliedOnceToWhatAnotherWindowHasWritten) {
    files.update(file, notes, append("a"));
    SavedFiles().update(file, notes, append("theirs"));
    worker->write();
    files.update(file, notes, append("b"));
    EXPECT_EQ(files.read(file, notes), "a\nb\n");
    files.finish();
    EXPECT_EQ(files.read(file, notes), "theirs\na\nb\n");
}

TEST_F(SavedFilesTest, AFailedChangeWaitsInMemoryAndKeepsWhatOthersWroteMeanwhile) {
    {
        const testing::FileSizeLimit fullDisk(0);
        files.update(file, notes, append("a"));
        files.update(file, notes, append("b"));
        EXPECT_TRUE(files.flush());
    }
    EXPECT_EQ(files.read(file, notes), "a\nb\n");
    SavedFiles().update(file, notes, append("theirs"));
    EXPECT_FALSE(files.flush());
    EXPECT_EQ(onDisk(), "theirs\na\nb\n");
}

TEST_F(SavedFilesTest, WhatFollowsASlowWriteWaitsForItsSuccess) {
    int produced = 0;
    int followed = 0;
    const auto produce = [&](const std::string&) { return std::to_string(++produced) + '\n'; };
    {
        const testing::FileSizeLimit fullDisk(0);
        files.writeLater(file, notes, {produce, [&] { ++followed; }});
        EXPECT_EQ(produced, 0);
        EXPECT_TRUE(files.flush());
    }
    EXPECT_EQ(files.read(file, notes), "1\n");
    EXPECT_EQ(followed, 0);
    files.writeLater(file, notes, {produce});
    EXPECT_FALSE(files.flush());
    EXPECT_EQ(onDisk(), "2\n");
    EXPECT_EQ(followed, 1);
}

TEST_F(SavedFilesTest, AFileCutOffAnywhereIsKeptAsideAndReportedOnce) {
    const std::string contents = "first\nsecond\n";
    const std::string whole = encodeDocument(notes, contents);
    for (std::size_t size = 1; size < whole.size(); ++size) {
        SCOPED_TRACE(size);
        fs::remove_all(folder);
        putOnDisk(whole.substr(0, size));
        SavedFiles opened;
        const std::string rescued = opened.read(file, notes);
        EXPECT_TRUE(contents.starts_with(rescued));
        EXPECT_EQ(rescued.empty(), size < whole.find("second"));
        EXPECT_EQ(opened.read(file, notes), rescued);
        EXPECT_THAT(opened.takeReports(), ElementsAre(HasSubstr("list of notes was damaged")));
        EXPECT_THAT(otherFiles(), ElementsAre(whole.substr(0, size)));
        EXPECT_EQ(opened.list(folder).size(), rescued.empty() ? 0U : 1U);
    }
}

TEST_F(SavedFilesTest, ReplacingADamagedFileThatWasNeverReadStillKeepsIt) {
    const std::string zeros(100, '\0');
    putOnDisk(zeros);
    files.write(file, notes, "new\n");
    files.finish();
    EXPECT_THAT(files.takeReports(), ElementsAre(HasSubstr(file.string() + ".damaged-")));
    EXPECT_THAT(otherFiles(), ElementsAre(zeros));
}

TEST_F(SavedFilesTest, ADamagedFileStaysInPlaceUntilItsCopyCanBeWritten) {
    putOnDisk("first\nsec");
    const testing::FileSizeLimit fullDisk(0);
    EXPECT_EQ(files.read(file, notes), "first\n");
    files.finish();
    EXPECT_EQ(testing::readFile(file), "first\nsec");
}

TEST_F(SavedFilesTest, AFileFromANewerVersionIsLeftAloneUntilItMustBeWritten) {
    const std::string newer = "# lockstep notes 3\nfrom the future\n# end\n";
    putOnDisk(newer);
    EXPECT_EQ(files.read(file, notes), "");
    files.finish();
    EXPECT_EQ(testing::readFile(file), newer);
    files.update(file, notes, append("a"));
    files.finish();
    EXPECT_THAT(files.takeReports(), ElementsAre(HasSubstr("newer version")));
    EXPECT_THAT(otherFiles(), ElementsAre(newer));
}

TEST_F(SavedFilesTest, OlderFilesAndWindowsLineEndingsAreNotDamage) {
    for (const char* bytes : {"a\nb\n", "# lockstep notes 1\na\nb\n# end\n",
                              "\xEF\xBB\xBF# lockstep notes 2\r\na\r\nb\r\n# end\r\n"}) {
        putOnDisk(bytes);
        EXPECT_EQ(files.read(file, notes), "a\nb\n");
        files.finish();
        EXPECT_EQ(testing::readFile(file), bytes);
    }
    EXPECT_THAT(files.takeReports(), IsEmpty());
}

TEST(MergeRecords, KeepsWhatEitherSideAddedAndDropsWhatEitherRemoved) {
    EXPECT_EQ(mergeRecords("a\nb\nc\n", "ours\nb\nc\n", "theirs\na\nb\n"), "ours\ntheirs\nb\n");
}

}  // namespace
}  // namespace lockstep::io
