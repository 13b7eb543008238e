// SPDX-License-Identifier: GPL-3.0-or-later
// The progress and links that released versions saved in the browser still open in full.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { button, expect, reducedMotion, test } from './support/fixtures';
import { root } from './support/programs';
import { Student } from './support/student';

const folder = `${root}/tests/compat/0.4.0/browser`;
const read = (name: string) => readFileSync(`${folder}/${name}`, 'utf8');

test.use(reducedMotion);

async function download(page: Page, label: string) {
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
    return readFileSync(await file.path(), 'utf8');
}

async function expectProgressOf040(page: Page) {
    const unfinished = { 'eventual/two-lists': 3, 'system/order': 6 };
    for (const [lesson, number] of Object.entries(unfinished)) {
        await page.goto(`#/lesson/${lesson}`);
        await expect(page.locator('.page-count')).toContainText(`${number} of`);
    }
    const completed = { 'retry/backoff': '6 of 7', 'scale/up-and-out': '2 of 5' };
    for (const [lesson, score] of Object.entries(completed)) {
        await page.goto(`#/lesson/${lesson}?page=report`);
        await expect(page.locator('.lead')).toContainText(`${score} correct`);
        await expect(page.getByText('Lesson complete')).toBeVisible();
    }
    expect(await download(page, 'Save report')).toContain('Two queries per request: 600 / 2.');

    await button(page, 'Menu').click();
    const workIn = (archive: string) =>
        archive.match(/^(answer|reached|revealed|note|missed).*/gm)?.sort();
    expect(workIn(await download(page, 'Export progress'))).toEqual(
        workIn(read('lockstep-progress.txt')),
    );
}

test('the local storage of 0.4.0 is restored', async ({ page }) => {
    await page.addInitScript(
        (items) => {
            for (const [key, value] of Object.entries(items)) localStorage.setItem(key, value);
        },
        JSON.parse(read('localStorage.json')) as Record<string, string>,
    );
    await expectProgressOf040(page);
});

async function importProgressOf040(page: Page) {
    await page.goto('#/');
    await button(page, 'Menu').click();
    await page.locator('input[type=file]').setInputFiles(`${folder}/lockstep-progress.txt`);
    await expect(page.getByText('Imported your progress in 4 lessons.')).toBeVisible();
}

test('progress exported by 0.4.0 is imported', async ({ page }) => {
    await importProgressOf040(page);
    await expectProgressOf040(page);
});

test('a link shared by 0.4.0 opens at its step', async ({ page }) => {
    await page.goto(read('share-fragment.txt').trim());
    await expect(page.locator('.position')).toContainText('Step 192 ');
    await expect(page.getByRole('log')).toContainText('S4 crashes.');
});

test('mistakes from 0.4.0 can be redone without changing the grade', async ({ page }) => {
    await importProgressOf040(page);
    await page.goto('#/lesson/scale/up-and-out?page=report');
    const firstTry = page.getByText(/^First try: \d+ of/);
    const before = await firstTry.innerText();
    await button(page, 'Redo my mistakes').click();
    let questions = 0;
    await new Student(page, 'mouse').finishLesson((kind) => {
        if (kind === 'question') ++questions;
        return Promise.resolve();
    });
    expect(questions).toBe(3);
    await expect(firstTry).toHaveText(before);
});

test('the report shows an answer to a retired question', async ({ page }) => {
    await importProgressOf040(page);
    await page.goto('#/lesson/system/order?page=report');
    await button(page, 'View report').click();
    await expect(page.locator('section', { hasText: 'From an earlier version' })).toContainText(
        /✓ \w.*\?Answer: \w/,
    );
});

test('each learner keeps an order of choices of their own', async ({ page }) => {
    const orderFor = async (seed: string) => {
        await page.evaluate((value) => {
            localStorage.setItem('lockstep/shuffle', value);
        }, seed);
        await page.reload();
        await new Student(page, 'mouse').continueToTask();
        return (await page.locator('form.task label').allInnerTexts()).join();
    };
    await page.goto('#/lesson/cap/minority');
    await expect(page.locator('.lesson')).toBeVisible();
    const orders = [];
    for (const seed of ['1', '2', '3', '4']) orders.push(await orderFor(seed));
    expect(new Set(orders).size).toBeGreaterThan(1);
    expect(await orderFor('1')).toBe(orders[0]);
});
