// SPDX-License-Identifier: GPL-3.0-or-later
// Servers around a ring, and the network between them: links, what cuts them, the sides of a
// partition, and messages on their way with the words beside them.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "figures/names.h"
#include "figures/node_graph.h"

namespace lockstep::figures {

struct ServerRing {
    struct Server {
        std::string name;
        Point place;
        Rect plate;  // of words below it
        bool up = true;
        std::uint64_t cutTo = 0;  // the servers that its messages do not reach
        int side = 0;             // of a partition
    };
    std::vector<Server> servers;
    Rect area;
    double rim = 42;  // the radius of a server with what runs around it: links end there
    bool partitioned = false;
    std::function<bool(std::size_t, std::size_t)> isLinked = {};  // empty: all are

    std::size_t size() const { return servers.size(); }
    bool isCut(std::size_t from, std::size_t to) const {
        return (servers[from].cutTo >> to & 1U) != 0;
    }
};

void addLinks(Figure& figure, const ServerRing& ring);
void addSides(Figure& figure, const ServerRing& ring);

// A message as it is drawn.
struct FlyingMessage {
    MessageId id = 0;
    ServerId from;
    ServerId to;
    lockstep::Time sent{};
    lockstep::Time due{};
    PacketLook look = PacketLook::request;
    std::string label = {};
    std::string description = {};
    std::string tip = {};
    int rank = 1;  // the words of lower ones choose first
    bool isNew = false;
};

// Between something else that flies and a label.
inline constexpr double labelGap = 10;
inline constexpr std::size_t mostLabels = 48;

// `until` is when something is due next.
void addMessages(Figure& figure, const ServerRing& ring, const std::vector<FlyingMessage>& messages,
                 drawing::Time until, std::vector<Label>& labels);

// What the events of the step say to be lost; `find` knows the messages from before it.
using FindMessage = std::function<std::optional<FlyingMessage>(MessageId)>;
void addLostMessages(Figure& figure, const ServerRing& ring, const Events& events,
                     const FindMessage& find, std::vector<Label>& labels);

// The labels where they cover neither servers nor crosses.
void addLabels(Figure& figure, const ServerRing& ring, std::vector<Label> labels,
               drawing::Time until);

}  // namespace lockstep::figures
