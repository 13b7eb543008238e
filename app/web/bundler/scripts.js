// SPDX-License-Identifier: GPL-3.0-or-later
// Bundles the TypeScript. The teaching bundle borrows every module that the student's bundle has, so
// there is one Preact and one store. Both are classic scripts: unlike ES modules, they can be inlined
// in the single file, and a failed download can be retried.
import { join, relative } from 'node:path';
import { build } from 'esbuild';
import { buildFolder, webFolder } from './assets.js';

const MAIN = 'src/main.tsx';

/**
 * `engine` names the WebAssembly module that "lockstep-engine" stands for.
 * @param {import('esbuild').BuildOptions & {engine?: string, constants?: object}} options
 */
export async function bundle({ engine = 'engine', constants = {}, ...options }) {
    const { outputFiles = [], metafile } = await build({
        absWorkingDir: webFolder,
        bundle: true,
        minify: true,
        write: false,
        metafile: true,
        outdir: buildFolder,
        target: ['chrome111', 'firefox121', 'safari16.4'],
        alias: {
            'lockstep-engine': join(buildFolder, `app/web/${engine}.js`),
            'stream/web': join(webFolder, 'shims/stream_web.js'),
        },
        define: Object.fromEntries(
            Object.entries(constants).map(([name, value]) => [name, JSON.stringify(value)]),
        ),
        ...options,
    });
    /** @param {string} extension */
    const output = (extension) =>
        outputFiles.find((file) => file.path.endsWith(extension))?.text ?? '';
    return { js: output('.js'), css: output('.css'), inputs: Object.keys(metafile?.inputs ?? {}) };
}

/** Also returns the paths of the modules that it borrows. */
export async function bundleTeaching() {
    const { inputs } = await bundle({ entryPoints: [MAIN], minify: false });
    const leak = inputs.find((path) => path.startsWith('src/teach/'));
    if (leak) throw new Error(`The student's bundle imports ${leak}; use store.loadTeaching().`);
    /** @type {string[]} */
    const borrowed = [];
    /** @type {import('esbuild').Plugin} */
    const borrow = {
        name: 'borrow',
        setup(hooks) {
            hooks.onLoad({ filter: /\.(m?js|tsx?)$/, namespace: 'file' }, (file) => {
                const path = relative(webFolder, file.path);
                if (!inputs.includes(path)) return null;
                borrowed.push(path);
                return { contents: `export * from "borrowed:${path}"` };
            });
            // Without the suffix, esbuild would take a stand-in for an .mjs file to be an ES module.
            hooks.onResolve({ filter: /^borrowed:/ }, ({ path }) => ({
                path: `${path.replace('borrowed:', '')}.cjs`,
                namespace: 'borrowed',
            }));
            hooks.onLoad({ filter: /./, namespace: 'borrowed' }, ({ path }) => ({
                contents: `module.exports = lockstepModules["${path.replace(/\.cjs$/, '')}"]`,
            }));
        },
    };
    const teaching = await bundle({
        entryPoints: ['src/teach/index.tsx'],
        engine: 'teaching',
        globalName: 'lockstepTeaching',
        plugins: [borrow],
    });
    return { ...teaching, borrowed: borrowed.sort() };
}

/** @type {(lent: string[], constants: object) => ReturnType<typeof bundle>} */
export function bundleStudent(lent, constants) {
    const contents = [
        `import "./${MAIN}";`,
        ...lent.map((path, index) => `import * as module${index} from "./${path}";`),
        `window.lockstepModules = {${lent.map((path, index) => `"${path}": module${index}`).join()}};`,
    ].join('\n');
    return bundle({ stdin: { contents, resolveDir: webFolder }, constants });
}
