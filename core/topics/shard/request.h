// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "shard/outbox.h"

namespace lockstep::shard {

// A client asks for a row, by its own copy of the directory. Of a row that is
// kept in copies it writes all, and reads the next. `value` is for a put.
void ask(World& world, ServerId client, Kind kind, Symbol key, Symbol value,
         const Playing& playing);

void receive(Client& client, const Reply& reply, Outbox& out);
void receive(Client& client, const Moved& moved, Outbox& out);
void receive(Client& client, const Ask& ask, Outbox& out);
void receive(Client& client, const TryAgain& tryAgain, Outbox& out);
void receive(Client& client, const Here& here, Outbox& out);
void receive(Client& client, const Lead& lead, Outbox& out);

// Nobody answered in time, or the pause is over.
void retry(Client& client, RequestId id, Outbox& out);

inline constexpr std::uint32_t mostCopies = 16;

// From now on a key that all want stands for so many copies of its row, under
// names of their own; one copy ends it.
void salt(World& world, Symbol key, std::uint32_t copies,
          const Playing& playing);

}  // namespace lockstep::shard
