// SPDX-License-Identifier: GPL-3.0-or-later
// Cuts the fonts down to the characters that lessons use.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import subsetFont from 'subset-font';
import { addAsset, cached, resources } from './assets.js';

/** @type {[string, number, string][]} */
const FONTS = [
    ['Inter', 400, 'Inter-Regular.otf'],
    ['Inter', 500, 'Inter-Medium.otf'],
    ['Inter', 600, 'Inter-SemiBold.otf'],
    ['Inter', 700, 'Inter-Bold.otf'],
    ['JetBrains Mono', 400, 'JetBrainsMono-Regular.ttf'],
    ['JetBrains Mono', 700, 'JetBrainsMono-Bold.ttf'],
];
// Latin, Greek, punctuation, arrows, mathematics and common symbols. Other text uses system fonts.
// Each font is split in two, and a page loads the second part only if its text needs it.
/** @type {[number, number][][]} */
const CHARACTER_SETS = [
    [
        [0x20, 0xff],
        [0x2000, 0x2026],
        [0x2190, 0x2193],
        [0x2212, 0x2212],
        [0x2260, 0x2265],
    ],
    [
        [0x100, 0x17f],
        [0x391, 0x3c9],
        [0x2027, 0x209f],
        [0x20ac, 0x20ac],
        [0x2194, 0x2211],
        [0x2213, 0x225f],
        [0x2266, 0x22ff],
        [0x25a0, 0x2717],
    ],
];

// Hints are a third of the monospaced font, and diagrams draw their text without them.
const SUBSET = /** @type {const} */ ({
    targetFormat: 'woff2',
    noLayoutClosure: true,
    noHinting: true,
});

/** Returns the rules for the fonts, given a function that makes a font's URL. */
export async function addFonts() {
    /** @type {{family: string, weight: number, range: string, path: string}[]} */
    const faces = [];
    for (const ranges of CHARACTER_SETS) {
        const characters = ranges
            .map(([first, last]) =>
                String.fromCodePoint(
                    ...Array.from({ length: last - first + 1 }, (_, i) => first + i),
                ),
            )
            .join('');
        const range = ranges
            .map((ends) => `U+${ends.map((end) => end.toString(16)).join('-')}`)
            .join();
        for (const [family, weight, file] of FONTS) {
            const font = readFileSync(join(resources, 'fonts', file));
            const subset = await cached([font, characters, JSON.stringify(SUBSET)], () =>
                subsetFont(font, characters, SUBSET),
            );
            faces.push({
                family,
                weight,
                range,
                path: addAsset(file.replace(/\.\w+$/, '.woff2'), subset),
            });
        }
    }
    /** @param {(path: string) => string} urlOf */
    return (urlOf) =>
        faces
            .map(
                ({ family, weight, range, path }) =>
                    `@font-face{font-family:"${family}";font-weight:${weight};unicode-range:${range};font-display:swap;src:url(${urlOf(path)})}`,
            )
            .join('');
}
