// SPDX-License-Identifier: GPL-3.0-or-later
// A course that is published without speaker notes.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { download, unzip } from './support/exports';
import { expect, reducedMotion, test } from './support/fixtures';
import { choose, lectureText, write } from './support/own_files';
import { advance, answer, press, reachGoal, writePack } from './support/pack';
import { lockstep, root } from './support/programs';
import { serve } from './support/server';
import { Student } from './support/student';

test.use(reducedMotion);

function packWithNotes(): string {
    const pack = writePack('talk.md', 'raft/election');
    write('pack/talk.md', lectureText('Talk'));
    const lesson = readFileSync(`${pack}/week 1/quorums.md`, 'utf8');
    write(
        'pack/week 1/quorums.md',
        lesson.replace(/```(ask|goal)/g, '```notes\nPRIVATE hint\n```\n$&'),
    );
    return pack;
}

function publish(pack: string, name: string, ...options: string[]): string {
    const path = test.info().outputPath(name);
    lockstep('publish', pack, '-o', path, ...options);
    return path;
}

/** A published file, and everything that it holds as xz or Base64. */
function decode(bytes: Buffer = Buffer.of()): string {
    const text = bytes.toString('latin1');
    if (text.startsWith('\xfd7zXZ'))
        return execFileSync('xz', ['-d'], { input: bytes, maxBuffer: 1 << 28, encoding: 'latin1' });
    const parts = [...text.matchAll(/(?:"data":"|id="assets\/[^"]*">)([^"<]*)/g)];
    return text + parts.map(([, data = '']) => decode(Buffer.from(data, 'base64'))).join('');
}

const decodeFolder = (folder: string) =>
    readdirSync(folder, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map((file) => decode(readFileSync(`${file.parentPath}/${file.name}`)))
        .join('');

const builtInNote = (id: string) =>
    /```notes\n.*?([\w ,.]{40,})/s.exec(readFileSync(`${root}/lessons/${id}.md`, 'utf8'))?.[1] ??
    '';

async function expectNotes(page: Page, link: string, text: string) {
    await page.goto(`${link}?slide=1`);
    await expect(page.locator('.slide-position')).toHaveText(/^1 of/);
    const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
    await expect(presenter.locator('.speaker-notes')).toContainText(text);
    await presenter.close();
}

test('the notes are in none of the formats', () => {
    const pack = packWithNotes();
    const notes = [
        'PRIVATE hint',
        'PRIVATE remark',
        ...['raft/election', 'ring/lecture', 'paxos/full-lecture'].map(builtInNote),
    ];
    for (const hasNotes of [true, false]) {
        const options = ['ring/lecture', ...(hasNotes ? ['--notes'] : [])];
        for (const text of [
            decodeFolder(publish(pack, 'site', ...options)),
            decode(readFileSync(publish(pack, 'page.html', ...options))),
            [...unzip(publish(pack, 'scorm.zip', '--scorm', ...options)).values()]
                .map(decode)
                .join(''),
        ]) {
            expect(text.includes('title: Talk')).toBe(true);
            expect(notes.filter((note) => text.includes(note))).toEqual(hasNotes ? notes : []);
        }
    }
});

test('a published built-in lesson has the same text as the player’s copy', () => {
    const site = publish('raft/election', 'site', '--no-notes');
    const data = /election\.md","data":"([^"]*)/.exec(readFileSync(`${site}/lessons.json`, 'utf8'));
    const text = JSON.stringify(atob(data?.[1] ?? ''));
    expect(decodeFolder(site).includes(`election.md":${text}`)).toBe(true);
});

test.describe('with a service worker', () => {
    test.use({ serviceWorkers: 'allow' });

    test('a site without notes works offline', async ({ page }) => {
        const site = await serve(publish(packWithNotes(), 'site', '--no-notes'));
        await page.goto(site.url);
        await page.waitForFunction(() => navigator.serviceWorker.controller);
        // Closing the server would interrupt the page's own background downloads.
        await page.waitForLoadState('networkidle');
        site.close();
        await page.reload();
        await page.goto(`${site.url}#/lesson/raft/election`);
        await expect(page.locator('.reading')).toBeVisible();
        expect(site.requests.join()).not.toContain('notes');
    });
});

test('lectures have no notes until the teacher opens the original pack', async ({ page }) => {
    const pack = packWithNotes();
    const url = pathToFileURL(publish(pack, 'page.html')).href;
    for (const id of ['cs451/talk', 'raft/lecture'])
        await expectNotes(page, `${url}#/present/${id}`, 'published without speaker notes');
    await page.goto(`${url}#/teach`);
    await press(page, 'Download Introduction to Raft');
    const parts = [...unzip(await download(page, 'pptx'))];
    expect(
        parts.filter(
            ([name, xml]) => name.includes('notesSlides/') && /<a:t>[^<]/.test(String(xml)),
        ),
    ).toEqual([]);
    await page.keyboard.press('Escape');

    await choose(page, pack, 'Open a folder…');
    await expect(page.locator('.notice')).toContainText('Added');
    await expectNotes(page, `${url}#/present/cs451/talk`, 'PRIVATE remark');
    await page.goto(`${url}#/teach`);
    await press(page, /^Remove CS 451/, 'Remove');
    await expect(page.locator('.notice')).toContainText('Removed');
    await expectNotes(page, `${url}#/present/cs451/talk`, 'published without speaker notes');
});

test('the same work gets the same grade with and without notes', async ({ page }) => {
    const pack = packWithNotes();
    await page.clock.setFixedTime('2026-03-02T10:00:00Z');
    const gradebooks = [];
    for (const site of [publish(pack, 'with.html', '--notes'), publish(pack, 'without.html')]) {
        const url = pathToFileURL(site).href;
        await page.goto(`${url}#/lesson/cs451/week-1-quorums`);
        await answer(page, 'Two');
        await advance(page);
        await reachGoal(page);
        await page.goto(`${url}#/course/cs451`);
        await press(page, 'Hand in…');
        await expect(page.getByRole('dialog')).toContainText('Points on the first try: 2 of');
        await page.goto(`${url}#/lesson/raft/election`);
        await new Student(page, 'mouse').finishLesson(() => Promise.resolve());
        await press(page, 'Hand in…');
        await page.getByLabel('Full name').fill('Ada Lovelace');
        const [file] = await Promise.all([
            page.waitForEvent('download'),
            press(page, 'Download results'),
        ]);
        const results = test.info().outputPath('ada.txt');
        await file.saveAs(results);
        lockstep('grade', pack, results, '-o', `${site}.csv`);
        gradebooks.push(readFileSync(`${site}.csv`, 'utf8'));
        await page.evaluate(() => {
            localStorage.clear();
        });
    }
    expect(gradebooks[0]).toContain('Ada Lovelace');
    expect(gradebooks[1]).toBe(gradebooks[0]);
});
