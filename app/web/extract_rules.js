// SPDX-License-Identifier: GPL-3.0-or-later
// Copies C++ sources, keeping only their marked rules: node extract_rules.js FROM TO PATH...
// A rule is the code between two marks of the same name, such as `// [grant-vote]`. The browser
// shows nothing else of a source, so embedding whole files would only enlarge the download.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** @param {string} source */
function rulesOf(source) {
    /** @type {Set<string>} */
    const open = new Set();
    let rules = '';
    for (const line of source.split('\n')) {
        const name = /^\s*\/\/ \[(.*)\]\s*$/.exec(line)?.[1];
        if (name && !open.delete(name)) open.add(name);
        if (name || open.size > 0) rules += `${line}\n`;
    }
    return rules;
}

const [from = '', to = '', ...paths] = process.argv.slice(2);
for (const path of paths) {
    mkdirSync(dirname(join(to, path)), { recursive: true });
    writeFileSync(join(to, path), rulesOf(readFileSync(join(from, path), 'utf8')));
}
