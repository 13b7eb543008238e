// SPDX-License-Identifier: GPL-3.0-or-later
// The WebAssembly build must give the same bytes as the native one.
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type createModule from 'lockstep-engine';
import type { Reply } from '../../app/web/src/protocol';
import { expect, test } from './support/fixtures';
import { lockstep, root } from './support/programs';
import { serve } from './support/server';

declare const Module: typeof createModule;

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
        const paths = readdirSync(`${root}/tests/${topic}`)
            .filter((name) => name.endsWith('.txt') && name !== 'CMakeLists.txt')
            .map((name) => `${root}/tests/${topic}/${name}`);
        expect(paths.length, topic).toBeGreaterThan(0);
        for (const path of paths) {
            const request = JSON.stringify({
                call: 'transcript',
                script: readFileSync(path, 'utf8'),
            });
            const reply = await engine.evaluate(
                (module, json) =>
                    module.UTF8ToString(module._call(module.stringToNewUTF8(json), 0)),
                request,
            );
            expect
                .soft((JSON.parse(reply) as Reply).result, `${topic}/${basename(path)}`)
                .toBe(lockstep('run', path));
        }
    }
    site.close();
});
