// SPDX-License-Identifier: GPL-3.0-or-later
#include "shard/store.h"

namespace lockstep::shard {

RequestId lastOf(const Serials& serials, ServerId writer) {
    for (const Serial& serial : serials) {
        if (serial.writer == writer) return serial.last;
    }
    return 0;
}

void note(Serials& serials, ServerId writer, RequestId request) {
    for (Serial& serial : serials) {
        if (serial.writer != writer) continue;
        serial.last = std::max(serial.last, request);
        return;
    }
    serials.push_back({writer, request});
}

const Row* Store::find(Symbol key, const Symbols& symbols) const {
    return rows_.find(key, {symbols});
}

void Store::put(const Row& row, const Symbols& symbols) {
    Row& place = rows_.make(row.key, {symbols});
    if (place.live()) --live_;
    if (row.live()) ++live_;
    place = row;
}

void Store::erase(Symbol key, const Symbols& symbols) {
    const Row* row = find(key, symbols);
    if (!row) return;
    if (row->live()) --live_;
    rows_.erase(key, {symbols});
}

}  // namespace lockstep::shard
