// SPDX-License-Identifier: GPL-3.0-or-later
// Bundles the site: node build.js BUILD_FOLDER
// Reads both modules from that folder, and writes player/site and player/standalone.html into it.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import {
    addAsset,
    base64Of,
    buildFolder,
    cached,
    pruneCache,
    resources,
    sha256,
    site,
    webFolder,
} from './bundler/assets.js';
import { addFonts } from './bundler/fonts.js';
import { addManifest } from './bundler/manifest.js';
import { bundle, bundleStudent, bundleTeaching } from './bundler/scripts.js';

/** @param {string} path */
const readBuilt = (path) => readFileSync(join(buildFolder, path));

/** @type {(name: string, input: string | Buffer) => Promise<string>} */
async function addCompressed(name, input) {
    const pack = () =>
        execFileSync('xz', ['--check=crc32', '--lzma2=preset=9,dict=512KiB,pb=0'], { input });
    return addAsset(`${name}.bin`, await cached([input], pack));
}

/** The fields of the standard figures that search indexes. */
function galleryListing() {
    /** @type {Record<string, string>} */
    const listing = {};
    const folder = join(resources, 'gallery');
    for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
        const [id = '', extension] = path.split('.');
        if (extension !== 'lockstep-figure') continue;
        const text = readFileSync(join(folder, path), 'utf8');
        const fields = text.match(/^(title|alt|keywords):.*\n( .*\n)*/gm) ?? [];
        listing[`gallery/${id}`] = `---\n${fields.join('')}---\n`;
    }
    return listing;
}

/** The text of each file, by download and path. */
function readCourses() {
    /** @type {unknown} */
    const parsed = JSON.parse(readBuilt('split/courses.json').toString());
    return /** @type {Record<string, Record<string, string>>} */ (parsed);
}

/** The names of the lessons in each part of a course. */
const listParts = () =>
    Object.fromEntries(
        Object.entries(readCourses())
            .filter(([name]) => /-\d+$/.test(name))
            .map(([name, files]) => [
                name,
                Object.keys(files).map((path) => basename(path, '.md')),
            ]),
    );

function listNumberedScenarios() {
    const archive = readFileSync(join(webFolder, '../window/runs/released_scenarios.json'), 'utf8');
    /** @type {(text: string) => Record<string, {'0.6.0'?: [number, string]}[]>} */
    const parse = JSON.parse;
    return Object.fromEntries(
        Object.entries(parse(archive)).map(([topic, entries]) => {
            /** @type {string[]} */
            const ids = [];
            for (const { '0.6.0': saved } of entries) if (saved) ids[saved[0] - 1] = saved[1];
            return [topic, ids];
        }),
    );
}

/** The topics that on_demand.cmake leaves out of the student's module, and their lessons. */
function listOnDemand() {
    const folder = join(webFolder, '../../core/topics');
    const topics = readdirSync(folder).filter((id) =>
        existsSync(join(folder, id, 'on_demand.cpp')),
    );
    const lessons = Object.values(readCourses())
        .flatMap((files) => Object.entries(files))
        .filter(([, text]) => topics.some((id) => text.includes(`\ntopic ${id}\n`)))
        .flatMap(([, text]) => /^---\n(?:.+\n)*?id: (.+)/.exec(text)?.[1] ?? []);
    return { topics, lessons };
}

/**
 * Returns the paths of each download's files and of any speaker notes. The notes are separate so
 * that `lockstep publish` can leave them out.
 */
async function addCourses() {
    const courses = readCourses();
    courses.reference = { ...courses.reference, ...galleryListing() };
    /** @type {Record<string, { lessons: string, notes: string }>} */
    const paths = {};
    for (const [name, lessons] of Object.entries(courses)) {
        /** @type {Record<string, string[]>} */
        const notes = {};
        for (const [path, text] of Object.entries(lessons)) {
            lessons[path] = text.replace(/(?<=^```notes\n).*?(?=^```$)/gms, (body) => {
                (notes[path] ??= []).push(body);
                return '';
            });
        }
        paths[name] = {
            lessons: await addCompressed(name, JSON.stringify(lessons)),
            notes:
                Object.keys(notes).length > 0
                    ? await addCompressed(`speaker-notes-${name}`, JSON.stringify(notes))
                    : '',
        };
    }
    return paths;
}

/** @param {string} engine */
async function addEngine(engine) {
    const { js } = await bundle({ entryPoints: ['src/worker.ts'], engine });
    return {
        engine: addAsset(`${engine}.bin`, readBuilt(`app/web/${engine}.bin`)),
        worker: addAsset(`${engine}-worker.js`, js),
    };
}

