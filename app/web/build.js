// SPDX-License-Identifier: GPL-3.0-or-later
// Bundles the site: node build.js BUILD_FOLDER
// Reads the engine from that folder, and writes player/site and player/standalone.html into it.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { build } from 'esbuild';
import subsetFont from 'subset-font';

const here = import.meta.dirname;
const resources = join(here, '../../resources');
const buildFolder = resolve(process.argv[2] ?? '');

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

/** @type {Map<string, Buffer>} */
const site = new Map();

/** @type {(contents: string | Buffer, encoding: 'hex' | 'base64') => string} */
const sha256 = (contents, encoding) => createHash('sha256').update(contents).digest(encoding);

/**
 * Adds a file whose name changes with its contents, so that it can be cached forever.
 * @type {(name: string, contents: string | Buffer) => string}
 */
function addAsset(name, contents) {
    const path = `assets/${name.replace('.', `-${sha256(contents, 'hex').slice(0, 12)}.`)}`;
    site.set(path, Buffer.from(contents));
    return path;
}

/** @param {string} path */
const base64Of = (path) => site.get(path)?.toString('base64') ?? '';

/** @type {(entry: string, constants?: Record<string, unknown>) => Promise<{js: string, css: string}>} */
async function bundle(entry, constants = {}) {
    const { outputFiles } = await build({
        entryPoints: [join(here, entry)],
        bundle: true,
        minify: true,
        write: false,
        outdir: buildFolder,
        target: ['chrome111', 'firefox121', 'safari16.4'],
        alias: {
            'lockstep-engine': join(buildFolder, 'app/web/engine.js'),
            'stream/web': join(here, 'shims/stream_web.js'),
        },
        define: Object.fromEntries(
            Object.entries(constants).map(([name, value]) => [name, JSON.stringify(value)]),
        ),
    });
    /** @param {string} extension */
    const output = (extension) =>
        outputFiles.find((file) => file.path.endsWith(extension))?.text ?? '';
    return { js: output('.js'), css: output('.css') };
}

/** Returns the rules for the fonts, given a function that makes a font's URL. */
async function addFonts() {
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
            const subset = await subsetFont(
                readFileSync(join(resources, 'fonts', file)),
                characters,
                {
                    targetFormat: 'woff2',
                    noLayoutClosure: true,
                },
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

/** Returns the path of each course's lessons. */
function addCourses() {
    /** @type {unknown} */
    const courses = JSON.parse(readFileSync(join(buildFolder, 'split/courses.json'), 'utf8'));
    return Object.fromEntries(
        Object.entries(courses ?? {}).map(([name, lessons]) => {
            const options = ['--check=crc32', '--lzma2=preset=9,dict=512KiB,pb=0'];
            const packed = execFileSync('xz', options, { input: JSON.stringify(lessons) });
            return [name, addAsset(`${name}.bin`, packed)];
        }),
    );
}

/** @param {Record<string, string>} parts */
function page(parts) {
    return readFileSync(join(here, 'index.html'), 'utf8').replace(
        /\{\{(\w+)\}\}/g,
        (_, name) => parts[String(name)] ?? '',
    );
}

/** @type {(script: string, style: string, rest: string) => string} */
const policy = (script, style, rest) =>
    `default-src 'none'; script-src ${script} 'wasm-unsafe-eval'; style-src ${style}; ${rest}; base-uri 'none'; form-action 'none'`;

const fontRules = await addFonts();
const icon = addAsset('icon.svg', readFileSync(join(resources, 'icons/lockstep.svg')));
const assets = {
    engine: addAsset('engine.bin', readFileSync(join(buildFolder, 'app/web/engine.wasm.xz'))),
    worker: addAsset('worker.js', (await bundle('src/worker.ts')).js),
    licenses: addAsset('licenses.txt', readFileSync(join(buildFolder, 'licenses.txt'))),
};
const courses = addCourses();
const { js, css } = await bundle('src/main.tsx', { ASSETS: { ...assets, courses } });
const noLessons = '{"files":[]}';

site.set('lessons.json', Buffer.from(noLessons));
site.set(
    'index.html',
    Buffer.from(
        page({
            policy: policy(
                "'self'",
                "'self'",
                "font-src 'self'; img-src 'self' data:; connect-src 'self'; worker-src 'self'",
            ),
            head: [
                `<link rel="icon" href="${icon}">`,
                `<link rel="preload" href="${assets.engine}" as="fetch" crossorigin>`,
                `<link rel="stylesheet" href="${addAsset('style.css', fontRules((path) => path.replace('assets/', '')) + css)}">`,
            ].join('\n'),
            body: `<script src="${addAsset('main.js', js)}"></script>`,
        }),
    ),
);
// The page names every asset, so its hash identifies the version.
const serviceWorker = await bundle('offline/service_worker.ts', {
    FILES: [...site.keys()],
    VERSION: sha256(base64Of('index.html'), 'hex'),
});
site.set('sw.js', Buffer.from(serviceWorker.js));

const inlineCss = fontRules((path) => `data:font/woff2;base64,${base64Of(path)}`) + css;
const standalone = page({
    policy: policy(
        `'sha256-${sha256(js, 'base64')}'`,
        `'sha256-${sha256(inlineCss, 'base64')}'`,
        // A SCORM package checks that its platform is reachable.
        "font-src data:; img-src data:; connect-src 'self'; worker-src blob:",
    ),
    head: `<link rel="icon" href="data:image/svg+xml;base64,${base64Of(icon)}">\n<style>${inlineCss}</style>`,
    body: [
        `<script type="application/json" id="lessons.json">${noLessons}</script>`,
        ...[...Object.values(assets), ...Object.values(courses)].map(
            (path) => `<script type="text/plain" id="${path}">${base64Of(path)}</script>`,
        ),
        `<script>${js}</script>`,
    ].join('\n'),
});

const player = join(buildFolder, 'player');
rmSync(player, { recursive: true, force: true });
for (const [path, contents] of site) {
    mkdirSync(dirname(join(player, 'site', path)), { recursive: true });
    writeFileSync(join(player, 'site', path), contents);
}
writeFileSync(join(player, 'standalone.html'), standalone);
