// SPDX-License-Identifier: GPL-3.0-or-later
// What `lockstep publish` and `lockstep export` write, in a real browser.
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { button, expect, test } from './support/fixtures';
import { writePack } from './support/pack';
import { lockstep, root } from './support/programs';
import { serve } from './support/server';
import { Student } from './support/student';

const MARKUP = '</script><img src=x onerror=alert(1)>';

/** Writes a lesson in which every text that an author controls looks like HTML. */
function writeLesson(title: string): string {
    const folder = test.info().outputPath('lessons');
    mkdirSync(folder, { recursive: true });
    cpSync(`${root}/resources/manual/images/sandbox.png`, `${folder}/photo.png`);
    writeFileSync(`${folder}/glossary.md`, `## gavel\n\nOur word for a vote. ${MARKUP}\n`);
    const lines = [
        '---',
        'id: lessons/own',
        `title: "${title} ${MARKUP}"`,
        'topic: raft',
        'minutes: 1',
        'source: Our notes',
        '---',
        '',
        `# ${title} ${MARKUP}`,
        '',
        '```lockstep',
        'topic raft',
        'servers 3',
        'label S1 "<b>&\'"',
        '```',
        '',
        '## A vote',
        '',
        `A [gavel](term:gavel) falls. ${MARKUP}`,
        'It takes $\\frac{n}{\\text{<b>}}$ votes.',
        '',
        '![A photo](photo.png)',
        '',
        '```ask',
        'kind: one',
        'text: Is this text?',
        'choices:',
        `  - text: "Yes ${MARKUP}"`,
        '    right: yes',
        '    feedback: It is.',
        '  - text: It is HTML',
        '    feedback: It is not.',
        '```',
        '',
    ];
    writeFileSync(`${folder}/own.md`, lines.join('\n'));
    return folder;
}

async function playOwnLesson(page: Page) {
    await expect(page.getByRole('link', { name: 'Start here' })).toBeVisible();
    await expect(page.locator('.first-scenario, .main-topics')).toHaveCount(0);
    await page.getByRole('link', { name: 'Start here' }).click();
    await expect(page.locator('.reading')).toContainText(`falls. ${MARKUP}`);
    await expect(page.locator('.reading math mfrac > *')).toHaveText(['n', '<b>']);
    await expect(page.locator('.canvas text', { hasText: "<b>&'" }).first()).toBeVisible();
    expect(
        await page
            .getByAltText('A photo')
            .evaluate((image: HTMLImageElement) => image.naturalWidth),
    ).toBeGreaterThan(0);
    await button(page, 'gavel').click();
    await expect(page.getByRole('dialog')).toContainText(`Our word for a vote. ${MARKUP}`);
    await page.keyboard.press('Escape');
    await new Student(page, 'mouse').finishLesson(async () => {
        await expect(page.locator('img[src=x], b')).toHaveCount(0);
    });
    await expect(page.locator('.lead')).toContainText('1 of 1 correct');
}

test('a single file works from disk, including the search in a worker', async ({ page }) => {
    const file = test.info().outputPath('course.html');
    lockstep('publish', writeLesson('Ours'), '-o', file);
    await page.goto(pathToFileURL(file).href);
    await playOwnLesson(page);
    await page.goto(`${pathToFileURL(file).href}#/sandbox/raft`);
    await button(page, 'Break a rule').click();
    await button(page, 'Search for a violation').click();
    await expect(page.getByText(/States: /)).toBeVisible();
});

test('comments are hidden, and lists and Hebrew keep their order', async ({ page }) => {
    const folder = writeLesson('Ours');
    const lesson = readFileSync(`${folder}/own.md`, 'utf8');
    const added = '## A vote\n\n4. Four <!-- SECRET -->\n5. Five\n\nאחת **שתיים** שלוש\n';
    writeFileSync(`${folder}/own.md`, lesson.replace('## A vote\n', added));
    const file = test.info().outputPath('course.html');
    lockstep('publish', folder, '-o', file);
    await page.goto(pathToFileURL(file).href);
    await page.getByRole('link', { name: 'Start here' }).click();
    await expect(page.locator('.reading ol[start="4"] li')).toHaveText(['Four', 'Five']);
    await expect(page.locator('.reading p[dir="rtl"]')).toHaveText('אחת שתיים שלוש');
});

