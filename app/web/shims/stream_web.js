// SPDX-License-Identifier: GPL-3.0-or-later
// xz-decompress imports this Node.js module, although browsers have the class built in.
export const { ReadableStream } = globalThis;
