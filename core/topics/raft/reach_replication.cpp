// SPDX-License-Identifier: GPL-3.0-or-later
// Plays one leader's term: appends, replicates and commits exactly as much as
// the goals call for, by holding back every other message.
#include <algorithm>

#include "raft/raft.h"
#include "raft/reach.h"

namespace lockstep::raft::planning {
namespace {

class Replicator : Context {
public:
    Replicator(const Context& context, const Leadership& leadership)
        : Context(context),
          term_(leadership.term),
          id_(leadership.leader),
          leader_(world.server(id_)),
          log_(termsOf(leader_.log)),
          isFinal_(goalOf(id_).role == Role::leader &&
                   goalOf(id_).endsIn(term_)) {
        log_.resize(std::max(log_.size(), leadership.log.size()), term_);
        for (const ServerId id : world.cluster.servers()) {
            const ServerGoal& wanted = goalOf(id);
            if (id == id_ || wanted.maxTerm < term_ ||
                world.server(id).currentTerm > term_ ||
                id.index >= leader_.peers.size() ||
                (wanted.endsIn(term_) && wanted.role == Role::candidate))
                continue;
            followers_.insert(id);
            chooseLength(leadership, id);
        }
        lengths_[id_.index] = lengthOf(log_);
        for (const ServerId id : world.cluster.servers())
            chooseCommit(id);
    }

    // Every request carries the leader's commit index, so the followers that
    // should know the least go first.
    void play() {
        if (decisions.whether(Choice::order, term_, id_.index))
            appendThrough(lengthOf(log_));
        ServerSet waiting = followers_;
        for (Index index = 0; index <= log_.size(); ++index) {
            if (isCommitPoint(index)) commitThrough(index);
            takeSnapshots(index);
            ServerSet due;
            for (const ServerId id : waiting) {
                if (commits_[id.index] != index) continue;
                due.insert(id);
                waiting.erase(id);
            }
            serve(due);
        }
        if (!goal.hasCommits) appendThrough(lengthOf(log_));
        serve(waiting);
        appendThrough(lengthOf(log_));
        for (const ServerId id : followers_)
            if (isFinal_) adjustProgress(id);
    }

private:
    bool leads() const { return leader_.role == Role::leader; }
    bool stores(ServerId id, Index index) const {
        return index == 0 || world.server(id).log.has(index, log_[index - 1]);
    }

    // The highest index that the follower may acknowledge.
    std::optional<Index> matchLimit(ServerId id) const {
        const ServerGoal& wanted = goalOf(id_);
        if (!isFinal_) return std::nullopt;
        if (wanted.match[id.index]) return wanted.match[id.index];
        if (wanted.next[id.index] > 0U) return *wanted.next[id.index] - 1;
        return std::nullopt;
    }

    void chooseLength(const Leadership& leadership, ServerId id) {
        Index length = schedule.lengthFor(world, leadership, id);
        const bool isOpen = !goal.servers[id.index].log;
        if (isOpen || goalOf(id_).match[id.index])
            length = std::max(length, matchLimit(id).value_or(0));
        length =
            decisions.choose(Choice::length, term_, id.index, log_.size() + 1,
                             std::min(length, lengthOf(log_)));
        while (length < log_.size() && stores(id, length + 1))
            ++length;
        lengths_[id.index] = length;
    }

    // The commit index that the server should have after this term.
    void chooseCommit(ServerId id) {
        const ServerGoal& wanted = goalOf(id);
        if (id != id_ && !followers_.contains(id)) return;
        const Index open = lengthOf(log_) + 1;
        Index commit = open;
        if (wanted.minCommit > 0 || wanted.maxCommit < open)
            commit = std::min(wanted.minCommit, open);
        if (commit > lengths_[id.index] ||
            commit > commonLength(log_, schedule.committed))
            commit = open;
        commit =
            decisions.choose(Choice::commit, term_, id.index, open + 1, commit);
        if (commit != open) commits_[id.index] = commit;
    }

    bool isCommitPoint(Index index) const {
        for (const Server& server : world.servers) {
            const bool isWanted = commits_[server.id.index] == index ||
                                  needsSnapshot(server.id, index);
            if (isWanted && server.commitIndex != index) return true;
        }
        return false;
    }

    void appendEntry() {
        const Index index = leader_.log.lastIndex() + 1;
        Symbols& symbols = world.setup->symbols;
        auto given = goal.commands.find({index, term_});
        if (given == goal.commands.end())
            given = goal.commands.find({index, anyTerm});
        const Symbol command =
            given != goal.commands.end()
                ? given->second
                : symbols.intern("x=" + std::to_string(index));
        // A read makes a new leader append a no-op.
        attempt.act(
            command == Symbol::none
                ? topicAction(RaftVerb::read, id_, fieldOf(symbols.intern("x")))
                : topicAction(RaftVerb::request, id_, fieldOf(command)));
    }

