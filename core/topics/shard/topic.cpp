// SPDX-License-Identifier: GPL-3.0-or-later
#include "shard/topic.h"

#include "catalog/catalog.h"
#include "explorer/explorer.h"
#include "kernel/adapter.h"
#include "shard/events.h"

namespace lockstep::shard {
namespace {

std::vector<DeclaredDial<World>> dials() {
    using Dial = DialOf<&World::dials>;
    return {
        Dial("directory", &Dials::scheme, "ring slots range modulo",
             "How keys are given to shards: by a hash ring, by 16384 hash "
             "slots, by ranges of keys, or by the remainder of the number in a "
             "key, divided by the number of shards.")
            .inHead(),
        Dial("clients", &Dials::clients, {1, mostClients},
             "How many clients there are, each with a copy of the directory.")
            .inHead(),
        Dial("timeout", &Dials::timeout, {1'000, 60 * dialSecond},
             "How long to wait for an answer before the same message is sent "
             "again."),
        Dial("bounds", &Dials::bounds,
             "By range: the keys at which ranges begin, one fewer than there "
             "are shards. even divides the alphabet evenly.")
            .orUnset("even")
            .inHead(),
        Dial("replicas", &Dials::replicas, {1, mostReplicas},
             "How many servers hold the rows of a shard: one, or a primary and "
             "its "
             "followers.")
            .inHead(),
        Dial("detection", &Dials::detection, {3'000, 60 * dialSecond},
             "How long a follower hears nothing from its primary before it "
             "asks to take its place."),
    };
}

std::vector<FlawSpec> flaws() {
    return {
        {"no-redirect", "A shard serves rows that it does not own",
         "It answers from the rows it has, whoever owns them now. So reads "
         "miss what has moved, and writes go where nobody looks.",
         true},
        {"half-write", "A write over two shards is not coordinated",
         "Each shard is told to write without being asked first. So one half "
         "can be read without the other, and the other may never come.",
         true},
        {"unknown-shard", "Nobody checks whether a shard exists",
         "A write for a missing shard is reported as done, although nobody has "
         "done it.",
         true},
        {"unlocked-move", "Rows can be written while they move",
         "The old owner changes a row that it has already sent, and then "
         "deletes it. The write is lost.",
         true},
        {"decides-alone", "A shard that has voted yes gives up waiting",
         "It aborts its half by itself, while the other half is committed.",
         true},
        {"early-answer", "A primary answers before its followers have a copy",
         "A write is acknowledged although only one server has it. If that "
         "server crashes, its follower leads without the write.",
         true},
        {"old-primary", "Followers obey a primary whose epoch is over",
         "A primary that has been replaced, and does not know it, continues "
         "and overwrites what the new one has acknowledged.",
         true},
    };
}

std::vector<ProtocolRule> ofOwners() {
    return {
        {"Find the place",
         "A key's place is its slot, CRC16 modulo 16384, or its hash on a "
         "ring, or the key itself.",
         "Redis Cluster, Key distribution model", "shard/hash_slot#hash-slot",
         "shard.requested"},
        {"Use the client's own directory",
         "A client has a copy of the directory and asks the shard that it "
         "names, and nobody else.",
         "Redis Cluster, MOVED redirection", "shard/request#look-up",
         "shard.requested"},
        {"Serve, or say where to go",
         "The owner serves the request. Any other shard redirects the client.",
         "Redis Cluster, Redirection and resharding",
         "shard/serve#serve-request", "shard.served"},
        {"MOVED: remember it",
         "The place has a different owner now. The client corrects its copy of "
         "the directory.",
         "Redis Cluster, MOVED redirection", "shard/request#follow-moved",
         "shard.cache_healed"},
        {"ASK: just this once",
         "The place is moving, and this row is no longer here. The client does "
         "not change its copy.",
         "Redis Cluster, ASK redirection", "shard/request#follow-ask",
         "shard.ask_followed"},
        {"Move row by row",
         "The owner sends a row, locks it until the target has stored it, and "
         "then deletes its own copy.",
         "Redis Cluster, Live reconfiguration", "shard/move#next-row",
         "shard.row_sent"},
        {"Hand over the place",
         "After the last row the target takes over the place, with a higher "
         "epoch.",
         "Redis Cluster, configEpoch", "shard/move#take-over",
         "shard.owner_changed"},
        {"The newest information counts",
         "If two shards name different owners, the one with the higher epoch "
         "is right.",
         "Redis Cluster, configEpoch", "shard/directory#learn-owner",
         "shard.news"},
    };
}

std::vector<ProtocolRule> ofReplicas() {
    return {
        {"Answer nothing that can be lost",
         "A primary answers, even a read, only when all its followers have its "
         "copy.",
         "Scales and others 2010, output rule", "shard/outbox#output-rule",
         "shard.released"},
        {"Suspect a silent primary",
         "A follower that hears nothing asks the router to let it lead.",
         "Lin and others 2008, PacificA", "shard/replicate#suspect",
         "shard.suspected"},
        {"One view per epoch",
         "The router writes down who leads and who follows. If there are two "
         "proposals for an epoch, the first counts.",
         "Lin and others 2008, PacificA", "shard/replicate#decide-view",
         "shard.view_decided"},
        {"An old epoch is over",
         "Servers in a newer epoch refuse copies from an older primary.",
         "Lin and others 2008, PacificA", "shard/replicate#store-copy",
         "shard.copy_refused"},
        {"Come back and catch up",
         "A server that was away first gets everything as a follower. Only "
         "then does the router let it in.",
         "Lin and others 2008, PacificA", "shard/replicate#join",
         "shard.joining"},
    };
}

std::vector<ProtocolRule> ofAllShards() {
    return {
        {"Scatter, gather",
         "A scan asks all shards that can have such rows, and waits for the "
         "slowest.",
         "Dean and Barroso 2013", "shard/scan#scatter", "shard.scan_ended"},
        {"Answers must fit",
         "The answer for each place has to come from its owner. Otherwise the "
         "scan starts over.",
         "", "shard/scan#gather-fit", "shard.scan_repeated"},
        {"Prepare",
         "In a write over two shards, each one says whether it can write, and "
         "holds its row.",
         "Gray 1978", "shard/transaction#vote", "shard.prepared"},
        {"Decide",
         "When both have said yes, the router writes the decision down, and "
         "then tells them.",
         "Gray 1978", "shard/transaction#decide-commit",
         "shard.commit_decided"},
        {"Blocked",
         "A shard that has voted yes can do nothing until the router tells it "
         "the decision.",
         "Skeen 1981", "shard/transaction#blocked", "shard.blocked"},
    };
}

std::vector<ProtocolRule> protocol() {
    std::vector<ProtocolRule> rules = ofOwners();
    for (const auto& more : {ofReplicas(), ofAllShards()})
        rules.insert(rules.end(), more.begin(), more.end());
    return rules;
}

// From where the explorer finds what each flaw breaks: from the start it would
// take too many steps, or what nobody does there.
std::vector<explorer::Trial> trials() {
    const std::string nothingElse = "put=0,get=0,move=0";
    const std::string slots = "servers 3\ndirectory slots\n";
    const std::string replicated = "servers 1\ndirectory slots\nreplicas 2\n";
    const std::string writesBoth =
        "put foo 0\nput hello 0\nsettle\nput-both foo=1 hello=1\n";
    return {
        {"no-redirect", nothingElse, slots,
         "put foo 1\nsettle\nmove 12182 S3 S1\nsettle\nget foo\n",
         "Begins where the slot of foo has moved from S3 to S1, and C1, which "
         "does not know, asks S3."},
        {"half-write", nothingElse, slots, writesBoth,
         "Begins where foo and hello, on two shards, are to be 1."},
        {"unknown-shard", "put=1,get=0,move=0", slots, "remove S3\nrun 1 s\n",
         "Begins where S3 has left, and C1 does not know."},
        {"unlocked-move", nothingElse, slots,
         "put foo 1\nsettle\nmove 12182 S3 S1\ndeliver import S3->S1\n"
         "deliver ready S1->S3\nput foo 2\n",
         "Begins where S3 has sent the row foo to S1, and C1 writes it."},
        {"decides-alone", nothingElse + ",resend=1", slots, writesBoth,
         "Begins where foo and hello, on two shards, are to be 1."},
        {"early-answer", "put=1,get=0,move=0", replicated, "",
         "Begins with one shard of two servers."},
        {"old-primary", "put=1,get=0,move=0,suspect=1", replicated, "",
         "Begins with one shard of two servers, one of which may suspect the "
         "other."},
    };
}

// A gauge of each server that holds rows.
template <class Read>
std::optional<double> gaugeOf(const World& world, ServerId server, Read read) {
    const Shard* shard = world.shardOn(server);
    if (!shard) return std::nullopt;
    return static_cast<double>(read(*shard));
}

std::vector<DeclaredGauge<World>> gauges() {
    return {
        {"rows", "Rows of each shard", "rows",
         [](const World& world, ServerId server) {
             return gaugeOf(world, server, [](const Shard& shard) {
                 return shard.store.live();
             });
         }},
        {"requests", "Requests to each shard", "requests",
         [](const World& world, ServerId server) {
             return gaugeOf(world, server,
                            [](const Shard& shard) { return shard.requests; });
         }},
        {"redirects", "Redirects followed", "", gauge<&World::redirects>},
    };
}

std::vector<const char*> notes() {
    return {
        "The servers of the head are the shards. If there are three, S4 to S9 "
        "may join, in that order. The router is R; the clients are C1, C2 and "
        "so on, and the one that client named last puts, gets and deletes.",
        "A key or a value has 250 bytes at most. The ring has 160 points for "
        "each shard and uses xxHash64, as the topic ring does.",
        "With replicas 3 the shard S1 has the servers S1, which leads at "
        "first, S1b and S1c. A command that names a shard says S1, whoever "
        "leads. All shards together have 12 servers at most.",
        "A primary answers, even a read, only when all its followers have its "
        "copy. After two timeouts without an answer it asks the router to "
        "continue without that follower. A follower that hears nothing for the "
        "detection time asks the router to let it lead.",
        "If there are two proposals for an epoch, the router takes the first. "
        "Servers refuse copies from an older epoch. A server that comes back "
        "gets everything before it is let in.",
    };
}

}  // namespace

Declaration<World> Topic::declare() {
    TopicInfo about{"shard", "Database sharding", "Data storage",
                    "Rows are shared out among shards, and move while clients "
                    "read and write them.",
                    "owner change"};
    about.usualServers = static_cast<int>(usualShards);
    about.mostServers = static_cast<int>(mostShards);
    about.flaws = flaws();
    about.protocol = protocol();
    about.eventKinds = eventsIn(events);
    const auto more = eventsIn(replicaEvents);
    about.eventKinds.insert(about.eventKinds.end(), more.begin(), more.end());
    about.notes = notes();
    return {about, verbs(), dials(), facts(), claims(), gauges()};
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>(),
                explorer::of<Topic>(
                    {2,
                     {{"put", 1}, {"get", 1}, {"move", 1}, {"crash", 0}},
                     trials()}));
}

}  // namespace lockstep::shard
