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
// Each font is split into English text, the rest of Latin, and symbols. A page loads only the parts
// that its text needs. The ranges must not overlap, or some browsers load both parts.
/** @type {[number, number][][]} */
const CHARACTER_SETS = [
    [
        [0x20, 0xa0],
        [0xa7, 0xa7],
        [0xb1, 0xb3],
        [0xb7, 0xb7],
        [0xd7, 0xd7],
        [0xf7, 0xf7],
        [0x2013, 0x201d],
        [0x2022, 0x2026],
        [0x203a, 0x203a],
        [0x2190, 0x2193],
        [0x2212, 0x2212],
        [0x2260, 0x2265],
    ],
    [
        [0xa1, 0xa6],
        [0xa8, 0xb0],
        [0xb4, 0xb6],
        [0xb8, 0xd6],
        [0xd8, 0xf6],
        [0xf8, 0x17f],
    ],
    [
        [0x391, 0x3c9],
        [0x2000, 0x2012],
        [0x201e, 0x2021],
        [0x2027, 0x2039],
        [0x203b, 0x209f],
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
