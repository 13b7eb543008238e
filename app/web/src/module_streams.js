// SPDX-License-Identifier: GPL-3.0-or-later
// Rearranges a WebAssembly module so that it compresses better. Code repeats the same instructions
// with other locals, constants and field offsets, so each of those gets a stream of its own.
// The result has a header of 32-bit numbers: the start and end of the code, and the start of each
// stream. The module follows, with the streams in place of its code.

// What the next byte of code is. The two lowest bits are its stream.
const [OPCODE, LOCAL, CONSTANT, OFFSET, ALIGNMENT, OTHER] = [0, 1, 2, 3, 4, 8];
const STREAMS = 4;
const HEADER_BYTES = 4 * (2 + STREAMS);

// The state after a byte, at 256 * state + byte. Misreading a rare instruction costs a few bytes but
// loses nothing, because both directions misread it in the same way.
const transitions = new Uint8Array(256 * (OTHER + 1))
    .fill(LOCAL, 0x20, 0x23)
    .fill(ALIGNMENT, 0x28, 0x3f)
    .fill(CONSTANT, 0x41, 0x42)
    .fill(OFFSET, 256 * ALIGNMENT, 256 * (ALIGNMENT + 1));
// Blocks, branches, calls, globals and 64-bit constants.
for (const opcode of [2, 3, 4, 6, 7, 8, 9, 0x0c, 0x0d, 0x10, 0x18, 0x23, 0x24, 0x42, 0xfc])
    transitions[opcode] = OTHER;
// A number continues while its bytes have the highest bit set.
for (const state of [LOCAL, CONSTANT, OFFSET, OTHER])
    transitions.fill(state, 256 * state + 0x80, 256 * (state + 1));

/** @param {Uint8Array} module */
function findCode(module) {
    const CODE_SECTION = 10;
    for (let at = 8; at < module.length;) {
        const section = module[at++];
        let size = 0;
        for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
            byte = module[at++] ?? 0;
            size |= (byte & 0x7f) << shift;
        }
        if (section === CODE_SECTION) return { start: at, end: at + size };
        at += size;
    }
    throw new Error('The module has no code.');
}

/** @param {Uint8Array} module */
export function splitStreams(module) {
    const { start, end } = findCode(module);
    const streams = Array.from({ length: STREAMS }, () => /** @type {number[]} */ ([]));
    let state = OPCODE;
    for (const byte of module.subarray(start, end)) {
        streams[state % STREAMS]?.push(byte);
        state = transitions[256 * state + byte] ?? OPCODE;
    }
    const split = new Uint8Array(HEADER_BYTES + module.length);
    split.set(module, HEADER_BYTES);
    const header = [start, end];
    let at = HEADER_BYTES + start;
    for (const stream of streams) {
        header.push(at);
        split.set(stream, at);
        at += stream.length;
    }
    new Uint32Array(split.buffer, 0, header.length).set(header);
    return split;
}

/** @param {ArrayBuffer} buffer */
export function joinStreams(buffer) {
    const split = new Uint8Array(buffer);
    const header = new Int32Array(buffer.slice(0, HEADER_BYTES));
    const positions = header.subarray(2);
    const module = split.slice(HEADER_BYTES);
    const code = module.subarray(header[0], header[1]);
    for (let at = 0, state = OPCODE; at < code.length; ++at) {
        const stream = state % STREAMS;
        const position = positions[stream] ?? 0;
        const byte = split[position] ?? 0;
        positions[stream] = position + 1;
        code[at] = byte;
        state = transitions[256 * state + byte] ?? OPCODE;
    }
    return module;
}
