// SPDX-License-Identifier: GPL-3.0-or-later
// The document's file: saving it, following changes on disk, checking it, and keeping a draft of
// unsaved edits in the data folder.
#pragma once

#include <QFileSystemWatcher>
#include <QLockFile>
#include <QMessageBox>
#include <QObject>
#include <QPointer>
#include <QTimer>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "session/library/shelf.h"

namespace lockstep::window::author {

class Editor;

// Unsaved work from a window that has closed or crashed.
struct Draft {
    QString draftFile;
    QString title;
    QString path;       // of the lesson file; empty if it was never saved
    std::string saved;  // that file's contents when the edits began
    std::string text;
    std::size_t selected = 0;
    std::shared_ptr<QLockFile> lock;  // keeps other windows from offering it
};
// The newest draft that no running window owns.
std::optional<Draft> findAbandonedDraft(io::SavedFiles& files);
// Deletes a draft and its images.
void discardDraft(io::SavedFiles& files, const QString& draftFile);

struct Answer {
    QString label;
    QMessageBox::ButtonRole role;
    std::function<void()> action;
};
// Opens a prompt without blocking. The first answer is the default.
QMessageBox* prompt(QWidget& window, const QString& question, const QString& details,
                    const std::vector<Answer>& answers);

class Files final : public QObject {
    Q_OBJECT

public:
    using Continuation = std::function<void()>;
    struct Problem {
        QString message;
        std::optional<std::size_t> stop;
    };

    explicit Files(Editor& editor);
    ~Files() override;

    // Call after the editor has opened a document. `saved` is what counts as unmodified.
    void track(const QString& path, std::string saved);
    // Takes over the draft that the editor has just opened.
    void adopt(const Draft& draft);
    const QString& path() const { return path_; }
    bool isModified() const;

    // Each calls `then` only after it has succeeded.
    void save(const Continuation& then = {});
    void chooseAndSave(const Continuation& then = {});
    bool saveAs(const QString& path);
    // Asks whether to save or discard any unsaved edits.
    void confirmDiscard(const Continuation& then);

    void writeDraft();
    // New images wait in this folder, beside the draft, until the document is saved.
    QString imageFolder();
    // The document's text, and where its images are.
    lesson::LessonFile lessonFile() const;
    // Reloads the file if it has changed, or asks if there are unsaved edits.
    void checkDisk(const Continuation& afterKeeping = {});

    // What `lockstep check` would report. It is updated shortly after each edit.
    const std::vector<Problem>& problems() const { return problems_; }
    void findProblems();
    // The document as a lesson. If it has errors, reports one and returns null.
    std::shared_ptr<const session::ShelfLesson> toLesson() const;

Q_SIGNALS:
    void statusChanged();

private:
    void noteEdit();
    void claimDraft();
    void watch();
    bool write(const QString& path);
    void reload(const std::string& bytes);
    std::optional<std::string> changeOnDisk() const;
    QString suggestedPath() const;

    Editor& editor_;
    std::shared_ptr<io::SavedFiles> savedFiles_;
    QString path_;
    std::string saved_;
    QString draftFile_;
    std::shared_ptr<QLockFile> draftLock_;
    QFileSystemWatcher watcher_;
    QPointer<QMessageBox> conflict_;
    QTimer draftTimer_;
    QTimer diskTimer_;
    QTimer checkTimer_;
    std::vector<Problem> problems_;
    std::string checkedText_;  // what they were found in
};

// Reads a lesson file for editing. Sets `error` to one line if it cannot be edited.
std::string readForEditing(const QString& path, QString& error);

}  // namespace lockstep::window::author
