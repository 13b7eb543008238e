// SPDX-License-Identifier: GPL-3.0-or-later
// The two generals: a sequence diagram of their messages, and a card with what each one knows.
#include "detector/generals.h"
#include "figures/detector/scene.h"
#include "figures/kit/sequence.h"

namespace lockstep::figures::detector {
namespace {

constexpr double generalRadius = 28;
constexpr double minSequenceHeight = 196;
constexpr double maxExtraHeight = 90;
constexpr double knowledgePitch = 18;
constexpr double cardGap = 10;
constexpr double outcomeHeight = 30;

// The plan, one line for each message that the first general sends, and the decision rule.
double knowledgeHeight(const World& world) {
    const std::uint32_t lines = 2 + (core::plannedMessages(world) + 1) / 2;
    return cardTitleHeight + lines * knowledgePitch + 8;
}

class GeneralsLadder {
public:
    GeneralsLadder(Figure& figure, const Moment& moment, const Rect& area)
        : figure_(figure),
          step_(moment),
          world_(step_.after),
          campaign_(world_.campaign),
          count_(core::plannedMessages(world_)) {
        area_ =
            around(area.center(), {std::min(area.width, 600.0),
                                   std::min(area.height, generalsHeight(world_) + maxExtraHeight)});
        cardWidth_ = (area_.width - cardGap) / 2;
        cardTop_ = area_.bottom() - outcomeHeight - knowledgeHeight(world_);
    }

    void draw() {
        Sequence sequence;
        for (const ServerId id : ServerSet::firstOf(core::generalCount)) {
            SequenceLane lane{{"server", step_.name(id)}, step_.label(id)};
            lane.isDown = !world_.cluster.up(id);
            lane.group = world_.cluster.machine(id).group;
            lane.drawHead = [this, id](Figure& figure, Point center, double radius) {
                addServer(figure, step_, id, center, radius, "general");
            };
            sequence.addLane(std::move(lane));
            addKnowledge(id);
        }
        addEvent(sequence, core::commander, campaign_.at(core::commander).sent > 0,
                 "proposes the attack");
        for (std::uint32_t number = 1; number <= count_; ++number)
            addMessage(sequence, number);
        for (const auto& packet : world_.cluster.packets)
            if (!numberOf(packet)) ++sequence.unlistedMessages;
        sequence.columns = sequence.eventCount;
        sequence.minScale = 0;
        sequence.headRadius = generalRadius;
        drawSequence(figure_, sequence, {area_.x, area_.y, area_.width, cardTop_ - area_.y});
        addLink(sequence.lanes[0].id, sequence.lanes[1].id);
        addOutcome();
    }

private:
    void addLink(const ItemId& upper, const ItemId& lower) {
        const Point from = findMark(figure_, upper.key())->place;
        const Point to = findMark(figure_, lower.key())->place;
        const bool isCutDown = world_.cluster.blocked(serverAt(0), serverAt(1));
        const bool isCutUp = world_.cluster.blocked(serverAt(1), serverAt(0));
        const std::string state =
            world_.cluster.machines[0].group != world_.cluster.machines[1].group ? "partitioned"
            : isCutDown != isCutUp                                               ? "cut one way"
            : isCutDown                                                          ? "cut"
                                                                                 : "working";
        Mark& mark = addMark(figure_, ItemId::link(upper.name(), lower.name()), Role::link,
                             Layer::links, {}, "The link between the generals is " + state + '.');
        mark.add("line", segment(from, to), stroked(Ink::line, 1.6));
        if (isCutDown || isCutUp)
            addPill(mark, "state", state,
                    {area_.x + std::max(from.x - area_.x, pillSize(state).width / 2),
                     (from.y + to.y) / 2},
                    Ink::no);
    }

    // Its number, if the packet belongs to the current attempt.
    std::optional<std::uint32_t> numberOf(const Packet<core::Message>& packet) const {
        const auto* messenger = std::get_if<core::Messenger>(&packet.body);
        if (!messenger || messenger->attempt != campaign_.attempt) return std::nullopt;
        return messenger->number;
    }

    bool isOnItsWay(std::uint32_t number) const {
        for (const auto& packet : world_.cluster.packets)
            if (numberOf(packet) == number) return true;
        for (const auto& packet : world_.at(core::recipientOf(number)).unread)
            if (numberOf(packet) == number) return true;
        return false;
    }

    void addEvent(Sequence& sequence, ServerId general, bool hasHappened,
                  const std::string& action) const {
        const EventNumber number = ++sequence.eventCount;
        SequenceEvent event{{"event", number}, number, general.index};
        if (!hasHappened) event.kind = SequenceEvent::Kind::planned;
        event.description = step_.label(general) + ' ' + action + '.';
        sequence.events.push_back(std::move(event));
    }

