// SPDX-License-Identifier: GPL-3.0-or-later
// The C++ structs are the only declaration of the engine's messages.
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { startEngine } from './support/engine';
import { expect, test } from './support/fixtures';
import { root } from './support/programs';

/** Runs the generator in a copy of the sources, with one header edited. */
function generateWith(header: string, from: string, to: string) {
    const copy = test.info().outputPath();
    cpSync(`${root}/app`, `${copy}/app`, {
        recursive: true,
        filter: (path) => !/(node_modules|\.cpp)$/.test(path),
    });
    for (const path of ['core', 'resources', 'app/web/node_modules'])
        symlinkSync(`${root}/${path}`, `${copy}/${path}`);
    const web = `${copy}/app/web`;
    const path = `${web}/messages/${header}`;
    writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
    return { web, ...spawnSync('node', [`${web}/codec/generate.js`], { encoding: 'utf8' }) };
}

test('renaming a field in C++ fails the type check', () => {
    const { web, status } = generateWith('library.h', ' suggestion;', ' correction;');
    expect(status).toBe(0);
    const tsc = `${root}/tests/web/node_modules/.bin/tsc`;
    expect(spawnSync(tsc, ['-p', web], { encoding: 'utf8' }).stdout).toContain(
        "Property 'suggestion' does not exist on type 'SearchResults'",
    );
});

// Titles that differ only in punctuation would share an output folder, and clear each other's.
for (const [name, member] of [
    ['two fields in one declaration', 'first, second'],
    ['a second field after a default value', 'first = "", second'],
    ['a member function that is not const', 'describe()'],
    ['an array', 'lines[2]'],
] as const)
    test(`the generator rejects ${name}`, () => {
        const { status, stderr } = generateWith('library.h', ' suggestion;', ` ${member};`);
        expect(status).toBe(1);
        expect(stderr).toContain('app/web/messages/library.h');
    });

test('the engine rejects a malformed request, and keeps working', async ({ page }) => {
    const call = await startEngine(page);

    expect((await call({ call: 'openSandbox', topic: 'raft' })).view).toHaveProperty('controls');
    for (const request of [
        {},
        { call: 'unknown' },
        { call: 'seek' },
        { call: 'perform', id: 'quit' },
        { call: 'seek', step: 'two' },
        { call: 'tab', name: 'unknown' },
        { call: 'handInScopes', target: {} },
    ])
        expect((await call(request)).failure, JSON.stringify(request)).toBeTruthy();
    const { view } = await call({ call: 'tab', name: 'settings' });
    expect(view).toMatchObject({ kind: 'sandbox', tab: 'settings' });
    expect(view).not.toHaveProperty('controls');
});