/** @param {Record<string, string>} parts */
function page(parts) {
    return readFileSync(join(webFolder, 'index.html'), 'utf8').replace(
        /\{\{(\w+)\}\}/g,
        (_, name) => parts[String(name)] ?? '',
    );
}

/** @type {(script: string, style: string, rest: string) => string} */
const policy = (script, style, rest) =>
    `default-src 'none'; script-src ${script} 'wasm-unsafe-eval'; style-src ${style}; ${rest}; base-uri 'none'; form-action 'none'`;

const fontRules = await addFonts();
const iconSource = readFileSync(join(resources, 'icons/lockstep.svg'), 'utf8');
const icon = addAsset('icon.svg', iconSource);
const teachingBundle = await bundleTeaching();
const student = await addEngine('engine');
const teaching = {
    ...(await addEngine('teaching')),
    script: addAsset('teaching.js', teachingBundle.js),
    style: addAsset('teaching.css', teachingBundle.css),
};
const rules = await addCompressed('rules', readBuilt('core/catalog/rules/rules.json'));
const licenses = addAsset('licenses.txt', readBuilt('licenses.txt'));
const courses = await addCourses();
const lessons = Object.values(courses).map((course) => course.lessons);
const notes = Object.values(courses)
    .map((course) => course.notes)
    .filter(Boolean);
const { js, css } = await bundleStudent(teachingBundle.borrowed, {
    ASSETS: {
        student,
        teaching,
        rules,
        licenses,
        courses,
        parts: listParts(),
        onDemand: listOnDemand(),
    },
    NUMBERED_SCENARIOS: listNumberedScenarios(),
});
const loading = await bundle({ entryPoints: ['src/styles/loading.css'] });
const loader = await bundle({
    entryPoints: ['src/loader.ts'],
    constants: {
        STYLE: {
            plain: addAsset('style.css', css),
            gzipped: addAsset('style.bin', gzipSync(css, { level: 9 })),
        },
        SCRIPT: {
            plain: addAsset('main.js', js),
            gzipped: addAsset('main.bin', gzipSync(js, { level: 9 })),
        },
    },
});
const noLessons = '{"files":[]}';

site.set('lessons.json', Buffer.from(noLessons));
site.set(
    'index.html',
    Buffer.from(
        page({
            policy: policy(
                `'self' 'sha256-${sha256(js, 'base64')}'`,
                `'self' 'sha256-${sha256(css, 'base64')}'`,
                "font-src 'self' data:; img-src 'self' data: blob:; connect-src 'self'; worker-src 'self'; manifest-src 'self'",
            ),
            head: [
                `<link rel="icon" href="${icon}">`,
                ...(await addManifest(iconSource)),
                `<link rel="stylesheet" href="${addAsset('loading.css', fontRules((path) => path.replace('assets/', '')) + loading.css)}">`,
            ].join('\n'),
            body: `<script src="${addAsset('loader.js', loader.js)}"></script>`,
        }),
    ),
);
const exclusive = { student: Object.values(student), teaching: Object.values(teaching), notes };
const shared = [...site.keys()].filter((path) => !Object.values(exclusive).flat().includes(path));
const serviceWorker = await bundle({
    entryPoints: ['offline/service_worker.ts'],
    // The page leads to every asset by a hashed name, so its own hash identifies the version.
    constants: { FILES: { shared, ...exclusive }, VERSION: sha256(base64Of('index.html'), 'hex') },
});
site.set('sw.js', Buffer.from(serviceWorker.js));

const inlineCss =
    fontRules((path) => `data:font/woff2;base64,${base64Of(path)}`) +
    loading.css +
    css +
    teachingBundle.css;
const inlineJs = js + teachingBundle.js;
const standalone = page({
    policy: policy(
        `'sha256-${sha256(inlineJs, 'base64')}'`,
        `'sha256-${sha256(inlineCss, 'base64')}'`,
        // A SCORM package checks that its platform is reachable.
        "font-src data:; img-src data: blob:; connect-src 'self'; worker-src blob:",
    ),
    head: `<link rel="icon" href="data:image/svg+xml;base64,${base64Of(icon)}">\n<style>${inlineCss}</style>`,
    body: [
        `<script type="application/json" id="lessons.json">${noLessons}</script>`,
        ...[teaching.engine, teaching.worker, rules, licenses, ...lessons, ...notes].map(
            (path) => `<script type="text/plain" id="${path}">${base64Of(path)}</script>`,
        ),
        `<script>${inlineJs}</script>`,
    ].join('\n'),
});

const player = join(buildFolder, 'player');
rmSync(player, { recursive: true, force: true });
for (const [path, contents] of site) {
    mkdirSync(dirname(join(player, 'site', path)), { recursive: true });
    writeFileSync(join(player, 'site', path), contents);
}
writeFileSync(join(player, 'standalone.html'), standalone);
pruneCache();
