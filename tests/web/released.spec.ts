// SPDX-License-Identifier: GPL-3.0-or-later
// The progress and links that released versions saved in the browser still open in full.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { chooseFrom } from './support/commands';
import { item, position } from './support/diagram';
import { button, expect, reducedMotion, test } from './support/fixtures';
import { root } from './support/programs';
import { Student } from './support/student';

const fileOf = (version: string, name: string) => `${root}/tests/compat/${version}/browser/${name}`;
const read = (version: string, name: string) => readFileSync(fileOf(version, name), 'utf8');

test.use(reducedMotion);

async function download(page: Page, label: string) {
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
    return readFileSync(await file.path(), 'utf8');
}

async function useStorageOf(page: Page, version: string) {
    await page.addInitScript(
        (items) => {
            for (const [key, value] of Object.entries(items)) localStorage.setItem(key, value);
        },
        JSON.parse(read(version, 'localStorage.json')) as Record<string, string>,
    );
}

async function importProgressOf(page: Page, version: string, lessons: number) {
    await page.goto('#/');
    await button(page, 'Menu').click();
    await page.locator('input[type=file]').setInputFiles(fileOf(version, 'lockstep-progress.txt'));
    await expect(page.getByText(`Imported your progress in ${lessons} lessons.`)).toBeVisible();
}

async function expectSameExport(page: Page, version: string) {
    await button(page, 'Menu').click();
    const workIn = (archive: string) =>
        archive.match(/^(answer|reached|revealed|note|missed|first|latest|node-rule).*/gm)?.sort();
    expect(workIn(await download(page, 'Export progress'))).toEqual(
        workIn(read(version, 'lockstep-progress.txt')),
    );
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
    await expectSameExport(page, '0.4.0');
}

test('the local storage of 0.4.0 is restored', async ({ page }) => {
    await useStorageOf(page, '0.4.0');
    await expectProgressOf040(page);
});

test('progress exported by 0.4.0 is imported', async ({ page }) => {
    await importProgressOf(page, '0.4.0', 4);
    await expectProgressOf040(page);
});

test('a link shared by 0.4.0 opens at its step', async ({ page }) => {
    await page.goto(read('0.4.0', 'share-fragment.txt').trim());
    await expect(page.locator('.position')).toContainText('Step 192 ');
    await expect(page.getByRole('log')).toContainText('S4 crashes.');
});

test('mistakes from 0.4.0 can be redone without changing the grade', async ({ page }) => {
    await importProgressOf(page, '0.4.0', 4);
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
    await importProgressOf(page, '0.4.0', 4);
    await page.goto('#/lesson/system/order?page=report');
    await button(page, 'View report').click();
    await expect(page.locator('section', { hasText: 'From an earlier version' })).toContainText(
        /✓ \w.*\?Answer: \w/,
    );
});

async function expectProgressOf050(page: Page) {
    await page.goto('#/lesson/retry/short-version');
    await expect(page.locator('.page-count')).toContainText('3 of');
    await new Student(page, 'mouse').continueToTask();
    await expect(item(page, 'blank/3')).toContainText('15001');
    await expect(page.locator('.check .choice')).toHaveText([/1 mistake/, /1 follows/]);
    await expectSameExport(page, '0.5.0');
}

test('the local storage of 0.5.0 is restored', async ({ page }) => {
    await useStorageOf(page, '0.5.0');
    await expectProgressOf050(page);
    await page.goto('#/gallery');
    await page.reload();
    await page.getByRole('region', { name: 'Your figures' }).getByRole('link').first().click();
    await expect(page.getByRole('application', { name: /^Preview/ })).toContainText('Slow route');
});

test('progress exported by 0.5.0 is imported', async ({ page }) => {
    await importProgressOf(page, '0.5.0', 2);
    await expectProgressOf050(page);
});

