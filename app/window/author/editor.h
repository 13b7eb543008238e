// SPDX-License-Identifier: GPL-3.0-or-later
// Connects the document to the sandbox: shows the selected stop, captures moments, and turns clicks
// in the diagram into highlights. The panes observe it and make their edits through it.
#pragma once

#include <QObject>
#include <QTimer>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "authoring/document.h"
#include "window/author/author.h"

namespace lockstep::window::author {

using authoring::Document;

class Editor final : public QObject {
    Q_OBJECT

public:
    using Edit = std::function<Document::Error(Document&)>;
    // What a click in the diagram does.
    enum class Tool { act, highlight, callout };

    explicit Editor(const Author::Parts& parts);

    const Author::Parts& parts() const { return parts_; }
    bool hasDocument() const { return document_.has_value(); }
    bool hasStops() const { return document_ && document_->size() > 0; }
    // Requires hasDocument().
    Document& document() { return *document_; }
    // Requires bytes that Document does not refuse.
    void open(std::string_view bytes);
    void close();
    // An inactive editor keeps its document, but leaves the sandbox alone.
    void setActive(bool active);
    bool isActive() const { return isActive_; }

    // Both report errors. The panes are rebuilt after apply(), but not after type().
    bool apply(const Edit& edit);
    void type(const Edit& edit);
    // Like apply(), and then shows the stop that is selected afterward.
    bool applyAndShow(const Edit& edit);

    void select(std::size_t stop);
    void showSelected();
    // Whether the sandbox is at the selected stop's step.
    bool isAtStop() const;

    // Whether the selected stop is a slide without a diagram.
    bool isStaticSelected() const {
        return hasStops() && document_->isStatic(document_->selected());
    }

    void addStop();
    void addSlides(const std::vector<authoring::NewSlide>& slides, std::size_t index);
    void useCurrentMoment();
    void duplicateStop();
    void removeStop();
    void moveStop(std::size_t to);
    void undo();
    void redo();
    std::vector<authoring::Proposal> proposals(bool inDiagram);

    // The panels on screen. They belong to the selected stop while the sandbox is at that stop,
    // and otherwise to the next stop that is added.
    const std::vector<std::string>& panels() const { return panels_; }
    std::vector<std::string> availablePanels() const;
    void showPanel(const std::string& name, bool shown);

    Tool tool() const { return tool_; }
    void setTool(Tool tool);
    void toggleHighlight(const std::string& item);

Q_SIGNALS:
    // Another document or selection, or any edit other than typing.
    void changed();
    void typed();
    // The position in the sandbox, its panels or the tool may have changed.
    void viewChanged();
    void selectionShown();
    void stopAdded();
    void calloutAdded();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool report(const Document::Error& error);
    std::vector<std::string> panelsOf(const Timeline& run, bool withExtras = false) const;
    std::vector<std::string> existingPanels() const;
    authoring::RunPath currentMoment();
    void showMoment();
    void followRun();
    void locateStops();
    void updateView();
    void takeDefaultPanels();
    bool takeClick(const QString& markId);

    Author::Parts parts_;
    std::optional<Document> document_;
    bool isActive_ = false;
    Tool tool_ = Tool::act;
    std::vector<std::string> panels_;
    const TopicInfo* panelsTopic_ = nullptr;
    lesson::Emphasis emphasis_;  // of the selected stop
    // Whether the sandbox's branch passes through each stop. Finding out replays the run, so this
    // is updated at intervals while steps are only being appended.
    std::vector<bool> isOnBranch_;
    int locatedBranch_ = 0;
    QTimer locateTimer_;
    bool wasAtStop_ = false;
    QString lastError_;
};

}  // namespace lockstep::window::author
