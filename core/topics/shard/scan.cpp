// SPDX-License-Identifier: GPL-3.0-or-later
#include "shard/scan.h"

#include <algorithm>

#include "shard/events.h"

namespace lockstep::shard {
namespace {

constexpr std::uint32_t mostTimeouts = 5;
// Where the rows between two keys can be: with ranges in some pieces, with
// hashes anywhere.
Span wantedBy(const Gathering& scan, const Outbox& out) {
    if (out.scheme() != Scheme::range) return {};
    Place end = out.placeOf(scan.to);
    end.key += '\0';  // the last key is wanted too
    return {out.placeOf(scan.from), end};
}

void scatterTo(Gathering& scan, ServerId shard, bool arriving, Outbox& out) {
    scan.parts.push_back({shard, arriving, false, {}});
    out.send(shard, Scan{scan.id, scan.from, scan.to, arriving});
}

// [scatter]
// With hash partitioning, any shard may have matching rows, so the scan goes to
// all of them. With range partitioning, it goes only to the shards whose ranges
// overlap the scan.
void scatter(Router& router, Gathering& scan, Outbox& out) {
    scan.parts.clear();
    const Span wanted = wantedBy(scan, out);
    for (const ServerId shard : out.members()) {
        const Area area = router.directory.areaOf(shard);
        const bool asked =
            out.scheme() != Scheme::range || !common(area, wanted).empty();
        if (asked) scatterTo(scan, shard, false, out);
    }
}
// [scatter]

void endScan(Router& router, const Gathering& scan, Outcome outcome) {
    router.scan = outcome;
    eraseFrom(router.scans, &scan);
    if (!router.waits()) router.resend.stop();
}

constexpr std::uint32_t mostRepeats = 10;

using Part = Gathering::Part;

Part* partOf(Gathering& scan, ServerId shard, bool arriving) {
    return firstOf(scan.parts, [&](const Part& part) {
        return part.shard == shard && part.arriving == arriving;
    });
}

bool allAnswered(const Gathering& scan) {
    return std::all_of(scan.parts.begin(), scan.parts.end(),
                       [](const Part& part) { return part.answered; });
}

// [gather-moving]
// During a move, rows that have left the source are on the target. Querying the
// target after the source ensures that none is missed. Returns false if the
// scan must be restarted.
bool followRows(Gathering& scan, Outbox& out) {
    const std::size_t count = scan.parts.size();
    for (std::size_t i = 0; i < count; ++i) {
        const std::vector<ServerId> targets = scan.parts[i].rows.targets;
        const bool late = scan.parts[i].arriving;
        for (const ServerId target : targets) {
            if (!partOf(scan, target, true)) {
                scatterTo(scan, target, true, out);
            } else if (late) {
                return false;
            }
        }
        scan.parts[i].rows.targets.clear();
    }
    return true;
}
// [gather-moving]

// [gather-fit]
// The results for each slot or range must come from the shard that owns it in
// the highest known epoch.
bool fitTogether(Gathering& scan, const Directory& known, const Span& wanted) {
    for (const Piece& piece : known.pieces()) {
        const Span span = known.spanAt(piece.first);
        if (common(span, wanted).empty()) continue;
        const Part* part = partOf(scan, piece.owner, false);
        if (!part) return false;
        const Directory& claims = part->rows.directory;
        const Place place = std::max(piece.first, wanted.first);
        const Piece& claim = claims.at(place);
        const bool same =
            claim.owner == piece.owner && claim.epoch == piece.epoch;
        if (!same) return false;
    }
    return true;
}
// [gather-fit]

// After a merge, a range can include keys that its owner did not have yet when
// it answered.
bool lacksKeys(const Part& part, const Directory& known, const Span& wanted) {
    if (part.arriving) return false;
    const Directory& claims = part.rows.directory;
    for (const Piece& claim : claims.pieces()) {
        if (common(claims.spanAt(claim.first), wanted).empty()) continue;
        const Piece& now = known.at(std::max(claim.first, wanted.first));
        if (now.owner == part.shard && claim.owner != part.shard) return true;
    }
    return false;
}

// Before a move's target answers, it may already have passed the rows on. It
// then knows of a later owner than the one whose answer led to it.
bool wasPassedOn(const Part& part, const Directory& known, const Span& wanted) {
    if (!part.arriving) return false;
    const Directory& claims = part.rows.directory;
    for (const Directory* directory : {&known, &claims}) {
        for (const Piece& piece : directory->pieces()) {
            if (common(directory->spanAt(piece.first), wanted).empty())
                continue;
            const Place place = std::max(piece.first, wanted.first);
            const Piece& asked = known.at(place);
            const Piece& later = claims.at(place);
            if (later.epoch > asked.epoch && later.owner != part.shard &&
                asked.owner != part.shard)
                return true;
        }
    }
    return false;
}

// Whether a shard's answer counts for a place: that of its owner, and that of
// the shard to which its rows were going, even if that is an earlier owner.
bool counts(const Part& part, const Place& place, const Directory& known) {
    return part.arriving != (known.at(place).owner == part.shard);
}

// Of two answers that have a row the later counts: the row has moved there.
std::vector<Row> rowsOf(const Gathering& scan, const Directory& known,
                        const Outbox& out) {
    Store found;
    for (const Part& part : scan.parts) {
        for (const Row& row : part.rows.rows) {
            if (!counts(part, out.placeOf(row.key), known)) continue;
            found.put(row, out.symbols);
        }
    }
    std::vector<Row> rows;
    for (const Row& row : found.rows()) {
        if (row.live()) rows.push_back(row);
    }
    return rows;
}

// [gather]
// The result is complete only when the last shard has replied, so a scan is as
// slow as the slowest shard that it queries.
void finish(Router& router, Gathering& scan, const Directory& known,
            ServerId last, Outbox& out) {
    router.found = rowsOf(scan, known, out);
    router.scanTook = out.now() - scan.began;
    router.slowest = last;
    out.noteScan(scan, router.found);
    const Duration late = out.now() - scan.firstAnswer;
    const std::size_t rows = router.found.size();
    if (late == Duration{}) {
        out.say(events.scanEnded,
                rows == 1
                    ? "{router} completes the scan with {rows} row in {time}."
                    : "{router} completes the scan with {rows} rows in {time}.",
                router.server, rows, router.scanTook);
    } else {
        out.say(events.scanEnded,
                rows == 1 ? "{router} completes the scan with {rows} row in "
                            "{time}. It had to wait for the slowest shard, "
                            "{shard}, which replied {late} after the fastest."
                          : "{router} completes the scan with {rows} rows in "
                            "{time}. It had to wait for the slowest shard, "
                            "{shard}, which replied {late} after the fastest.",
                router.server, rows, router.scanTook, last, late);
    }
    endScan(router, scan, Outcome::done);
}
// [gather]

void putTogether(Router& router, Gathering& scan, ServerId last, Outbox& out) {
    const bool followed = followRows(scan, out);
    if (followed && !allAnswered(scan)) return;
    Directory known = router.directory;
    for (const Part& part : scan.parts) {
        if (part.answered && !part.arriving) known.learn(part.rows.directory);
    }
    router.directory = known;
    const Span wanted = wantedBy(scan, out);
    const auto isOutdated = [&](const Part& part) {
        return lacksKeys(part, known, wanted) ||
               wasPassedOn(part, known, wanted);
    };
    if (followed && fitTogether(scan, known, wanted) &&
        std::none_of(scan.parts.begin(), scan.parts.end(), isOutdated)) {
        finish(router, scan, known, last, out);
        return;
    }
    if (++scan.repeats > mostRepeats) {
        out.say(events.scanEnded,
                "{router} abandons the scan. Keys changed owners during every "
                "attempt.",
                router.server);
        endScan(router, scan, Outcome::failed);
        return;
    }
    out.say(events.scanRepeated,
            "{router} restarts the scan. Some keys changed owners while it was "
            "running, so the results could be incomplete.",
            router.server);
    scan.id = out.freshScan();  // answers to the old one count no more
    scatter(router, scan, out);
}

}  // namespace

void beginScan(Router& router, Symbol from, Symbol to, Outbox& out) {
    Gathering scan;
    scan.id = out.freshScan();
    scan.from = from;
    scan.to = to;
    scan.began = out.now();
    scan.writesBefore = out.writes();
    router.scans.push_back(scan);
    router.scan = Outcome::open;
    scatter(router, router.scans.back(), out);
    out.say(events.scanBegan,
            "{router} starts a scan from {from} to {to}. It queries every "
            "shard that may have matching rows, {count} in total.",
            router.server, from, to, router.scans.back().parts.size());
    out.startTimer(router.resend);
}

// [answer-scan]
// A shard returns the matching rows that it owns, including rows that it is
// moving out. It returns rows that it is importing only if the router asks for
// them.
void receive(Shard& shard, const Scan& scan, ServerId router, Outbox& out) {
    Rows rows{scan.id, scan.arriving, {}, shard.directory, {}};
    const std::string_view from = out.symbols.text(scan.from);
    const std::string_view to = out.symbols.text(scan.to);
    for (const Row& row : shard.store.rows()) {
        const std::string_view key = out.symbols.text(row.key);
        if (key < from || key > to) continue;
        const Place place = out.placeOf(row.key);
        const bool owned = shard.directory.at(place).owner == shard.id;
        if (owned || scan.arriving) rows.rows.push_back(row);
    }
    for (const Outgoing& move : shard.outgoing) {
        const bool sends = move.phase != Outgoing::Phase::asking;
        if (sends) rows.targets.push_back(move.target);
    }
    out.say(events.scanAnswered,
            rows.rows.size() == 1 ? "{shard} returns {count} matching row."
                                  : "{shard} returns {count} matching rows.",
            shard.server, rows.rows.size());
    out.send(router, rows);
}
// [answer-scan]

void repeatScans(Router& router, Outbox& out) {
    for (std::size_t i = router.scans.size(); i-- > 0;) {
        Gathering& scan = router.scans[i];
        if (++scan.timeouts > mostTimeouts) {
            out.say(events.scanEnded,
                    "{router} abandons the scan. A shard is not responding, so "
                    "the results could be incomplete.",
                    router.server);
            endScan(router, scan, Outcome::failed);
            continue;
        }
        for (const Gathering::Part& part : scan.parts) {
            if (part.answered) continue;
            out.send(part.shard,
                     Scan{scan.id, scan.from, scan.to, part.arriving});
        }
    }
}

void receive(Router& router, const Rows& rows, ServerId shard, Outbox& out) {
    for (Gathering& scan : router.scans) {
        if (scan.id != rows.id) continue;
        Part* part = partOf(scan, shard, rows.arriving);
        if (!part || part->answered) return;
        const bool first =
            std::none_of(scan.parts.begin(), scan.parts.end(),
                         [](const Part& one) { return one.answered; });
        if (first) scan.firstAnswer = out.now();
        part->answered = true;
        part->rows = rows;
        const auto left =
            std::count_if(scan.parts.begin(), scan.parts.end(),
                          [](const Part& one) { return !one.answered; });
        if (left > 0) {
            out.say(events.scanCounted,
                    "{router} receives a reply from {shard} and waits for "
                    "{left} more.",
                    router.server, shard, static_cast<std::uint32_t>(left));
            return;
        }
        putTogether(router, scan, shard, out);
        return;
    }
}

}  // namespace lockstep::shard
