// SPDX-License-Identifier: GPL-3.0-or-later
// Lessons and course packs from the user's device.
import { readFileSync, truncateSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { diagram } from './support/diagram';
import { unzip } from './support/exports';
import { expect, expectAccessible, reducedMotion, test } from './support/fixtures';
import {
    choose,
    drop,
    lectureText,
    lessonText,
    nativeErrors,
    picture,
    write,
    zipOf,
} from './support/own_files';
import { answer, press, writePack } from './support/pack';
import { lockstep, player } from './support/programs';

const rows = (page: Page) => page.getByRole('region', { name: 'Your files' }).getByRole('listitem');
const image = (page: Page) => page.getByRole('img', { name: 'A rack' });
const course = '---\ntitle: Systems\nid: cs\n---\n';

test.use(reducedMotion);

test('a dropped folder becomes a course that can be handed in', async ({ page }) => {
    const methods = new Set<string>();
    page.on('request', (request) => methods.add(request.method()));
    const pack = writePack('ring/mod-n');
    await page.goto('#/glossary');
    await drop(page, pack);
    await expect(page.locator('.lessons a')).toHaveCount(3);
    await expect(page.locator('.notice')).toContainText(
        'Added “CS 451: replication & <consensus>”',
    );
    await page.locator('.lessons a').first().click();
    await answer(page, 'Two');
    await page.reload();
    await expect(page).toHaveTitle(/Quorum arithmetic/);

    await page.goto('#/course/cs451');
    await press(page, 'Hand in…');
    await page.getByLabel('Full name').fill('Ada Lovelace');
    const [download] = await Promise.all([
        page.waitForEvent('download'),
        press(page, 'Download results'),
    ]);
    const results = test.info().outputPath('ada.txt');
    await download.saveAs(results);
    const grades = test.info().outputPath('grades.csv');
    lockstep('grade', pack, results, '-o', grades);
    const [header = [], row = []] = readFileSync(grades, 'utf8')
        .split('\n')
        .map((line) => line.split(','));
    expect(row[header.indexOf('Score')]).toBe('1');
    expect([...methods]).toEqual(['GET']);
});

test("the browser draws an SVG at the desktop's size, and loads nothing that it names", async ({
    page,
}) => {
    const requests: string[] = [];
    page.on('request', (request) => requests.push(request.url()));
    const svg =
        '<svg width="100%" viewBox="0 0 200 100"><style>@import "named.css";</style>' +
        '<foreignObject width="200" height="100">' +
        '<p xmlns="http://www.w3.org/1999/xhtml">Leader</p></foreignObject></svg>';
    await page.goto('#/teach');
    await choose(page, [
        write('rack.md', lessonText('Racks', '![A rack](rack.svg)')),
        write('rack.svg', svg),
    ]);
    await page.getByRole('link', { name: 'Racks', exact: true }).click();
    await expect(image(page)).toHaveJSProperty('naturalWidth', 200);
    await expect(image(page)).toHaveJSProperty('naturalHeight', 100);
    expect(requests.filter((url) => url.endsWith('named.css'))).toEqual([]);
});

test('the last hint shows what an old lesson asks to read off the diagram', async ({ page }) => {
    const lesson = [
        '---\ntitle: Terms\n---\n## Terms\n```lockstep\ntopic raft\ngiven S1 term=7\n```',
        '```ask\nkind: number\nrole: observe\ntext: Term?\nanswer: S1.term',
        'hint: Look.\notherwise: No.\n```\n',
    ].join('\n');
    await page.goto('#/glossary');
    await drop(page, write('terms.md', lesson));
    await press(page, 'Hint');
    await expect(diagram(page)).toContainText('term ?');
    await press(page, 'Next hint');
    await expect(diagram(page)).toContainText('term 7');
});

test('the single file keeps, replaces and removes a lesson', async ({ page }) => {
    const url = pathToFileURL(`${player}/standalone.html`).href;
    const body = '![A rack](rack.png)';
    await page.goto(`${url}#/teach`);
    const lesson = write('Übung 1.md', lessonText('First', body));
    await choose(page, lesson);
    await expect(rows(page)).toContainText('1 image cannot be shown');
    await choose(page, [lesson, write('rack.png', picture)]);
    await expect(rows(page)).not.toContainText('cannot be shown');
    await choose(page, write('Übung 1.md', lessonText('Second', body)));
    await expect(rows(page)).toContainText('Second');
    await drop(page, writePack());
    await expect(rows(page)).toHaveCount(2);
    await expectAccessible(page);

    await page.getByRole('link', { name: 'Second', exact: true }).click();
    await expect(image(page)).toBeVisible();
    await page.reload();
    await expect(image(page)).toBeVisible();

    await page.goto(`${url}#/teach`);
    await press(page, 'Remove Second', 'Cancel', 'Remove all…', 'Remove');
    await expect(rows(page)).toHaveCount(0);
    await page.reload();
    await choose(page, write('talk.md', lectureText('Talk')));
    await expect(rows(page)).toContainText('Talk');
    await page.reload();
    await expect(rows(page)).toHaveCount(1);
});

test('a lecture is listed once, with its warnings until they are fixed', async ({ page }) => {
    const talk = (body: string) =>
        write('talk.md', `${lectureText('Talk')}## Crash\n~~~do\ncrash S1\n~~~\n${body}`);
    const problems = page.locator('.file-problems p');
    const expected = [
        /^talk.md:15:\d+: warning: .*Crash.* no slide/,
        /^talk.md:20:1: warning: the table appears as plain text/,
    ];
    await page.goto('#/');
    await drop(page, talk('## Table\n| a | b |\n|---|\n| 1 | 2 |\n'));
    await expect(problems).toHaveText(expected);
    await page.reload();
    await expect(problems).toHaveText(expected);
    await expect(page.getByRole('link', { name: 'Present Talk' })).toHaveCount(1);
    await expectAccessible(page);
    await choose(page, talk('S1 is down.\n'));
    await expect(problems).toHaveCount(0);
});

test('a slide deck is converted, with a list of what was left out', async ({ page }) => {
    await page.goto('#/');
    await drop(page, write('deck.md', '---\nmarp: true\ntheme: gaia\n---\n# Quorums\n'));
    await expect(rows(page)).toContainText('deck.md:3: left out the setting');
    await expect(page.getByRole('link', { name: 'Present Quorums' })).toHaveCount(1);
});

test('a deck can be converted again with another tool and topic', async ({ page }) => {
    await page.goto('#/');
    await drop(page, write('deck.md', '# Quorums\n\nNote: they overlap.\n\n---\n\n# End\n'));
    await expect(rows(page)).toContainText('assumed reveal.js');
    await expect(rows(page)).toContainText('to the speaker notes');
    await page.getByLabel('Written for').selectOption('slidev');
    await expect(rows(page)).toContainText('read as a Slidev deck');
    await expect(rows(page)).not.toContainText('to the speaker notes');
    const topic = rows(page).getByRole('combobox', { name: 'Topic' });
    // The second choice is made while the first is still being converted.
    await page.evaluate(() => {
        Blob.prototype.arrayBuffer = async function (this: Blob) {
            await new Promise((resolve) => setTimeout(resolve, 500));
            return new Response(this).arrayBuffer();
        };
    });
    await topic.selectOption('ring');
    await page.getByLabel('Written for').selectOption('marp');
    await expect(rows(page)).toContainText('read as a Marp deck');
    await expect(topic).toHaveValue('ring');
    await expect(page.getByRole('link', { name: 'Present Quorums' })).toHaveCount(1);
    await expectAccessible(page);
});

test('zip files from Windows and macOS open', async ({ page }) => {
    const text = (title: string) => lessonText(title, '![A rack](café.png)');
    const zips = {
        // Byte 0x82 is é in code page 437.
        Windows: zipOf(
            {
                'CS\\course.md': '\ufeff' + course.replaceAll('\n', '\r\n'),
                'CS\\one.md': Buffer.from(
                    '\ufeff' + text('Windows').replaceAll('\n', '\r\n'),
                    'utf16le',
                ),
                'CS\\caf\x82.png': picture,
                'CS\\Thumbs.db': 'x',
            },
            'latin1',
        ),
        macOS: zipOf({
            '课程/': '',
            '课程/course.md': course,
            '课程/one.md': text('macOS'),
            '课程/cafe\u0301.png': picture,
            '课程/.DS_Store': 'x',
            '__MACOSX/课程/._one.md': '\0\x05',
        }),
    };
    await page.goto('#/');
    for (const [title, zip] of Object.entries(zips)) {
        await drop(page, write('Kurs für alle.ZIP', zip));
        await page.locator('.lessons a', { hasText: title }).click();
        await expect(image(page)).toBeVisible();
    }
});

test('a bad file gets the desktop’s message, and the run stays open', async ({ page }) => {
    await page.goto('#/sandbox/raft/first-election');
    await press(page, 'Step');
    const misspelled = lessonText('Typo', '```aks\n```');
    const cases = {
        'empty.md': '',
        '<b>typo.md': misspelled,
        'binary.md': picture,
        'long.md': lessonText('Long', '\n'.repeat(200_000)),
        'cut.zip': zipOf({ 'course.md': course }).subarray(0, 60),
        'photos.zip': zipOf({ 'rack.png': picture }),
        'parent.zip': zipOf({ 'course.md': course, '../one.md': '' }),
        'typo.zip': zipOf({ 'course.md': course, 'one.md': misspelled }),
    };
    for (const [name, contents] of Object.entries(cases)) {
        await drop(page, write(name, contents));
        await expect(page.getByRole('alert')).toContainText(name);
        expect(nativeErrors(name)).toContain(await page.getByRole('alert').innerText());
    }
    await expectAccessible(page);

    const huge = write('huge.zip', '');
    truncateSync(huge, 5 * 2 ** 30);
    await drop(page, huge);
    await expect(page.getByRole('alert')).toContainText('250 MB');
    truncateSync(huge);
    await press(page, 'Close', 'Step');
    await expect(page.locator('.position')).toContainText('Step 2 ');
});

test('without storage, a lecture opens for this visit', async ({ page }) => {
    await page.addInitScript(() =>
        Object.defineProperty(window, 'indexedDB', { value: undefined }),
    );
    await page.goto('#/');
    await drop(page, write('talk.md', lectureText('Talk')));
    await expect(rows(page)).toContainText('open it again after a reload');
    await rows(page).getByRole('link', { name: 'Present Talk' }).click();
    await expect(page.locator('.slide-position')).toHaveText('Title slide');
    await page.goto('#/teach');
    await press(page, 'Remove Talk', 'Remove');
    await expect(rows(page)).toHaveCount(0);
});

test('a missing item is a warning, and its callout keeps its text', async ({ page }) => {
    const text = [
        '---\ntitle: Crowns\n---\n```lockstep\ntopic raft\n```\n## Servers\n',
        '```view\ncallouts:\n  - {at: crown/S1, text: Look here}\n```\nText.\n',
    ].join('');
    await page.goto('#/glossary');
    await drop(page, write('crowns.md', text));
    await expect(page.locator('.notice')).toContainText(
        "crowns.md:10:10: warning: the diagram has no item 'crown/S1'",
    );
    await expect(page.locator('svg text').getByText('Look here', { exact: true })).toBeVisible();
});

const deckOn = (subject: string) =>
    `---\nmarp: true\n---\n# ${subject}\n\n---\n## Why ${subject} matters\n\n![A rack](rack.png)\n\n- How ${subject} works\n- When ${subject} fails\n`;

test('decks with one file name are all kept, also from two tabs', async ({ page, context }) => {
    const other = await context.newPage();
    for (const tab of [page, other]) await tab.goto('#/teach');
    const open = async (tab: Page, text: string, notice: string) => {
        await choose(tab, [write('slides.md', text), write('rack.png', picture)]);
        await expect(tab.locator('.notice').last()).toContainText(notice);
    };
    await expect(other.getByRole('region', { name: 'Your files' })).toBeVisible();
    await open(page, deckOn('Raft'), 'Added “Raft”');
    await open(page, deckOn('Sharding'), 'Added “Sharding”');
    await open(other, deckOn('Gossip'), 'Added “Gossip”');
    await page.reload();
    await open(page, `${deckOn('Sharding')}- One more point\n`, 'Updated “Sharding”');
    await page.reload();
    await expect(rows(page)).toHaveText([/^Raft/, /^Sharding/, /^Gossip/]);
});

test('speaker notes stay in the tab that opened them', async ({ page, context }) => {
    const talk = write('talk.md', lectureText('Talk'));
    const notesIn = async (tab: Page) => {
        await rows(tab).getByRole('link', { name: 'Present Talk' }).click();
        await expect(tab.locator('.slide-position')).toHaveText('Title slide');
        await tab.keyboard.press('ArrowRight');
        await expect(tab.locator('.slide-position')).toHaveText(/^1 of/);
        const [presenter] = await Promise.all([tab.waitForEvent('popup'), tab.keyboard.press('n')]);
        return presenter.locator('.speaker-notes');
    };
    await page.goto('#/teach');
    await choose(page, talk);
    await expect(page.locator('.notice').last()).toContainText('Added “Talk”');
    await page.reload();
    await expect(await notesIn(page)).toContainText('PRIVATE remark');

    const next = await context.newPage();
    await next.goto('#/teach');
    await expect(rows(next)).toContainText('again to get its speaker notes');
    const notes = await notesIn(next);
    await expect(notes).toBeVisible();
    await expect(notes).not.toContainText('PRIVATE');
    await next.goto('#/teach');
    await choose(next, talk);
    await expect(next.locator('.notice').last()).toContainText('Updated “Talk”');
    await expect(rows(next)).not.toContainText('speaker notes');
});

test('a pack with another’s id is kept beside it', async ({ page }) => {
    await page.goto('#/teach');
    for (const title of ['Systems', 'Databases']) {
        const files = {
            'course.md': course.replace('Systems', title),
            'one.md': lessonText(`${title} 1`, `All about ${title}.`),
        };
        await choose(page, write('course.zip', zipOf(files)));
        await expect(page.locator('.notice').last()).toContainText(`Added “${title}”`);
    }
    await page.reload();
    await expect(rows(page)).toHaveText([/^Systems/, /^Databases/]);
});

test('a deck with an added figure downloads under its own name, with its images', async ({
    page,
}) => {
    await page.goto('#/teach');
    await choose(page, [write('slides.md', deckOn('Raft')), write('rack.png', picture)]);
    await expect(rows(page)).toHaveCount(1);
    await page.goto('#/figure/raft/figure-8-logs');
    await page.reload();
    await press(page, 'Add to lecture…');
    const download = page.waitForEvent('download');
    await page.getByRole('dialog').getByRole('button', { name: /^Raft/ }).click();
    expect((await download).suggestedFilename()).toBe('slides-lecture.zip');
    const files = unzip(await (await download).path());
    expect([...files.keys()].sort()).toEqual([
        expect.stringMatching(/\.lockstep-figure$/),
        'slides-lecture/slides-images/rack.png',
        'slides-lecture/slides-lecture.md',
    ]);
    for (const [name, bytes] of files) write(name, bytes);
    expect(nativeErrors('slides-lecture/slides-lecture.md')).not.toContain('error:');
    await page.goto('#/teach');
    await expect(rows(page).filter({ hasText: 'slides-lecture.md' })).toHaveCount(1);
});