    void noteAppended() const {
        note("{server} extends its log to index {number}.", id_,
             leader_.log.lastIndex());
    }

    void appendThrough(Index end) {
        for (Index last = leader_.log.lastIndex(); last < end; ++last) {
            // A later batch would go past this index.
            ServerSet due;
            for (const ServerId id : followers_) {
                const Index length = lengths_[id.index];
                if (world.dials.batch > 1 && length >= last &&
                    !stores(id, last) &&
                    (length == last || matchLimit(id) == last ||
                     isCommitPoint(last)))
                    due.insert(id);
            }
            if (!due.empty()) noteAppended();
            replicateTo(due, last);
            appendEntry();
        }
        noteAppended();
    }

    MessageId replyFrom(ServerId id, Index low, Index high) const {
        return find<AppendReply>(id, id_, [&](const AppendReply& reply) {
            return reply.term == term_ && reply.success && reply.index >= low &&
                   reply.index <= high;
        });
    }

    // Delivers the request that starts at the follower's nextIndex, and the
    // reply if it is a rejection.
    bool sendNext(ServerId id, Index commit = 0) {
        if (!leads()) return false;
        const Index next = leader_.peers[id.index].nextIndex;
        if (next > log_.size() + 1) return false;
        const bool isRejected = !stores(id, next - 1);
        const auto matches = [&](const AppendEntries& append) {
            return append.term == term_ && append.prevLogIndex + 1 == next &&
                   (isRejected || (append.leaderCommit >= commit &&
                                   append.lastIndex() <= lengths_[id.index]));
        };
        if (find<AppendEntries>(id_, id, matches) == 0) {
            const Index end =
                std::min(leader_.log.lastIndex(), next - 1 + world.dials.batch);
            if (!isRejected && end > lengths_[id.index]) return false;
            attempt.act(topicAction(RaftVerb::heartbeat, id_));
        }
        const MessageId sent = world.cluster.nextMessage;
        if (!deliver(find<AppendEntries>(id_, id, matches))) return false;
        const auto* packet = world.cluster.find(sent);
        const auto* reply =
            packet ? std::get_if<AppendReply>(&packet->body) : nullptr;
        return reply && (reply->success || deliver(sent));
    }

    // Exchanges messages with a follower, which acknowledges at most `limit`.
    void exchangeUntil(ServerId id, Index limit, FunctionRef<bool()> isDone) {
        limit = std::min(limit, matchLimit(id).value_or(limit));
        for (int stalls = 0; stalls < 3 && leads() && !isDone();) {
            const Index next = leader_.peers[id.index].nextIndex;
            // A reply can lead to a commit, which a large batch can do without.
            const bool fitsBatch = world.dials.batch > 1 && goal.hasCommits &&
                                   limit < next - 1 + world.dials.batch;
            const MessageId reply =
                fitsBatch ? 0 : replyFrom(id, next - 1, limit);
            if (!deliver(reply) && !sendNext(id)) return;
            const bool hasMoved =
                leads() && leader_.peers[id.index].nextIndex != next;
            stalls = hasMoved ? 0 : stalls + 1;
        }
    }

    void replicateTo(ServerSet servers, Index index) {
        ServerSet reached;
        for (const ServerId id : servers) {
            if (stores(id, index)) continue;
            exchangeUntil(id, index - 1, [&] { return stores(id, index); });
            if (stores(id, index)) reached.insert(id);
        }
        if (reached.empty()) return noteExchange(servers);
        note("{server} replicates its log through index {number} to {others}.",
             id_, index, reached);
    }

    void noteExchange(ServerSet servers) const {
        if (!servers.empty())
            note("{server} exchanges messages with {others}.", id_, 0, servers);
    }

    void acknowledge(ServerId id, Index index) {
        if (!leads() || leader_.peers[id.index].matchIndex >= index) return;
        const Index limit = matchLimit(id).value_or(UINT32_MAX);
        exchangeUntil(id, index - 1,
                      [&] { return replyFrom(id, index, limit) != 0; });
        if (!deliver(replyFrom(id, index, index)))
            deliver(replyFrom(id, index, limit));
    }

