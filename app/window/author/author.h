// SPDX-License-Identifier: GPL-3.0-or-later
// The lesson editor's entry points. The editor opens around the sandbox, inside the workspace, and
// handles the workspace's Add stop button itself. Errors go to the banner.
#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <memory>
#include <string>

class QMenu;

namespace lockstep::builder {
struct Document;
}
namespace lockstep::figures {
class FigureCatalog;
}
namespace lockstep::lesson {
struct LessonFile;
}

namespace lockstep::window {

class Banner;
class HeaderBar;
class Look;
class Presenting;
class Session;
class Settings;
class Workspace;

namespace author {
class Editor;
class Files;
}  // namespace author

class Author final : public QObject {
    Q_OBJECT

public:
    // All of these must outlive the Author.
    struct Parts {
        QWidget& window;
        Session& session;
        const figures::FigureCatalog& figures;
        const Look& look;
        Settings& settings;
        Banner& banner;
        HeaderBar& header;
        Workspace& workspace;
        Presenting& presenting;
    };

    explicit Author(const Parts& parts);
    ~Author() override;

    // --- Opening. If another document has unsaved edits, the user is first asked about them.
    // An empty lecture around the run on screen. Requires a run.
    void newLecture();
    // `onOpened` is not called if the file is refused or the user cancels.
    void openFile(const QString& path, std::size_t page = 0,
                  const std::function<void()>& onOpened = {});
    void chooseAndOpenFile(const std::function<void()>& onOpened = {});
    // Opens a lesson at a page, counted from 0. A built-in lesson opens as an unsaved copy.
    void edit(const lesson::LessonFile& file, std::size_t page = 0,
              const std::function<void()>& onOpened = {});
    // Adds the moment on screen to the open document, or to a new lecture. Requires a run.
    void addStop();
    // Lists the open, recent and other lectures. Choosing one opens it and adds the figure as a
    // slide.
    void fillFigureMenu(QMenu& menu, const builder::Document& figure);
    // Offers to restore unsaved work from an earlier session, if there is any. Does not block.
    void offerRecovery();

    // Opening a lesson or another run hides the editor but keeps its document, until resume().
    bool hasDocument() const;
    void suspend();
    void resume();
    // True while the editor is on screen.
    bool isEditing() const;

    // --- These require hasDocument().
    void undo();
    void redo();
    void save();
    void saveAs();
    void present();
    void exportSlides();
    void preview();
    // Asks about unsaved edits, then returns to the plain sandbox.
    void close();

    // Autosaves now. Call it when the window closes: the work is offered at the next start.
    void keepNow();

    // Both require that a document has been opened.
    author::Editor& editor() { return *editor_; }
    author::Files& files() { return *files_; }

Q_SIGNALS:
    // The main window must show the workspace.
    void workspaceRequested();

private:
    void createEditor();
    void openText(const std::string& text, const QString& path, std::size_t page);
    void show();
    void addFigure(const builder::Document& figure, std::size_t index);

    Parts parts_;
    std::unique_ptr<author::Editor> editor_;
    std::unique_ptr<author::Files> files_;
};

}  // namespace lockstep::window
