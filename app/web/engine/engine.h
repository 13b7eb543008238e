// SPDX-License-Identifier: GPL-3.0-or-later
// The C++ side of the browser version. It answers each JSON request with one JSON reply.
#pragma once

#include <memory>

#include "web/engine/diagram_input.h"
#include "web/engine/library.h"
#include "web/engine/scorm_session.h"
#include "web/engine/scripts.h"

namespace lockstep::web {

class Engine {
public:
    // Receives a line about the progress of a search, a few times per second.
    using Reporter = std::function<void(const std::string&)>;

    Engine();

    std::string call(const char* request, const Reporter& reporter);

private:
    void addSetupQueries();
    void addOpenCommands();
    void addRunFileRequests();
    // Returns true if the view has changed.
    bool dispatch(const Json& request, msg::Reply& reply);
    // Null if the screen has no such diagram.
    Stage* findStage(std::size_t slot);
    void addDiagrams(msg::Reply& reply);
    void redrawDiagrams();
    std::string openLesson(const request::OpenLesson& request);

    Context context_;
    Library library_{context_};
    ScormSession scorm_{context_};
    std::unique_ptr<Screen> screen_;
    std::shared_ptr<OpenedRun> runFile_;  // kept so that the browser's Back button returns to it
    Commands commands_;
    Queries queries_;
    DiagramRequests input_ = diagramRequests();
    Reporter reporter_;
    std::string error_;  // why the last screen could not be opened
};

}  // namespace lockstep::web
