// SPDX-License-Identifier: GPL-3.0-or-later
// The WebAssembly build must give the same bytes as the native one.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import type createModule from 'lockstep-engine';
import type { Reply } from '../../app/web/src/protocol';
import { expect, test } from './support/fixtures';
import { program, root } from './support/programs';
import { recordFailingRun } from './support/saved_run';
import { serve } from './support/server';

declare const Module: typeof createModule;

/** The topic's golden scripts, and its sandbox scenarios followed by a dump of every fact. */
function scriptsOf(topic: string): string[] {
    const goldens = readdirSync(`${root}/tests/${topic}`)
        .filter((name) => name.endsWith('.txt') && name !== 'CMakeLists.txt')
        .map((name) => readFileSync(`${root}/tests/${topic}/${name}`, 'utf8'));
    const sandbox = readFileSync(`${root}/lessons/${topic}/sandbox.yaml`, 'utf8');
    const scenarios = [...sandbox.matchAll(/^( *)script: \|\n((?:\1 .*\n)+)/gm)].map(
        ([, , lines = '']) => `${lines.replace(/^ +/gm, '')}run 3 s\nprint *\nprint digest\n`,
    );
    return [...goldens, ...scenarios];
}

test('every topic’s scripts have the native transcripts', async ({ page }) => {
    const site = await serve(`${root}/build/web/app/web`);
    await page.route(site.url, (route) =>
        route.fulfill({
            contentType: 'text/html',
            body: '<link rel="icon" href="data:,"><script src="engine.js"></script>',
        }),
    );
    await page.goto(site.url);
    const engine = await page.evaluateHandle(async () => {
        const code = await WebAssembly.compile(await (await fetch('engine.wasm')).arrayBuffer());
        return Module({
            instantiateWasm: (imports, done) =>
                void WebAssembly.instantiate(code, imports).then(done),
        });
    });
    for (const topic of readdirSync(`${root}/core/topics`)) {
        const scripts = scriptsOf(topic);
        expect(scripts.length, topic).toBeGreaterThan(2);
        // A saved run finds each recorded output by a hash, which must be the same on both sides.
        if (topic === 'maelstrom') scripts.push(readFileSync(recordFailingRun(), 'utf8'));
        for (const script of scripts) {
            const reply = await engine.evaluate(
                (module, json) =>
                    module.UTF8ToString(module._call(module.stringToNewUTF8(json), 0)),
                JSON.stringify({ call: 'transcript', script }),
            );
            const native = spawnSync(program, ['run', '-'], {
                input: script,
                encoding: 'utf8',
                maxBuffer: 1 << 28,
            }).stdout;
            expect(native, script).not.toBe('');
            expect.soft((JSON.parse(reply) as Reply).result, script).toBe(native);
        }
    }
    site.close();
});
