// SPDX-License-Identifier: GPL-3.0-or-later
import { useState } from 'preact/hooks';

let count = 0;

/** Preact's useId repeats its ids in each root, and the export dialog has a root of its own. */
export function useUniqueId(): string {
    return useState(() => `id-${++count}`)[0];
}