test('the licenses load when they are opened', async ({ page }) => {
    await page.goto('#/');
    await button(page, 'Menu').click();
    await page.getByText('Licenses').click();
    await expect(page.getByRole('dialog')).toContainText('GNU General Public License');
});

test.describe('a published site', () => {
    test.use({ serviceWorkers: 'allow', allowedErrors: /ERR_CONNECTION|Content Security Policy/ });
    test('picks up a new version, and then works offline', async ({ page }) => {
        const folder = test.info().outputPath('site');
        lockstep('publish', writeLesson('First'), '-o', folder);
        const site = await serve(folder);
        await page.goto(site.url);
        await expect(page.getByRole('heading', { name: /^First/ }).first()).toBeVisible();
        await page.evaluate(() => navigator.serviceWorker.ready);

        // A new release changes the page, and with it the version in the service worker.
        lockstep('publish', writeLesson('Second'), '-o', folder);
        const edit = (name: string, from: RegExp, to: string) => {
            writeFileSync(
                `${folder}/${name}`,
                readFileSync(`${folder}/${name}`, 'utf8').replace(from, to),
            );
        };
        edit('index.html', /lang="en"/, 'lang="en-US"');
        edit('sw.js', /[0-9a-f]{64}/, 'next');
        await page.reload();
        await expect(page.getByRole('heading', { name: /^Second/ }).first()).toBeVisible();
        await expect
            .poll(() => page.evaluate(() => caches.keys()))
            .toEqual([expect.stringMatching(/next$/)]);

        site.close();
        await page.reload();
        await expect(page.locator('html')).toHaveAttribute('lang', 'en-US');
        await playOwnLesson(page);
    });

    test('does not run injected scripts', async ({ page }) => {
        await page.goto('#/');
        const hasRun = await page.evaluate(() => {
            document.head.appendChild(document.createElement('script')).textContent =
                'window.hasRun = true';
            return 'hasRun' in window;
        });
        expect(hasRun).toBe(false);
    });
});

test('an exported page steps through its run with the shared player', async ({ page }) => {
    const file = test.info().outputPath('run.html');
    lockstep('export', 'raft/lecture', '-o', file);
    await page.goto(pathToFileURL(file).href);
    await expect(page.locator('#picture [data-i]').first()).toBeAttached();
    const first = await page.locator('#picture').textContent();
    for (let stop = 2; stop <= 4; ++stop) {
        await page.keyboard.press('ArrowRight');
        await expect(page.locator('#place')).toHaveText(new RegExp(`^${stop} / `));
    }
    await expect(page.locator('#picture')).not.toHaveText(first ?? '');
    await page.keyboard.press('Home');
    await expect(page.locator('#picture')).toHaveText(first ?? '');
});

test('a pack opens before the built-in courses that it lists have arrived', async ({ page }) => {
    const folder = test.info().outputPath('site');
    const pack = writePack('raft/election', 'ring/practice');
    rmSync(`${pack}/practice.md`);
    lockstep('publish', pack, '-o', folder);
    const site = await serve(folder);
    let deliver: () => void = () => undefined;
    const delivered = new Promise<void>((resolve) => (deliver = resolve));
    await page.route(/assets\/(raft|ring)-/, (route) => delivered.then(() => route.continue()));
    await page.goto(`${site.url}#/course/cs451`);
    await expect(page.locator('a[href="#/lesson/raft/election"]')).toBeVisible();
    await button(page, 'Hand in…').click();
    deliver();
    await expect(page.getByRole('dialog')).toContainText(/attempted: 0 of ([4-9]|\d\d)/);
    await page.keyboard.press('Escape');
    await page.locator('a[href="#/practice/cs451"]').click();
    await expect(button(page, 'Check answer')).toBeVisible();

    await page.route(/assets\/ring-/, () => undefined);
    await page.goto(site.url);
    for (const id of ['cs451/week-1-quorums', 'raft/election']) {
        await page.goto(`${site.url}#/lesson/${id}`);
        await expect(page).toHaveTitle(id.startsWith('raft') ? /election/i : /Quorum/);
    }
    site.close();
});
