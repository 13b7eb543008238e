// SPDX-License-Identifier: GPL-3.0-or-later
// Uses the diagram as a front end does:
//
//     Driver user("topic raft\nservers 3");
//     user.openMenu("server/S1");
//     user.press("Crash");
//
// Items are the keys of marks. A missing item, field or button fails the test.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "session/run/simulation.h"

namespace lockstep::testing {

class Driver : public session::Simulation {
public:
    // Plays a script to its end.
    explicit Driver(const std::string& source, drawing::Size size = {1100, 560});

    const figures::TopicFigures& topic() const;
    void openSetUp();

    // Builds the figure again. Figures stay valid as long as the driver.
    const drawing::Figure& figure();
    bool has(const std::string& item);
    drawing::Point centerOf(const std::string& item);
    // The item's texts, separated by spaces.
    std::string textOf(const std::string& item);

    // --- The pointer. It fails if other marks cover the item completely.
    void click(const std::string& item);
    std::string hintOf(const std::string& item);
    void clickAt(drawing::Point at);
    void openMenu(const std::string& item);
    void drag(const std::string& item, const std::string& target);
    void dragTo(const std::string& item, drawing::Point to);
    void dragAlong(const std::vector<drawing::Point>& path, bool releases = true);

    // --- The open form, by label.
    std::vector<std::string> buttons() const;
    void press(const std::string& button);
    // A choice can be given by its value or its label.
    void fill(const std::string& field, const std::string& value);
    // Both return the form's error. type() clicks the item, fills in the first field and submits.
    std::string submit();
    std::string type(const std::string& item, const std::string& value);

    // --- The draft while Set up is open, and otherwise the run.
    const Timeline& timeline() const;
    std::string fact(const std::string& name) const;
    std::string header() const;

    figures::View view;
    std::vector<std::string> messages;  // from the status line

private:
    drawing::Point pointOn(const std::string& item);

    std::vector<std::shared_ptr<const drawing::Figure>> figures_;
};

}  // namespace lockstep::testing
