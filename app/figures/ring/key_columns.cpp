// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/ring/key_columns.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "figures/kit/claims.h"

namespace lockstep::figures::ring {
namespace {

constexpr double headerHeight = 16;
constexpr double totalsHeight = 18;
constexpr double noteHeight = 14;
constexpr double minRowPitch = 26;
constexpr double maxColumnGap = 22;
constexpr double chipHeight = 20;
constexpr double countPitch = 28;
constexpr std::array countNames{"had", "out", "in", "has"};
constexpr double allCountsWidth = countPitch * countNames.size();

// A key that a later step adds may have the widest name.
double chipWidth(const Scene& scene, protocol::KeyIndex key) {
    const double name =
        key < scene.keys().size()
            ? textWidth(scene.label(scene.keys().names.name(key)), size::small, Weight::bold)
            : scene.sizes.keyName;
    return std::max(chipHeight + 1, name + 5);
}

double nameWidth(const Scene& scene) { return std::max(26.0, scene.sizes.serverName + 12); }

double rowPitch(const ServerRows& rows) {
    return (rows.area.height - headerHeight - totalsHeight) / rows.slots;
}

bool hasNoteLines(const ServerRows& rows) { return rowPitch(rows) >= minRowPitch + noteHeight; }

double noteWidth(const ServerRows& rows) {
    return textWidth(rows.slots > 10 ? "r = 00" : "r = 0", size::small, Weight::medium) + 6;
}

// What is left beside the names and the keys.
double spareWidth(const Scene& scene, const Rect& area) {
    double spare = area.width - nameWidth(scene);
    for (protocol::KeyIndex key = 0; key < scene.sizes.keys; ++key)
        spare -= chipWidth(scene, key) + 1;
    return spare;
}

class KeyColumns {
public:
    KeyColumns(Figure& figure, const Scene& scene, const ServerRows& rows)
        : figure_(figure),
          scene_(scene),
          summary_(*scene.summary),
          rows_(rows),
          hasNotesBelow_(hasNoteLines(rows) &&
                         spareWidth(scene, rows.area) < noteWidth(rows) + allCountsWidth),
          height_(std::min(rowPitch(rows) - (hasNotesBelow_ ? noteHeight + 2 : 4), 36.0)) {
        const double notes = hasNotesBelow_ ? 0 : noteWidth(rows);
        const double spare = spareWidth(scene, rows.area);
        if (spare - notes < allCountsWidth) firstCount_ = countNames.size() - 1;
        const double counts = countPitch * static_cast<double>(countNames.size() - firstCount_);
        const double keys = std::max(1.0, scene.sizes.keys);
        gap_ = std::min(maxColumnGap, (spare - notes - counts) / keys);
        const double width = rows.area.width - spare + gap_ * keys;
        left_ = rows.area.center().x - (width + counts - notes) / 2;
        right_ = left_ + width;
    }

    void draw() {
        for (std::size_t bin = 0; bin < summary_.bins.size(); ++bin)
            addRow(bin);
        double x = left_ + nameWidth(scene_);
        for (protocol::KeyIndex key = 0; key < scene_.keys().size(); ++key) {
            const double pitch = chipWidth(scene_, key) + 1 + gap_;
            addKey(key, x + pitch / 2, pitch);
            x += pitch;
        }
        addHeader();
        if (summary_.moved > 0 && !scene_.isRebalancing()) addTotals();
        if (scene_.isLookup) addLookup();
    }

    Rect bandOf(std::size_t bin) const {
        return {left_, yOf(bin) - height_ / 2, right_ - left_, height_};
    }

private:
    // A note below the keys is inside its row, so that it cannot seem to belong to the next one.
    Rect outlineOf(std::size_t bin) const {
        Rect outline = bandOf(bin);
        if (hasNotesBelow_) outline.height += noteHeight - 1;
        return outline;
    }
    double yOf(std::size_t bin) const {
        return rows_.area.y + headerHeight + rows_.shareOf(bin) * rowPitch(rows_) * rows_.slots;
    }
    double countX(std::size_t column) const {
        return right_ + countPitch * (static_cast<double>(column - firstCount_) + 0.6);
    }

    void addCounts(Mark& mark, double y, const Summary::Bin& bin, std::size_t shown) const {
        const auto change = [](const char* sign, std::size_t count) {
            return count == 0 ? "0" : sign + std::to_string(count);
        };
        const std::array texts{std::to_string(bin.keys + bin.lost - bin.gained),
                               change("−", bin.lost), change("+", bin.gained)};
        for (std::size_t i = firstCount_; i < texts.size() && summary_.moved > 0; ++i) {
            if (i > 0 && scene_.isRebalancing()) break;
            addMuted(mark, countNames.at(i), revealing(ownerFact, texts.at(i)),
                     Point{countX(i), y} - mark.place)
                .reveals = "moved";
        }
        mark.label("keys", std::to_string(shown), Point{countX(texts.size()), y} - mark.place,
                   size::small, Weight::bold, Ink::text)
            .reveals = ownerFact;
    }

