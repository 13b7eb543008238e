// SPDX-License-Identifier: GPL-3.0-or-later
// The ways into and out of the figure builder and the gallery. Both pages are created on first use.
#pragma once

#include <QObject>
#include <QStackedWidget>
#include <vector>

#include "session/run/notifier.h"

class QMenu;

namespace lockstep {
class TopicInterface;
}
namespace lockstep::builder {
struct Document;
}
namespace lockstep::experiment {
struct Findings;
}
namespace lockstep::figures {
class FigureCatalog;
}

namespace lockstep::window {

class Banner;
class BuilderPage;
class FileActions;
class GalleryPage;
class HeaderBar;
class Look;
class Session;
class Settings;
class Workspace;
struct FigureOrigin;
struct FigureSource;

class FigureScreens final : public QObject {
    Q_OBJECT

public:
    // All of these must outlive it.
    struct Parts {
        QStackedWidget& pages;
        Session& session;
        const figures::FigureCatalog& figures;
        const Look& look;
        Settings& settings;
        Banner& banner;
        HeaderBar& header;
        Workspace& workspace;
        FileActions& files;
    };

    explicit FigureScreens(const Parts& parts);

    void showGallery();
    // Call once the topic that newRunRequested() asked for is in the sandbox.
    void prepareNewRun();
    // Starts a figure from the view on screen, or returns to the one whose run is being edited.
    void makeFigure();
    // Starts a figure from a comparison's chart.
    void startFromChart(experiment::Findings findings, const TopicInterface& topic);
    bool open(const FigureSource& source);
    // Autosaves the figure. Returns false if that fails and the user wants to keep it open.
    bool keep();
    // Why the open figure cannot be autosaved at all. Empty if it can.
    QString autosaveError() const;

    // Null until they are first shown.
    BuilderPage* builderPage() { return builder_; }
    GalleryPage* galleryPage() { return gallery_; }
    // The panes on screen, for F6.
    std::vector<QWidget*> areas() const;

Q_SIGNALS:
    void pageRequested(QWidget* page, bool keepsSetUp);
    void workspaceRequested();
    void runOpened();  // a figure's run is in the session, to be edited in the sandbox
    void newRunRequested();
    // The receiver lists the lectures that the figure can be added to.
    void lectureMenuOpening(QMenu& menu, const lockstep::builder::Document& figure);

private:
    // How the sandbox's run relates to the open figure.
    enum class Link { none, source, editing };

    std::optional<builder::Document> copyRunOnScreen();
    void startFromView();
    void resumeWithRun();
    void editRun();
    void closeBuilder();
    bool start(builder::Document document, const FigureOrigin& origin, const QString& trail);
    void offerSavedFile(const QString& path);
    void dropBuilder();
    void showBuilder();
    void setLink(Link link);
    void showTrail();

    Parts parts_;
    BuilderPage* builder_ = nullptr;
    GalleryPage* gallery_ = nullptr;
    QString trail_;  // the breadcrumb's name for where the figure came from
    QMetaObject::Connection discardOffer_;
    Link link_ = Link::none;
    bool startedInWorkspace_ = false;
    bool isRestarting_ = false;
    session::Lifetime lifetime_;
};

}  // namespace lockstep::window