/** A run opens with a sentence about its situation, so this repeats its last step to hear that. */
async function expectLastStep(page: Page, step: number, sentence: string) {
    await expect(position(page)).toContainText(`Step ${step} `);
    for (const name of ['Step back', 'Step']) await button(page, name).click();
    await expect(position(page)).toContainText(`Step ${step} `);
    await expect(page.getByRole('log')).toContainText(sentence);
}

test('a link shared by 0.5.0 opens at its step', async ({ page }) => {
    await page.goto(read('0.5.0', 'share-fragment.txt').trim());
    await expectLastStep(page, 68, 'n42 acknowledges the ping from n1.');
});

test('a comparison shared by 0.6.0 opens with the same results', async ({ page }) => {
    await useStorageOf(page, '0.6.0');
    await page.goto(read('0.6.0', 'compare-fragment.txt').trim());
    const rows = page.getByRole('region', { name: 'Verdict' }).locator('tbody tr');
    await expect(rows).toHaveText([/13\.9 s/, /1\.68 s/, /1\.92 s/]);
    await expect(rows).toHaveText([/Round robin/, /Least connections/, /two choices/i]);
    await expect(page.getByRole('slider', { name: /Request rate/ })).toHaveAttribute(
        'aria-valuetext',
        /^5\b/,
    );
    await expect(page.getByText('60 s of 60 s')).toBeVisible();
    expect(await page.evaluate(() => localStorage.getItem('lockstep/shuffle'))).toBe(
        '0.2910770446677564',
    );
});

test('the skills and the exam of 0.6.0 are restored', async ({ page }) => {
    await useStorageOf(page, '0.6.0');
    await page.goto('#/course/scale');
    const skill = page.locator('.skills a[href$="scale%2Fconcurrency"]');
    await expect(skill).toContainText('Needs work');
    await expect(skill).toContainText('1 of 2 correct');
    await page.getByRole('link', { name: 'Resume exam' }).click();
    await new Student(page, 'mouse').continueToTask();
    await expect(page.locator('header')).toContainText('1 of 5');
    await expect(page.getByRole('timer')).toHaveCount(0);
    await expect(page.getByLabel('Your answer')).toHaveValue('12');
});

async function expectSystemOf070(page: Page) {
    await expect(item(page, 'part/cache')).toBeAttached();
    await expectLastStep(page, 95, 'Request 30 succeeds after 11 ms.');
}

test('the links of 0.7.0 open', async ({ page }) => {
    await page.goto(read('0.7.0', 'share-fragment.txt').trim());
    await expectSystemOf070(page);
    await page.goto(read('0.7.0', 'scenario-fragment.txt').trim());
    await expect(page.getByTitle('Choose a topic or scenario')).toContainText('A late proposer');
    await page.goto(read('0.7.0', 'lesson-fragment.txt').trim());
    await expect(page.getByRole('heading', { name: 'Collecting promises' })).toBeVisible();
});

test('the progress and the runs of 0.7.0 are restored', async ({ page }) => {
    await useStorageOf(page, '0.7.0');
    await page.goto('#/lesson/paxos/one-proposer');
    await expect(page.getByRole('heading', { name: 'Collecting promises' })).toBeVisible();
    await page.goto('#/');
    await button(page, 'Menu').click();
    expect((await download(page, 'Export progress')).match(/^answer .*/gm)).toEqual([
        'answer right 2',
        'answer wrong 3',
    ]);
    await page.goto('#/sandbox/paxos?resume');
    await chooseFrom(page, 'Menu', 'File', 'Recent runs', /^Run left on/);
    await expect(position(page)).toContainText('Step 5 ');
    await expect(page.getByRole('log')).toContainText('A2 crashes, but x stays chosen.');
    await page.goto('#/sandbox/design?resume');
    await expectSystemOf070(page);
});

test('opening a scenario keeps the latest run of 0.7.0', async ({ page }) => {
    await useStorageOf(page, '0.7.0');
    await page.goto('#/sandbox/design/a-lost-cache-server');
    await chooseFrom(page, 'More', 'Restore previous run');
    await expectSystemOf070(page);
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
