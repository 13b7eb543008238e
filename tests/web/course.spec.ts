// SPDX-License-Identifier: GPL-3.0-or-later
// A published course pack, from the Learn page to the teacher's gradebook.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, expectAccessible, phone, reducedMotion, test } from './support/fixtures';
import { advance, answer, press, reachGoal, writePack } from './support/pack';
import { lockstep } from './support/programs';
import { serve, type Site } from './support/server';
import { Student } from './support/student';

test.use(reducedMotion);

let site: Site | undefined;
test.afterEach(() => site?.close());

async function publish(pack: string): Promise<string> {
    const folder = test.info().outputPath('site');
    lockstep('publish', pack, '-o', folder);
    site = await serve(folder);
    return site.url;
}

async function handIn(page: Page, name: string, id = '') {
    await page.getByLabel('Full name').fill(name);
    await page.getByLabel('Student ID').fill(id);
    const [download] = await Promise.all([
        page.waitForEvent('download'),
        press(page, 'Download results'),
    ]);
    expect(download.suggestedFilename()).toBe(`${name} - CS 451.txt`);
    await download.saveAs(test.info().outputPath('submissions', download.suggestedFilename()));
}

test('three students hand in, and the teacher gets a gradebook', async ({ page }) => {
    const pack = writePack();
    const url = await publish(pack);
    const nextStudent = async () => {
        await page.goto(`${url}#/`);
        await page.evaluate(() => {
            localStorage.clear();
        });
        await page.reload();
        await page.getByRole('link', { name: 'Start here' }).click();
    };

    // Ada gets everything right, and hands in from the last report.
    await page.goto(`${url}#/lesson/cs451/week-1-quorums`);
    await answer(page, 'Two');
    await advance(page);
    await reachGoal(page);
    await advance(page);
    await page.getByRole('link', { name: 'Next: Staying available' }).click();
    await answer(page, 1);
    await advance(page);
    await press(page, 'Hand in…', 'Download results');
    await expect(page.getByRole('dialog').getByRole('status')).toContainText('name');
    await expect(page.getByRole('dialog')).toContainText('Points on the first try: 3 of 3');
    await expectAccessible(page);
    await handIn(page, 'Ada Lovelace', 'ada@example.edu');

    // Grace corrects her first answer, which does not earn the point.
    await nextStudent();
    await answer(page, 'Three');
    await advance(page);
    await press(page, 'Skip', 'Try again: How many votes elect a leader?');
    await answer(page, 'Two');
    await advance(page);
    await expect(page.getByText('First try: 0 of 1 correct')).toBeVisible();
    await page.goto(`${url}#/lesson/cs451/availability`);
    await answer(page, 1);
    await page.goto(`${url}#/course/cs451`);
    await press(page, 'Hand in…');
    await handIn(page, 'Grace Hopper', '1906');

    // Émile looks at the answer first.
    await nextStudent();
    await press(page, 'I’m not sure, show me', 'Cancel');
    await press(page, 'I’m not sure, show me', 'Show answer', 'Try again');
    // The point is gone, so there is no second warning.
    await press(page, 'I’m not sure, show me', 'Try again');
    await answer(page, 'Two');
    await page.goto(`${url}#/course/cs451`);
    await press(page, 'Hand in…');
    await handIn(page, 'Émile Baudot');

    const grades = test.info().outputPath('grades.csv');
    lockstep('grade', pack, test.info().outputPath('submissions'), '-o', grades);
    const [header = [], ...rows] = readFileSync(grades, 'utf8')
        .trim()
        .split(/\r?\n/)
        .map((line) => line.split(','));
    const columns = ['Name', 'ID', 'Score', 'Possible', 'After retries'];
    expect(rows.map((row) => columns.map((name) => row[header.indexOf(name)])).sort()).toEqual([
        ['Ada Lovelace', 'ada@example.edu', '3', '3', '3'],
        ['Grace Hopper', '1906', '1', '3', '2'],
        ['Émile Baudot', '', '0', '3', '1'],
    ]);
});

test.describe('on a phone', () => {
    test.use(phone);
    test('a pack is a course with its own order and search hits', async ({ page }) => {
        const url = await publish(writePack('ring/mod-n'));
        await page.goto(url);
        await expect(page.locator('.cards h3').first()).toHaveText('CS 451');
        await page.locator('.cards a').first().click();
        const lessons = page.locator('.lessons a');
        await expect(lessons).toHaveCount(3);
        await expect(lessons.nth(1)).toHaveAttribute('href', '#/lesson/ring/mod-n');
        await expectAccessible(page);

        await lessons.first().click();
        const link = page.getByRole('link', { name: 'the Raft paper' });
        await expect(link).toHaveAttribute('href', 'https://raft.github.io/raft.pdf');
        await expect(link).toHaveAttribute('target', '_blank');
        await expect(link).toHaveAttribute('rel', 'noopener noreferrer');
        await press(page, 'gavel');
        await expect(page.getByRole('dialog')).toContainText('Our word for a vote.');

        // A built-in lesson continues with the pack, unless the student came from its own course.
        const next = page.getByRole('link', { name: /^Next: / });
        const openReport = async () => {
            await page.goto(`${url}#/lesson/ring/mod-n?page=report`);
            await press(page, 'View report');
        };
        await openReport();
        await expect(next).toHaveAttribute('href', '#/lesson/cs451/availability');
        await page.goto(`${url}#/course/ring`);
        await expect(page.getByRole('link', { name: 'Summary' })).toBeVisible();
        await openReport();
        await expect(next).toHaveAttribute('href', /^#\/lesson\/ring\//);

        await page.goto(`${url}#/search/quorum%20arithmetic`);
        await expect(page.locator('a.card').first()).toContainText('CS 451');
    });

    test('a pack and a built-in course have practice', async ({ page }) => {
        const url = await publish(writePack());
        await page.goto(`${url}#/course/cs451`);
        await page.getByRole('link', { name: 'Practice', exact: true }).click();
        await expect(page).toHaveURL(/#\/practice\/cs451\?set=\w+$/);
        const sizes = new Set<number>();
        for (let round = 1; round <= 3; ++round) {
            const size = Number(/\d/.exec(await page.locator('#question').innerText()));
            sizes.add(size);
            await answer(page, round === 2 ? size : Math.floor(size / 2) + 1);
            await advance(page);
        }
        expect(sizes.size).toBe(3);
        await expect(page.getByText('2 of 3 correct')).toBeVisible();
        await expectAccessible(page);

        await page.goto(`${url}#/course/raft`);
        await page.getByRole('link', { name: 'Practice', exact: true }).click();
        await new Student(page, 'touch').continueToTask();
        await expect(page.locator('#question')).toBeVisible();
        await page.goto(`${url}#/practice/nothing`);
        await expect(page.getByRole('alert')).toHaveText('There is no course with this name.');
    });
});