    void addRow(std::size_t index) {
        const Summary::Bin& bin = summary_.bins[index];
        const std::string name = scene_.name(bin.server);
        const std::string label = scene_.label(bin.server);
        const Ink ink = scene_.ink(bin.server);
        const Rect band = bandOf(index);
        addMark(figure_, {"bin", name}, Role::decoration, Layer::backdrop)
            .add("bin", Box{outlineOf(index), 8},
                 bin.hasLeft() ? stroked(Ink::muted, 1.2, Dash::dashed)
                               : filled({Ink::ground, ink.soft(), 0.6}));
        Mark& box = addMark(figure_, {"box", name}, Role::note, Layer::backdrop, {}, label + '.');
        box.add("body", Box{outlineOf(index), 8}, {});
        if (!bin.hasLeft()) box.of = {"server", name};
        Mark& counts = addMark(figure_, {"counts", name}, Role::decoration, Layer::table);
        counts.of = bin.hasLeft() ? ItemId() : ItemId("server", name);
        addCounts(counts, band.center().y, bin, countChips(scene_, scene_.step.age)[index].keys);

        Mark& mark =
            addMark(figure_, {bin.hasLeft() ? "left" : "server", name},
                    bin.hasLeft() ? Role::note : Role::node, Layer::nodes,
                    {left_ + nameWidth(scene_) / 2, band.center().y},
                    bin.hasLeft() ? label + " has left." : describeServer(scene_.world, bin.index));
        mark.lit = bin.gained + bin.lost > 0 || bin.oldSlot != index;
        const std::string shown = elided(label, nameWidth(scene_) - 11, size::small, Weight::bold);
        const double width = textWidth(shown, size::small, Weight::bold) + 8;
        if (!bin.hasLeft())
            mark.add("body", Box{around({}, {std::max(21.0, width), 21}), 10.5}, filled(ink));
        mark.label("name", shown, {}, size::small, Weight::bold, bin.hasLeft() ? ink : ink.on());
        addNote(bin, band);
    }

    // The remainder that the server is responsible for.
    void addNote(const Summary::Bin& bin, const Rect& band) {
        const std::string note = noteTexts(scene_, bin).back();
        if (note.empty()) return;
        const Point at = hasNotesBelow_ ? Point{left_ + 5, band.bottom() + 4}
                                        : Point{left_ - 4, band.center().y};
        Mark& mark = addMark(figure_, {"row-note", scene_.name(bin.server)}, Role::decoration, at);
        addMuted(mark, "note", note, {}, hasNotesBelow_ ? Anchor::start : Anchor::end);
    }

    void addKey(protocol::KeyIndex key, double x, double pitch) {
        const protocol::ServerIndex owner = scene_.placement().owners[key];
        if (owner == protocol::noServer) return;
        const std::string name = scene_.keys().names.name(key);
        const Symbol server = scene_.symbol(owner);
        const auto move = summary_.moves.find(key);
        const bool moves = move != summary_.moves.end() && move->second.from != Symbol::none;
        const Symbol from = moves ? move->second.from : server;
        const double progress =
            moves ? scene_.progress(scene_.timing.flight(move->second.order)) : 1;
        const Point start{x, yOf(summary_.binOf(from))};
        const Point end{x, yOf(summary_.binOf(server))};
        const Size size{chipWidth(scene_, key), chipHeight};
        if (moves && progress > 0)
            addTrace(name, from, server, around(start, size), between(start, end, progress));
        const bool isFound =
            name == scene_.name(scene_.world.lookedUp) && !scene_.holders().empty();
        const bool isSolid = isFound || (moves && scene_.progress(scene_.timing.sweep) >= 0.5);
        const std::string caption = keyCaption(scene_, name);
        const double captionWidth = textWidth(caption, size::small, Weight::bold) + 6;
        TokenLook look{{"key", name},
                       captionWidth < pitch ? caption : scene_.label(name),
                       scene_.ink(progress == 1 ? server : from),
                       isSolid ? TokenLook::Fill::solid : TokenLook::Fill::soft,
                       size};
        if (captionWidth < pitch) look.size.width = std::max(size.width, captionWidth);
        look.isDimmed = scene_.picked != Symbol::none && scene_.picked != server;
        Mark& mark = addMark(figure_, look.id, Role::entry, Layer::packets,
                             between(start, end, progress), describeKey(scene_, name, owner));
        mark.lit = moves;
        if (moves) claimMember(figure_, mark.id, {"moved"});
        addTokenParts(mark, look);
    }

