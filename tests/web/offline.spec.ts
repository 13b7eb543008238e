// SPDX-License-Identifier: GPL-3.0-or-later
// What the service worker saves for students and for teachers, and installing the site as an app.
import { hash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { button, expect, reducedMotion, test as base } from './support/fixtures';
import { player } from './support/programs';
import { serve, type Site } from './support/server';

const test = base.extend<{ copy: Site & { folder: string } }>({
    // eslint-disable-next-line no-empty-pattern -- Playwright reads dependencies from the pattern.
    copy: async ({}, use, info) => {
        const folder = info.outputPath('site');
        cpSync(`${player}/site`, folder, { recursive: true });
        const site = await serve(folder);
        await use({ ...site, folder });
        site.close();
    },
});
test.use({
    ...reducedMotion,
    serviceWorkers: 'allow',
    allowedErrors: /Failed to load resource|fetching the script/,
});

const requestsFor = (site: Site, name: string) =>
    site.requests.filter((path) => path.startsWith(`assets/${name}-`));

const expectWorker = (page: Page, url: RegExp) =>
    expect
        .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.scriptURL ?? ''))
        .toMatch(url);

async function visit(page: Page, url: string) {
    await page.goto('about:blank');
    await page.goto(url);
}

async function expectToTeachOffline(page: Page, site: Site) {
    site.close();
    await visit(page, `${site.url}#/lesson/raft/election`);
    await expect(page.locator('.canvas [data-i]').first()).toBeAttached();
    await visit(page, `${site.url}#/teach`);
    await expect(page.getByText('Ready to use offline')).toBeVisible();
}

/** Renames the teaching engine and everything that leads to it, as a new release would. */
function release(folder: string) {
    const renamed = (text: string) =>
        text.replace(/\b(teaching|main|loader)-(?=[0-9a-f]{12})/g, '$1-next');
    for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
        const path = `${folder}/${name}`;
        if (/\.(js|html)$/.test(name)) {
            const text = renamed(readFileSync(path, 'utf8'));
            writeFileSync(path, name === 'sw.js' ? text.replace(/[0-9a-f]{64}/, 'next') : text);
        } else if (name.startsWith('assets/main-')) {
            const script = gunzipSync(readFileSync(path)).toString();
            writeFileSync(path, gzipSync(renamed(script)));
            const index = `${folder}/index.html`;
            const digest = (text: string) => hash('sha256', text, 'base64');
            writeFileSync(
                index,
                readFileSync(index, 'utf8').replace(digest(script), digest(renamed(script))),
            );
        }
        renameSync(path, `${folder}/${renamed(name)}`);
    }
}

test('a student downloads no teaching code, and can still learn offline', async ({
    page,
    copy,
}) => {
    await page.goto(copy.url);
    await expectWorker(page, /sw\.js$/);
    expect(requestsFor(copy, 'teaching')).toEqual([]);
    copy.close();
    await visit(page, `${copy.url}#/teach`);
    await expect(page.getByRole('alert')).toContainText('Check your connection');
    await page.goto(`${copy.url}#/sandbox/raft`);
    await button(page, /C\+\+/).first().click();
    await expect(page.getByRole('dialog').locator('pre')).toContainText(';');
});

test('a teacher’s first visit saves one engine, which an update replaces', async ({
    page,
    copy,
}) => {
    await page.goto(`${copy.url}#/present/raft/lecture`);
    await expectWorker(page, /teaching$/);
    release(copy.folder);
    await visit(page, copy.url);
    await expect
        .poll(() => page.evaluate(() => caches.keys()))
        .toEqual([expect.stringMatching(/next$/)]);
    expect(requestsFor(copy, 'engine')).toEqual([]);
    await expectToTeachOffline(page, copy);
});

test('the tools are saved when they are first used', async ({ page, copy }) => {
    await page.goto(copy.url);
    await page.getByRole('link', { name: 'Teach', exact: true }).click();
    await expect(page.getByText('Ready to use offline')).toBeVisible();
    await expectToTeachOffline(page, copy);
});

test('the site can be installed from a subfolder, which saves the tools', async ({
    page,
    context,
    copy,
}) => {
    await page.goto(copy.url);
    await expectWorker(page, /sw\.js$/);
    const devtools = await context.newCDPSession(page);
    const { errors, manifest } = await devtools.send('Page.getAppManifest');
    expect(errors).toEqual([]);
    expect(manifest).toMatchObject({ id: copy.url, scope: copy.url, startUrl: copy.url });
    expect(manifest.icons).toHaveLength(4);
    for (const { url, sizes } of manifest.icons ?? []) {
        const png = await (await page.request.get(url)).body();
        expect(`${png.readUInt32BE(16)}x${png.readUInt32BE(20)}`).toBe(sizes);
    }
    await page.evaluate(() => dispatchEvent(new Event('appinstalled')));
    await expectWorker(page, /teaching$/);
    await expectToTeachOffline(page, copy);
});

const teachLink = (page: Page) => page.getByRole('link', { name: 'Teach', exact: true });
const fetchLessons = (page: Page) =>
    page.evaluate(async () => (await fetch('lessons.json')).text());
const NEWER_LESSONS = '{"files":[],"hasNotes":true}';

test('the site works offline on a host that redirects index.html', async ({ page, copy }) => {
    copy.redirects.set('index.html', '');
    await page.goto(copy.url);
    await expectWorker(page, /sw\.js$/);
    await visit(page, `${copy.url}index.html`);
    await expect(page).toHaveURL((url) => !url.pathname.endsWith('index.html'));
    copy.close();
    for (const path of ['', 'index.html']) {
        await visit(page, copy.url + path);
        await expect(teachLink(page)).toBeVisible();
    }
});

test('lessons that download slowly are saved and announced', async ({ page, copy }) => {
    await page.goto(copy.url);
    await expectWorker(page, /sw\.js$/);
    writeFileSync(`${copy.folder}/lessons.json`, NEWER_LESSONS);
    let finish: () => void = () => undefined;
    copy.delays.set('lessons.json', new Promise((resolve) => (finish = resolve)));
    await visit(page, copy.url);
    await expect(teachLink(page)).toBeVisible();
    finish();
    await expect(page.getByText('The lessons have been updated')).toBeVisible();
    copy.close();
    expect(await fetchLessons(page)).toBe(NEWER_LESSONS);
});

test('lessons follow a redirect, but a sign-in page does not replace them', async ({
    page,
    copy,
}) => {
    await page.goto(copy.url);
    await expectWorker(page, /sw\.js$/);
    writeFileSync(`${copy.folder}/moved.json`, NEWER_LESSONS);
    writeFileSync(`${copy.folder}/sign-in.html`, '<h1>Sign in</h1>');
    for (const target of ['moved.json', 'sign-in.html']) {
        copy.redirects.set('lessons.json', target);
        expect(await fetchLessons(page)).toBe(NEWER_LESSONS);
    }
});
