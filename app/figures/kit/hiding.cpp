// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/hiding.h"

#include <algorithm>
#include <cctype>
#include <limits>

#include "drawing/item_children.h"

namespace lockstep::figures {
namespace {

bool isHiddenNode(const Edits& edits, std::string_view name) {
    return !name.empty() && edits.hidden.contains(ItemId("server", name).key());
}

SequenceLines authorLines(const std::string& label) {
    SequenceLines lines(1);
    for (const char letter : label) {
        if (letter == '\n')
            lines.emplace_back();
        else
            lines.back().text += letter;
    }
    return lines;
}

void rewordLines(SequenceLines& lines, const ItemId& item, const Edits& edits) {
    for (SequenceText& line : lines)
        renumberBallots(line.text.text, line.text.spoilers, edits);
    const std::string* label = editedLabel(edits, item);
    if (!label || (!lines.empty() && lines[0].isBlank())) return;
    SequenceLines edited = label->empty() ? SequenceLines() : authorLines(*label);
    for (std::size_t i = 0; i < std::min(lines.size(), edited.size()); ++i) {
        edited[i].ink = lines[i].ink;
        edited[i].size = lines[i].size;
        // A worksheet must still leave the answer out.
        if (!lines[i].text.spoilers.empty())
            edited[i].text = revealing(lines[i].text.spoilers[0].fact, edited[i].text.text, "?");
    }
    lines = std::move(edited);
}

// Of the messages with the same `labelId`, only the one that is labeled first gets it.
ItemId labelItemOf(const SequenceMessage& message, const Sequence& sequence) {
    const auto position = [](const SequenceMessage& one) {
        if (!one.isReply) return one.sentAt;
        return one.endedAt > 0 ? one.endedAt : std::numeric_limits<EventNumber>::max();
    };
    const auto precedes = [&](const SequenceMessage& other) {
        return other.labelId == message.labelId &&
               std::pair(position(other), &other) < std::pair(position(message), &message);
    };
    const bool isOwner = !message.labelId.empty() &&
                         std::none_of(sequence.messages.begin(), sequence.messages.end(), precedes);
    return isOwner ? message.labelId : message.id.child("label");
}

// Returns the events at the ends of the messages that it removes.
std::set<EventNumber> removeHiddenMessages(Sequence& sequence, const Edits& edits,
                                           const std::vector<bool>& isLaneHidden,
                                           const std::set<EventNumber>& removedEvents) {
    // A message that is lost as it is sent has no kind, so it goes with the rest of its broadcast.
    std::set<EventNumber> hiddenBroadcasts;
    for (const SequenceMessage& one : sequence.messages)
        if (edits.hidden.contains(one.kind)) hiddenBroadcasts.insert(one.sentAt);
    std::set<EventNumber> ends;
    std::erase_if(sequence.messages, [&](const SequenceMessage& one) {
        const bool isKindHidden =
            one.kind.empty() ? one.sentAt == one.endedAt && hiddenBroadcasts.contains(one.sentAt)
                             : edits.hidden.contains(one.kind);
        const bool isHidden = isKindHidden || isLaneHidden[one.from] || isLaneHidden[one.to] ||
                              isHiddenItem(edits, one.id) || removedEvents.contains(one.sentAt) ||
                              removedEvents.contains(one.endedAt);
        if (isHidden) ends.insert({one.sentAt, one.endedAt});
        return isHidden;
    });
    return ends;
}

}  // namespace

std::string hiddenNameOf(const ItemId& item) {
    const std::string_view kind = item.kind();
    if (kind == "earlier" || kind == "omitted" || kind == "partition") return std::string(kind);
    if (kind == "column") return ItemId("column", item.name()).key();
    const auto number = item.number();
    if (number && (kind == "message" || kind == "packet" || kind == "lost"))
        return ItemId("message", *number).key();
    return item.key();
}

bool isHiddenItem(const Edits& edits, const ItemId& item) {
    if (edits.hidden.empty() || item.empty()) return false;
    if (edits.hidden.contains(item.key()) || edits.hidden.contains(hiddenNameOf(item))) return true;
    // A name without a slash may be a kind of message, which has no children.
    for (const std::string& name : edits.hidden)
        if (name.find('/') != std::string::npos && isDescendantOf(item, name)) return true;
    if (item.kind() == "side") return false;  // its letter is not a node's name
    if (item.kind() == "channel" || item.kind() == "note") {
        for (const std::string& name : edits.hidden) {
            if (isHiddenNode(edits, name) &&
                (item.name().starts_with(name + '-') || item.name().ends_with('-' + name)))
                return true;
        }
    }
    return isHiddenNode(edits, item.name(0)) || isHiddenNode(edits, item.name(1));
}

const std::string* editedLabel(const Edits& edits, const ItemId& item) {
    const auto found = edits.labels.find(item.key());
    return found == edits.labels.end() ? nullptr : &found->second;
}

void renumberBallots(std::string& words, std::vector<Spoiler>& spoilers, const Edits& edits) {
    constexpr std::size_t maxDigits = 10;
    const auto byteAt = [&](std::size_t i) { return static_cast<unsigned char>(words[i]); };
    for (const Edits::BallotOwner& owner : edits.ballotOwners) {
        const std::string suffix = '.' + owner.label;
        for (std::size_t dot = words.find(suffix); dot != std::string::npos;
             dot = words.find(suffix, dot + 1)) {
            const std::size_t end = dot + suffix.size();
            std::size_t begin = dot;
            while (begin > 0 && std::isdigit(byteAt(begin - 1)))
                --begin;
            if (begin == dot || dot - begin > maxDigits || std::isalnum(byteAt(end))) continue;
            const long long round = std::stoll(words.substr(begin, dot - begin));
            const std::string number = std::to_string(owner.first + (round - 1) * owner.stride);
            words.replace(begin, end - begin, number);
            for (Spoiler& spoiler : spoilers) {
                if (spoiler.begin + spoiler.size < end) continue;
                std::size_t& affected = spoiler.begin >= end ? spoiler.begin : spoiler.size;
                affected = affected + number.size() - (end - begin);
            }
        }
    }
}

void applyEdits(Figure& figure, const Edits& edits) {
    std::erase_if(figure.marks, [&](const Mark& mark) {
        return isHiddenItem(edits, mark.id) || isHiddenItem(edits, mark.of);
    });
    for (Mark& mark : figure.marks) {
        renumberBallots(mark.description.text, mark.description.spoilers, edits);
        for (Part& piece : mark.parts)
            if (auto* run = std::get_if<Text>(&piece.shape))
                renumberBallots(run->words, piece.spoilers, edits);
    }
}

void keepOnlySteps(Sequence& sequence, const std::vector<Step>& steps) {
    if (steps.empty()) return;
    const auto isKept = [&](Step step) {
        return std::binary_search(steps.begin(), steps.end(), step);
    };
    std::erase_if(sequence.messages, [&](const SequenceMessage& one) {
        return !isKept(one.endedAt) || (one.sentAt > 0 && !isKept(one.sentAt));
    });
    std::vector<bool> isUsed(sequence.lanes.size());
    for (const SequenceMessage& one : sequence.messages)
        isUsed[one.from] = isUsed[one.to] = true;
    for (const SequenceEvent& event : sequence.events)
        if (isKept(event.number)) isUsed[event.lane] = true;
    // Without its crashes and restarts, a line would be dotted at the wrong times.
    std::erase_if(sequence.events, [&](const SequenceEvent& event) {
        return !isKept(event.number) && !event.isOnCut && !(event.isGiven && isUsed[event.lane]);
    });
}

void hideInSequence(Sequence& sequence, const Edits& edits) {
    if (edits.hidden.empty() || sequence.rows.empty()) return;
    std::vector<bool> isLaneHidden(sequence.lanes.size());
    for (std::size_t i = 0; i < sequence.lanes.size(); ++i)
        isLaneHidden[i] = isHiddenItem(edits, sequence.lanes[i].id);
    const std::size_t top = sequence.rows.front();
    std::erase_if(sequence.rows, [&](std::size_t lane) -> bool { return isLaneHidden[lane]; });
    if (sequence.rows.empty()) sequence.rows = {top};  // the layout needs one

    std::set<EventNumber> removed;
    std::set<EventNumber> bare;  // these stay only as the ends of arrows
    for (SequenceEvent& event : sequence.events) {
        const bool isGlobal = event.kind == SequenceEvent::Kind::global;
        if (isGlobal) event.lane = sequence.rows.front();
        if (!isGlobal && isLaneHidden[event.lane]) removed.insert(event.number);
        if (isHiddenItem(edits, {"labels", event.id.shortKey()})) event.labels.clear();
        if (event.received > 0 && sequence.eventRadius == 0) bare.insert(event.number);
        if (!isHiddenItem(edits, event.id)) continue;
        event.state.clear();
        event.reason = {};
        event.answer = SequenceEvent::Answer::none;
        event.labels.clear();
        const bool takesArrows =
            sequence.eventRadius > 0 || event.kind == SequenceEvent::Kind::loss;
        (takesArrows ? removed : bare).insert(event.number);
    }
    const std::set<EventNumber> ends = removeHiddenMessages(sequence, edits, isLaneHidden, removed);
    if (sequence.eventRadius == 0) bare.insert(ends.begin(), ends.end());
    for (const SequenceMessage& one : sequence.messages) {
        bare.erase(one.sentAt);
        bare.erase(one.endedAt);
    }
    std::erase_if(sequence.events, [&](const SequenceEvent& event) {
        const bool matters = !event.state.empty() || !event.labels.empty() || event.isGiven ||
                             event.isOnCut || !event.request.empty() || !event.response.empty();
        return removed.contains(event.number) || (bare.contains(event.number) && !matters);
    });
    if (edits.hidden.contains("cut")) sequence.cut.clear();
    if (edits.hidden.contains("earlier")) sequence.earlierEvents = 0;
    if (edits.hidden.contains("omitted")) sequence.unlistedMessages = 0;
}

void editSequence(Sequence& sequence, const Edits* edits) {
    if (!edits) return;
    hideInSequence(sequence, *edits);
    // Before the layout, which would otherwise keep space for the longer notation.
    std::vector<Spoiler> none;
    const auto renumber = [&](Phrase& text) { renumberBallots(text.text, text.spoilers, *edits); };
    for (SequenceEvent& event : sequence.events) {
        for (SequenceLines* lines : {&event.state, &event.labels, &event.caption})
            for (SequenceText& line : *lines)
                renumber(line.text);
        renumber(event.reason);
        for (SequencePhase* phase : {&event.opens, &event.decides}) {
            renumberBallots(phase->title, none, *edits);
            renumber(phase->text);
        }
    }
    for (SequenceLane& lane : sequence.lanes) {
        if (!editedLabel(*edits, lane.id)) continue;
        lane.notes.insert(lane.notes.begin(), SequenceText{lane.label});
        rewordLines(lane.notes, lane.id, *edits);
        if (lane.notes.empty()) continue;
        lane.label = lane.notes.front().text.text;
        lane.notes.erase(lane.notes.begin());
    }
    for (SequenceEvent& event : sequence.events) {
        // An author's text takes the place of the symbol.
        if (editedLabel(*edits, event.id)) event.answer = SequenceEvent::Answer::none;
        if (!isHiddenItem(*edits, event.id)) rewordLines(event.state, event.id, *edits);
        if (!event.labels.empty())
            rewordLines(event.labels, {"labels", event.id.shortKey()}, *edits);
    }
    for (SequenceMessage& message : sequence.messages) {
        renumber(message.contents);
        const ItemId item = labelItemOf(message, sequence);
        if (const std::string* label = editedLabel(*edits, item))
            message.customLabel = authorLines(*label);
        if (isHiddenItem(*edits, item)) message.customLabel = authorLines("");
    }
}

void hideWithNodes(Panel& panel, const ViewState& view,
                   const std::function<std::string(const ItemId&)>& nodeOf) {
    if (!view.edits || view.edits->hidden.empty()) return;
    panel.draw = [draw = panel.draw, edits = view.edits, nodeOf](Figure& figure, const Rect& area) {
        draw(figure, area);
        std::erase_if(figure.marks, [&](const Mark& mark) {
            return mark.id.number() && isHiddenNode(*edits, nodeOf(mark.id));
        });
    };
}

void editTraffic(GraphTraffic& traffic, const Edits* edits) {
    if (!edits) return;
    std::erase_if(traffic.messages,
                  [&](const GraphMessage& message) { return isHiddenItem(*edits, message.id); });
    for (GraphMessage& message : traffic.messages)
        message.customLabel = editedLabel(*edits, message.id.child("label"));
}

NodeGraph withoutHiddenNodes(NodeGraph graph, const Edits* edits) {
    const auto isHidden = [&](const NodeGraph::Node& node) {
        return edits && isHiddenNode(*edits, node.name);
    };
    if (!std::all_of(graph.nodes.begin(), graph.nodes.end(), isHidden))
        std::erase_if(graph.nodes, isHidden);
    return graph;
}

void layOutVisibleNodes(NodeGraph& graph, const Edits* edits) {
    constexpr Point farAway{-2000, -2000};
    std::vector<NodeGraph::Node> all = graph.nodes;
    graph = withoutHiddenNodes(graph, edits);
    layOut(graph);
    if (!edits || graph.nodes.size() == all.size()) return;
    std::vector<std::size_t> indexes;
    for (std::size_t i = 0; i < all.size(); ++i) {
        all[i].center = farAway;
        if (isHiddenNode(*edits, all[i].name)) continue;
        all[i] = graph.nodes[indexes.size()];
        indexes.push_back(i);
    }
    for (NodeGraph::Group& group : graph.groups)
        for (std::size_t& member : group.members)
            member = indexes[member];
    graph.nodes = std::move(all);
}

std::vector<Quorum> visibleQuorums(std::vector<Quorum> quorums, const NodeGraph& graph,
                                   const Edits* edits, std::size_t first) {
    if (!edits) return quorums;
    const auto isHidden = [&](std::size_t member) {
        return isHiddenNode(*edits, graph.nodes[first + member].name);
    };
    std::erase_if(quorums, [&](const Quorum& quorum) {
        return isHiddenItem(*edits, quorum.id.child("outline")) ||
               std::any_of(quorum.members.begin(), quorum.members.end(), isHidden);
    });
    return quorums;
}

}  // namespace lockstep::figures