    void commitThrough(Index index) {
        if (leader_.commitIndex >= index) return;
        while (index <= log_.size() && log_[index - 1] != term_ &&
               !world.has(Flaw::commitsOldTerm))
            ++index;
        std::array<ServerSet, 2> groups{};  // the first is asked first
        for (const ServerId id : followers_) {
            const Index length = lengths_[id.index];
            if (length < index || matchLimit(id).value_or(index) < index)
                continue;
            const bool isLast = decisions.whether(
                Choice::order, term_, id.index, length < log_.size());
            groups[isLast ? 1 : 0].insert(id);
        }
        const int replicas = groups[0].size() + groups[1].size() + 1;
        if (index > log_.size() ||
            replicas < world.quorum(leader_.configuration.members()) ||
            (isFinal_ && index > goalOf(id_).maxCommit))
            return;
        appendThrough(index);
        ServerSet asked;
        for (const ServerSet group : groups) {
            for (const ServerId id : group) {
                if (leader_.commitIndex >= index) break;
                acknowledge(id, index);
                asked.insert(id);
            }
        }
        if (leader_.commitIndex < index) return noteExchange(asked);
        note(
            "{server} commits index {number} once it is acknowledged by "
            "{others}.",
            id_, leader_.commitIndex, asked);
    }

    void announceCommit(ServerId id, Index index) {
        const Server& server = world.server(id);
        if (server.commitIndex > std::max(index, goalOf(id).maxCommit))
            reboot(id);
        if (server.commitIndex >= index || leader_.commitIndex < index) return;
        const auto isExact = [&](const AppendEntries& append) {
            return append.term == term_ &&
                   append.lastIndex() <= lengths_[id.index] &&
                   std::min(append.leaderCommit, append.lastIndex()) == index;
        };
        if (!deliver(find<AppendEntries>(id_, id, isExact)))
            sendNext(id, index);
        exchangeUntil(id, index - 1,
                      [&] { return server.commitIndex >= index; });
        if (server.commitIndex < index)
            return noteExchange(ServerSet(1ULL << id.index));
        note("{server} learns that index {number} is committed.", id,
             server.commitIndex);
    }

    // Short logs go first, before the leader has more entries to send.
    void serve(ServerSet servers) {
        for (Index length = 0; length <= log_.size() && !servers.empty();
             ++length) {
            ServerSet group;
            for (const ServerId id : servers)
                if (lengths_[id.index] == length) group.insert(id);
            if (group.empty()) continue;
            appendThrough(length);
            replicateTo(group, length);
            for (const ServerId id : group)
                if (const auto commit = commits_[id.index])
                    announceCommit(id, *commit);
        }
    }

    bool needsSnapshot(ServerId id, Index index) const {
        return index > 0 && goalOf(id).snapshot == index &&
               lengths_[id.index] >= index &&
               world.server(id).log.snapshotIndex() < index;
    }

    void takeSnapshots(Index index) {
        if (leader_.commitIndex < index) return;
        const auto take = [&](ServerId id) {
            if (world.server(id).lastApplied != index) return;
            attempt.act(topicAction(RaftVerb::snapshot, id));
            note("{server} takes a snapshot through index {number}.", id,
                 index);
        };
        for (const ServerId id : followers_) {
            if (!needsSnapshot(id, index)) continue;
            announceCommit(id, index);
            take(id);
        }
        if (!needsSnapshot(id_, index)) return;
        for (const ServerId id : followers_)
            acknowledge(id, std::min(index, lengths_[id.index]));
        noteExchange(followers_);
        take(id_);
    }

    void adjustProgress(ServerId id) {
        const ServerGoal& wanted = goalOf(id_);
        if (const auto match = wanted.match[id.index]) acknowledge(id, *match);
        if (const auto next = wanted.next[id.index]) {
            const auto isLow = [&] {
                return leader_.peers[id.index].nextIndex <= *next;
            };
            exchangeUntil(id, 0, isLow);
            if (leads() && leader_.peers[id.index].nextIndex < *next)
                acknowledge(id, *next - 1);
        }
        if (!leads()) return;
        note("{server}'s nextIndex for {others} is now {number}.", id_,
             leader_.peers[id.index].nextIndex, ServerSet(1ULL << id.index));
    }

    Term term_;
    ServerId id_;
    const Server& leader_;
    Terms log_;     // the leader's, at the end of the term
    bool isFinal_;  // the server should end as the leader of this term
    ServerSet followers_;
    std::array<Index, mostServers> lengths_{};
    std::array<std::optional<Index>, mostServers> commits_{};
};

}  // namespace

void playReplication(const Context& context, const Leadership& leadership) {
    Replicator(context, leadership).play();
}

}  // namespace lockstep::raft::planning