    void addMessage(Sequence& sequence, std::uint32_t number) const {
        using Status = SequenceMessage::Status;
        const bool isSent = campaign_.at(core::senderOf(number)).sent >= number;
        const bool hasArrived = campaign_.at(core::recipientOf(number)).received >= number;
        const bool isMissing = isSent && !hasArrived && !isOnItsWay(number);
        const char* state = hasArrived              ? "arrived"
                            : isMissing             ? "did not arrive"
                            : !isSent               ? "not sent"
                            : campaign_.isDecided() ? "too late"
                                                    : "in transit";
        SequenceMessage message{{"message", number},
                                core::senderOf(number).index,
                                core::recipientOf(number).index,
                                number,
                                number + 1};
        message.status = hasArrived  ? Status::delivered
                         : isMissing ? Status::lost
                         : isSent    ? Status::inFlight
                                     : Status::planned;
        message.ink = hasArrived  ? Ink::yes
                      : isMissing ? Ink::no
                      : isSent    ? Ink::request
                                  : Ink::muted;
        message.name = number == 1 ? "1. Attack at dawn"
                                   : fmt::format("{}. Ack of {}{}", number,
                                                 count_ <= 3 ? "message " : "", number - 1);
        message.contents = state;
        message.description = fmt::format("Message {}: {}.", number, state);
        addEvent(sequence, core::recipientOf(number), hasArrived,
                 fmt::format("receives message {}", number));
        // The first packet travels along the arrow, and each duplicate along a copy of it.
        sequence.messages.push_back(message);
        for (const auto& packet : world_.cluster.packets) {
            if (numberOf(packet) != number) continue;
            if (hasArrived || sequence.messages.back().packet > 0)
                sequence.messages.emplace_back(message).id = {"duplicate", packet.id};
            SequenceMessage& flying = sequence.messages.back();
            flying.status = Status::inFlight;
            flying.packet = packet.id;
            flying.sent = packet.sent.count();
            flying.due = packet.due.count();
        }
    }

    // The card depends only on the general's own messages, never on what happened to them.
    void addKnowledge(ServerId id) {
        const core::General& general = campaign_.at(id);
        const bool isFirst = id == core::commander;
        const std::string other =
            shortLabel(step_, isFirst ? core::recipientOf(1) : core::commander);
        std::vector<Note> lines;
        if (isFirst || general.received > 0) {
            lines.push_back({"The plan: attack at dawn", Ink::text});
        } else {
            lines.push_back({"No plan has arrived", Ink::muted});
        }
        for (std::uint32_t sent = isFirst ? 1 : 2; sent <= general.sent; sent += 2) {
            if (general.received > sent) {
                lines.push_back({fmt::format("{} got message {}", other, sent), Ink::text});
            } else {
                lines.push_back(
                    {fmt::format("Did {} get message {}?", other, sent), Ink::candidate});
            }
        }
        const Rect card{isFirst ? area_.x : area_.right() - cardWidth_, cardTop_, cardWidth_,
                        knowledgeHeight(world_)};
        Mark& mark = addTextCard(figure_, {"knowledge", step_.name(id)}, card,
                                 fmt::format("What {} knows", shortLabel(step_, id)), lines);
        mark.of = {"server", step_.name(id)};
        mark.lit = general != step_.before.campaign.at(id);

        const std::uint32_t required = core::requiredMessage(world_, id);
        const std::string rule = required == 0
                                     ? "Rule: always attack"
                                     : fmt::format("Rule: attack if message {} arrives", required);
        const double y = card.bottom() - knowledgePitch - 3;
        mark.add("divider", segment({card.x, y}, {card.right(), y}), stroked(Ink::line, 1));
        addMuted(mark, "rule", rule, {card.x + 10, y + 10}, Anchor::start);
        mark.description += ' ' + rule + '.';
    }

    void addOutcome() {
        const Point place{area_.center().x, area_.bottom() - 11};
        if (!campaign_.isDecided()) {
            const Timer& dawn = campaign_.dawn;
            const std::string text = dawn.running
                                         ? "Dawn in " + shortTime(dawn.due - world_.cluster.now)
                                         : "No attack proposed yet";
            Mark& mark = addMark(figure_, "dawn", Role::note, place, text + '.');
            addPill(mark, "text", text, {});
            if (!dawn.running) return;
            addTimerRing(mark, "left", {pillSize(text).width / 2 + 12, 0}, 6, countdownOf(dawn),
                         Ink::candidate);
            return;
        }
        const bool agree = campaign_.generals[0].decision == campaign_.generals[1].decision;
        for (const ServerId id : ServerSet::firstOf(core::generalCount)) {
            const bool attacks = campaign_.at(id).decision == core::Decision::attack;
            const std::string text = fmt::format("{} {}", shortLabel(step_, id),
                                                 !attacks ? "holds position"
                                                 : agree  ? "attacks and wins"
                                                          : "attacks alone and loses");
            const double side = id == core::commander ? -1 : 1;
            const Ink ink = !attacks ? Ink::muted : agree ? Ink::yes : Ink::no;
            addPillNote(figure_, {"decision", step_.name(id)},
                        place + Point{side * (cardWidth_ + cardGap) / 2, 0},
                        {text, ink, "SERVER.decision"}, text + '.');
        }
    }

    Figure& figure_;
    Step step_;
    const World& world_;
    const core::Campaign& campaign_;
    std::uint32_t count_;
    Rect area_;
    double cardWidth_ = 0;
    double cardTop_ = 0;
};

}  // namespace

double generalsHeight(const World& world) {
    return minSequenceHeight + knowledgeHeight(world) + outcomeHeight;
}

void addGeneralsLadder(Figure& figure, const Moment& moment, const Rect& area) {
    GeneralsLadder(figure, moment, area).draw();
}

}  // namespace lockstep::figures::detector
