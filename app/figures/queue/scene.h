// SPDX-License-Identifier: GPL-3.0-or-later
// The panels of the topic "queue". A piece of work has the same number as a call and as a message.
// Besides servers and keys, a scenario can label "Clients", "Producer" and "message".
#pragma once

#include "figures/kit/tokens.h"
#include "figures/panel.h"
#include "queue/queue.h"

namespace lockstep::figures::queue {

namespace core = lockstep::queue;
using Step = StepOf<core::World>;

// Client, stages and their threads.
Panel callsPanel(const Step& step);
// Producer, queue, consumers and the dead-letter queue.
Panel queuePanel(const Step& step);
// The latest messages to finish, in the order in which they did.
Panel logPanel(const Moment& moment);
Panel totalsPanel(const Step& step);
// The queue and its consumers as a table, for frames of the figure builder.
Panel messagesPanel(const core::World& world, const ViewState& view);

// Draws below the queue's `box`. The height includes the arrow that leads down at `arrowX`.
inline constexpr double deadLetterHeight = 68;
void addDeadLetterQueue(Figure& figure, const Step& step, const Rect& box, double arrowX);

// A message's token: its number, its key, and "!" if it always fails.
Token messageToken(const core::World& world, core::Number number, ItemId id, Phrase description);
// "15 orders per second", if work arrives by itself.
std::vector<Note> arrivalNotes(const core::World& world, const std::string& noun);
// "waited 300 ms", under a sender whose design is being compared with the other one.
std::optional<Note> waitNote(const core::World& world, const core::Answers& answers,
                             const char* fact);

}  // namespace lockstep::figures::queue