    // The place that a key has left, and an arrow to where it is now.
    void addTrace(const std::string& key, Symbol from, Symbol to, const Rect& place, Point now) {
        const Point start = place.center();
        constexpr double head = 7;
        const ItemId id{"gain", scene_.name(from), scene_.name(to)};
        const auto isOwn = [&](const Mark& mark) { return mark.id == id; };
        const auto found = std::find_if(figure_.marks.begin(), figure_.marks.end(), isOwn);
        Mark& mark = found != figure_.marks.end()
                         ? *found
                         : addMark(figure_, id, Role::decoration, Layer::table);
        mark.reveals = "moved";
        mark.add("place-" + key, Box{grown(place, -0.5), 5}, stroked(Ink::muted, 1, Dash::dashed));
        if (distance(start, now) < chipHeight + head) return;
        const Point along = unit(now - start);
        const Point tip = now - along * (chipHeight / 2 + head / 2 + 1);
        mark.add("line-" + key, segment(start + along * (chipHeight / 2), tip),
                 stroked(scene_.ink(from), 1.6));
        mark.add("head-" + key, arrowHead(tip, along, head, head), filled(scene_.ink(from)));
    }

    void addHeader() {
        Mark& mark = addMark(figure_, "counts", Role::decoration, Layer::labels);
        const bool hasChange = summary_.moved > 0 && firstCount_ == 0;
        for (std::size_t i = hasChange ? 0 : countNames.size() - 1; i < countNames.size(); ++i) {
            const bool isLast = i + 1 == countNames.size();
            addMuted(mark, countNames.at(i), hasChange ? countNames.at(i) : "keys",
                     {countX(i), rows_.area.y + headerHeight / 2})
                .reveals = isLast ? ownerFact : "moved";
        }
    }

    void addTotals() {
        const std::size_t all = scene_.keys().size();
        const double y = rows_.area.bottom() - totalsHeight / 2;
        const std::size_t staying = all - summary_.moved;
        const std::string sum = fmt::format(
            "{} {} + {} {} = {}", staying, staying == 1 ? "stays" : "stay", summary_.moved,
            summary_.moved == 1 ? "moves" : "move", counted(all, "key"));
        Mark& mark =
            addMark(figure_, {"counts", "all", "keys"}, Role::note, Layer::labels, {}, sum + '.');
        mark.reveals = "moved";
        mark.label("sum", sum, {right_, y}, size::small, Weight::semibold, Ink::text, Anchor::end);
        claimSize(figure_, mark.id, {"moved"}, summary_.moved);
        addCounts(mark, y, {.keys = all, .gained = summary_.moved, .lost = summary_.moved}, all);
    }

    void addLookup() {
        Mark& mark =
            addMark(figure_, "lookup", Role::decoration, Layer::table, {}, describeLookup(scene_));
        for (const protocol::Stop& holder : scene_.holders())
            mark.add("row", Box{outlineOf(summary_.binOf(scene_.symbol(holder.server))), 8},
                     stroked(Ink::text, 1.8));
    }

    Figure& figure_;
    const Scene& scene_;
    const Summary& summary_;
    const ServerRows& rows_;
    bool hasNotesBelow_;
    std::size_t firstCount_ = 0;  // of countNames; a narrow grid has only the last
    double height_;               // of a row's band
    double gap_ = 0;              // between the columns
    double left_ = 0;
    double right_ = 0;  // of the bands
};

}  // namespace

bool fitsKeyColumns(const Scene& scene, const ServerRows& rows) {
    const Summary& summary = *scene.summary;
    const auto hasRow = [&](const auto& move) {
        return summary.binOf(move.second.from) < summary.bins.size();
    };
    const auto isOwner = [](const Summary::Replica& one) { return one.wasOwner && one.isOwner; };
    return scene.world.dials.scheme == protocol::Scheme::mod && !scene.view.needs.still &&
           !scene.isSetUp && scene.sizes.keys <= maxNamedKeys && scene.size() <= maxBins &&
           scene.world.dials.replicas == 1 && rowPitch(rows) >= minRowPitch &&
           spareWidth(scene, rows.area) >=
               countPitch + (hasNoteLines(rows) ? 0 : noteWidth(rows)) &&
           std::all_of(summary.replicas.begin(), summary.replicas.end(), isOwner) &&
           std::all_of(summary.moves.begin(), summary.moves.end(), hasRow);
}

Rect addKeyColumns(Figure& figure, const Scene& scene, const ServerRows& rows) {
    KeyColumns columns(figure, scene, rows);
    columns.draw();
    return columns.bandOf(scene.summary->bins.size());
}

}  // namespace lockstep::figures::ring
