// SPDX-License-Identifier: GPL-3.0-or-later
// Writes src/messages.ts, and the C++ codec if it is given a path: node generate.js [CODEC.cpp]
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { URL } from 'node:url';
import { readDeclarations } from './declarations.js';
import { cppOf, typeScriptOf } from './outputs.js';

/** @param {string} path */
const inRepository = (path) => new URL(`../../../${path}`, import.meta.url);

/** @param {string} path */
function readInclude(path) {
    const inApp = inRepository(`app/${path}`);
    return readFileSync(existsSync(inApp) ? inApp : inRepository(`core/${path}`), 'utf8');
}

/** @type {(path: string | URL, text: string) => void} */
function writeIfChanged(path, text) {
    if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeFileSync(path, text);
}

const headers = readdirSync(inRepository('app/web/messages'))
    .filter((name) => name.endsWith('.h'))
    .map((name) => `web/messages/${name}`)
    .sort();
const declarations = headers.flatMap((header) => {
    try {
        return readDeclarations(readInclude(header), readInclude);
    } catch (error) {
        console.error(`app/${header}: ${String(error)}`);
        return process.exit(1);
    }
});
writeIfChanged(inRepository('app/web/src/messages.ts'), typeScriptOf(declarations));
if (process.argv[2]) writeIfChanged(process.argv[2], cppOf(declarations, headers));
