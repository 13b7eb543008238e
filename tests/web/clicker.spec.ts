// SPDX-License-Identifier: GPL-3.0-or-later
import type { Page } from '@playwright/test';
import { pathToFileURL } from 'node:url';
import { pointOf, server } from './support/diagram';
import { expect, reducedMotion, test } from './support/fixtures';
import { lockstep, root } from './support/programs';

const position = (page: Page) => page.locator('.slide-position');
const whatIfBar = (page: Page) => page.locator('.what-if-bar');
const pairs = [
    ['ArrowRight', 'ArrowLeft'],
    ['ArrowDown', 'ArrowUp'],
    ['Space', 'Shift+Space'],
    ['Enter', 'Backspace'],
    ['PageDown', 'PageUp'],
] as const;

async function open(page: Page, link: string) {
    await page.goto(link);
    await expect(position(page)).toBeVisible();
}

const expectSlide = (page: Page, number: number) =>
    expect(position(page)).toHaveText(new RegExp(`^${number} of`));

test.use(reducedMotion);

for (const topic of ['raft', 'paxos', 'balance', 'breaker', 'ring']) {
    test(`the ${topic} lecture goes to its end and back with only Right and Left`, async ({
        page,
    }) => {
        await open(page, `#/present/${topic}/full-lecture`);
        // The position, and the words that have been revealed.
        const place = () =>
            page.evaluate(() =>
                ['.slide-position', '.what-if-bar', '.slide-page']
                    .map((part) => document.querySelector(part)?.textContent ?? '')
                    .join('|'),
            );
        const shown: string[] = [];
        for (let now = await place(); now !== shown.at(-1); now = await place()) {
            expect(now, 'no "what if" has begun').toMatch(/^[^|]+\|\|/);
            shown.push(now);
            await page.keyboard.press('ArrowRight');
        }
        await expect(position(page)).toHaveText(/^(\d\d) of \1$/);
        for (const expected of shown.reverse()) {
            expect(await place()).toBe(expected);
            await page.keyboard.press('ArrowLeft');
        }
    });
}

test('every key and a click work on a slide and a poll, in both windows', async ({ page }) => {
    await open(page, '#/present/raft/lecture?slide=2');
    const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
    await expectSlide(presenter, 2);
    for (const window of [page, presenter]) {
        for (const [forward, back] of pairs) {
            for (const [key, number] of [
                [forward, 3],
                [forward, 4],
                [back, 3],
                [back, 2],
            ] as const) {
                await window.keyboard.press(key);
                await expectSlide(window, number);
            }
        }
        await window.locator('.slide-area').click({ position: { x: 5, y: 5 } });
        await expectSlide(window, 3);
        await window.locator('.slide-diagram').click({ position: { x: 3, y: 3 } });
        await expectSlide(window, 4);
        for (const number of [3, 2]) {
            await window.keyboard.press('ArrowLeft');
            await expectSlide(window, number);
        }
        await expect(whatIfBar(window)).toHaveCount(0);
    }
});

test('the simulation gets keys only in a "what if", and nothing traps a clicker', async ({
    page,
}) => {
    await open(page, '#/present/raft/lecture?slide=1');
    for (const key of ['Shift+ArrowRight', ']', 'r']) await page.keyboard.press(key);
    await expect(page.locator('.notice')).toContainText('choose What if?');
    await expect(whatIfBar(page)).toHaveCount(0);
    const press = (key: string) => () => page.keyboard.press(key);
    const tools = [
        ...['a', 't', 'w', 'k', '?', 'q', 'j'].map(press),
        async () => {
            await page.keyboard.type('oo');
            await page.locator('.what-if-panel :is(input[type=range], select)').first().focus();
        },
        async () => {
            const { x, y } = await pointOf(server(page, 'S1').first());
            await page.mouse.click(x, y, { button: 'right' });
            await expect(page.getByRole('dialog')).toBeVisible();
        },
    ];
    for (const openTool of tools) {
        await page.keyboard.press('1');
        await page.keyboard.press('Enter');
        await openTool();
        await expect(page.locator('dialog, .what-if-bar').first()).toBeVisible();
        await page.keyboard.press('ArrowLeft');
        await expect(page.locator('dialog, .what-if-bar')).toHaveCount(0);
        for (let i = 0; i < 2; ++i) await page.keyboard.press('ArrowRight');
        await expect(position(page)).toHaveText(/^[23] of/);
        await page.keyboard.press('Home');
    }
});

test('every pair moves a live run by the same milestone', async ({ page }) => {
    await open(page, '#/present/topic/raft');
    await page.keyboard.press('ArrowRight');
    const first = await position(page).innerText();
    await page.keyboard.press('ArrowRight');
    await expect(position(page)).not.toHaveText(first);
    const second = await position(page).innerText();
    for (const [forward, back] of pairs) {
        await page.keyboard.press(back);
        await expect(position(page)).toHaveText(first);
        await page.keyboard.press(forward);
        await expect(position(page)).toHaveText(second);
    }
});

test('an exported web page follows the same keys', async ({ page }, info) => {
    const path = info.outputPath('lecture.html');
    lockstep('export', `${root}/lessons/raft/lecture.md`, '-o', path);
    await page.goto(`${pathToFileURL(path).href}#2`);
    const expectStop = (number: number) =>
        expect(page.locator('#place')).toHaveText(new RegExp(`^${number} /`));
    for (const [forward, back] of pairs) {
        await page.keyboard.press(forward);
        await expectStop(3);
        await page.keyboard.press(back);
        await expectStop(2);
    }
    await page.keyboard.press('.');
    await expect(page.locator('#picture')).toBeHidden();
    await page.mouse.click(5, 5);
    await expect(page.locator('#picture')).toBeVisible();
    await expectStop(2);
    await page.mouse.click(5, 5);
    await expectStop(3);
});
