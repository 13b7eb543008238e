// SPDX-License-Identifier: GPL-3.0-or-later
// Direct manipulation and Set up, by mouse, keyboard and touch.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { chooseFrom } from './support/commands';
import {
    diagram,
    item,
    linkTo,
    pointOf,
    position,
    server,
    startDrag,
    touch,
} from './support/diagram';
import { button, expect, expectAccessible, phone, reducedMotion, test } from './support/fixtures';
import { Student } from './support/student';

const cluster = (lines = '') => linkTo(`topic raft\nservers 3\n${lines}`);
const cell = (page: Page, id: string) => item(page, `entry/${id}`).locator('text');
const messages = (page: Page) => page.locator('[data-f][data-i^="packet/"]:not([data-o])');

/** A line across the diagram that has S1 above it. */
async function lineBelowS1(page: Page) {
    const [top, bottom] = [await pointOf(server(page, 'S1')), await pointOf(server(page, 'S2'))];
    const [y, reach] = [(top.y + bottom.y) / 2, 1.1 * Math.abs(top.x - bottom.x)];
    return [
        { x: top.x - reach, y },
        { x: top.x + reach, y },
    ] as const;
}

test.use(reducedMotion);

test('a line partitions the network, unless Escape cancels it', async ({ page }) => {
    await page.goto(cluster());
    const line = await lineBelowS1(page);
    await startDrag(page, ...line);
    await page.keyboard.press('Escape');
    await page.mouse.up();
    await expect(position(page)).toContainText('Step 0');
    await startDrag(page, ...line);
    await page.mouse.up();
    await expect(page.getByRole('log')).toContainText(/partition|cut|split/i);
    await button(page, 'Undo').click();
    await expect(position(page)).toContainText('Step 0');
});

test('a message shows that it can be dragged, and is delivered by a drag', async ({ page }) => {
    await page.goto(cluster('timeout S1\n'));
    const from = await pointOf(messages(page).first());
    await page.mouse.move(from.x, from.y);
    await expect(diagram(page)).toHaveCSS('cursor', 'grab');
    await expect(item(page, 'hover-outline')).toBeVisible();
    await expect(page.locator('.pointer-hint')).toContainText(/drag/i);
    await startDrag(page, from, await pointOf(server(page, 'S2')));
    await page.mouse.up();
    await expect(page.getByRole('log')).toContainText(/S2.*vote/);
});

test('the keyboard renames a server, opens its menu and leaves the diagram', async ({ page }) => {
    await page.goto(cluster());
    await expect(server(page, 'S1')).toBeVisible();
    const canvas = page.getByRole('application');
    await expect(async () => {
        await canvas.press('Tab');
        expect(await canvas.getByRole('button').innerText()).toMatch(/^S1\b.*follower/);
    }).toPass({ intervals: [0], timeout: 20_000 });
    await expect(item(page, 'focus-outline')).toBeVisible();
    await page.keyboard.press('F2');
    await page.keyboard.type('New York\n');
    await expect(diagram(page)).toHaveAttribute('aria-label', /New York/);
    await page.keyboard.press('ContextMenu');
    await button(page, 'Crash').press('Enter');
    await expect(server(page, 'S1')).toContainText('down');
    await expectAccessible(page);
    await page.keyboard.press('Control+z');
    await expect(server(page, 'S1')).not.toContainText('down');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    await expect(page.getByRole('tab', { selected: true })).toBeFocused();
});

test('a log is edited in place, and the draft survives a reload', async ({ page }) => {
    await page.goto(cluster());
    await button(page, 'Set up').click();
    await item(page, 'entry/S1/1').click();
    await item(page, 'entry/S1/1').click();
    await expectAccessible(page);
    await page.keyboard.type('x\n');
    await expect(page.getByRole('alert')).toContainText('whole number');
    await page.getByRole('textbox').fill('2');
    await page.keyboard.press('Tab');
    await page.keyboard.type('4\n');
    await expect(cell(page, 'S1/2')).toHaveText('4');
    await button(page, 'Undo').click();
    await expect(cell(page, 'S1/2')).toHaveCount(0);
    await button(page, 'Redo').click();
    await chooseFrom(page, 'Export', 'Share as a link…');
    await expect(page).toHaveURL(await page.getByLabel('Link', { exact: true }).inputValue());
    await page.reload();
    await expect(cell(page, 'S1/1')).toHaveText('2');
    await button(page, 'Run from here').click();
    await expect(server(page, 'S1')).toContainText('term 4');
    await expect(page).not.toHaveURL(/setup$/);
});

test('two tabs keep each other’s drafts', async ({ page, context }) => {
    const other = await context.newPage();
    for (const tab of [page, other]) {
        await tab.goto(cluster());
        await button(tab, 'Set up').click();
    }
    await item(page, 'entry/S1/1').click();
    await expect(cell(page, 'S1/1')).toHaveText('1');
    await item(other, 'entry/S2/1').click();
    await expect(cell(other, 'S2/1')).toHaveText('1');

    const next = await context.newPage();
    await next.goto(cluster());
    await button(next, 'Set up').click();
    await expect(cell(next, 'S2/1')).toHaveText('1');
    await chooseFrom(next, 'Start from an example', 'Previous draft');
    await expect(cell(next, 'S1/1')).toHaveText('1');
});

test('"Can this happen?" rules a state out, or shows a run to it', async ({ page }) => {
    await page.goto(cluster() + '?setup');
    await item(page, 'entry/S1/1').click();
    await item(page, 'entry/S1/2').click();
    await item(page, 'entry/S1/1').click();
    await button(page, '3').click();
    await button(page, 'Can this happen?').click();
    await expect(page.locator('.answer.wrong')).toBeVisible();
    await expectAccessible(page);
    await button(page, 'Undo').click();
    // Both clicks come before the worker can answer.
    await button(page, 'Can this happen?').evaluate(async (ask: HTMLElement) => {
        ask.click();
        await Promise.resolve();
        if (ask.textContent === 'Stop searching') ask.click();
    });
    await expect.poll(() => page.workers().length).toBe(0);
    await expect(page.locator('.answer')).toHaveCount(0);
    await button(page, 'Can this happen?').click();
    await button(page, 'Show the run').click();
    await page.getByLabel('Timeline').press('End');
    await expect(item(page, 'cell/S1/2')).toBeVisible();

    // A question that the search cannot answer must not look like a "no".
    await page.goto(linkTo('topic cap\ngiven C1 op=cas value=1 to=1\n') + '?setup');
    await button(page, 'Can this happen?').click();
    await expect(page.locator('.answer.unknown')).toContainText('no CAS');
});

test('the run survives Set up and a reload, and the draft can be downloaded', async ({ page }) => {
    await page.goto(cluster('crash S2\n'));
    await expect(button(page, 'Partition the network')).toBeVisible();
    await button(page, 'Set up').click();
    await button(page, 'Run').click();
    await expect(position(page)).toContainText('Step 1');
    await button(page, 'Set up').click();
    await item(page, 'entry/S1/1').click();
    await page.keyboard.type('2 2 13\n');
    await expect(cell(page, 'S1/3')).toHaveText('13');
    await chooseFrom(page, 'Export', 'Share as a link…');
    const link = await page.getByLabel('Link', { exact: true }).inputValue();
    const [download] = await Promise.all([
        page.waitForEvent('download'),
        button(page, /^Download/).click(),
    ]);
    expect(readFileSync(await download.path(), 'utf8')).toMatch(/given S1 .*log="?2\D2\D13/);
    await expect(page).toHaveURL(link);
    await page.reload();
    await expect(cell(page, 'S1/3')).toHaveText('13');
    await button(page, 'Cancel').click();
    await expect(server(page, 'S2')).toContainText('down');

    await page.goto(cluster());
    await expect(position(page)).toContainText('Step 0');
    await button(page, 'Set up').click();
    await expect(cell(page, 'S1/3')).toHaveText('13');
    // A link shows its own state, whatever draft is saved.
    await page.goto(cluster() + '?setup');
    await expect(cell(page, 'S1/3')).toHaveCount(0);
    await page.goto(link);
    await expect(cell(page, 'S1/3')).toHaveText('13');
});

test('a goal accepts a drag, and keeps it through Set up and a reload', async ({ page }) => {
    await page.goto('#/lesson/raft/minority?page=5');
    const student = new Student(page, 'mouse');
    await student.continueToTask();
    await student.answer();
    await student.continueToTask();
    await button(page, 'Continue').click();
    await student.continueToTask();
    const before = await position(page).innerText();
    await startDrag(page, await pointOf(server(page, 'S5')), await pointOf(server(page, 'S1')));
    await page.mouse.up();
    await expect(position(page)).not.toHaveText(before);
    const after = await position(page).innerText();

    await button(page, /^Set up/).click();
    await item(page, 'entry/S1/1').click();
    await page.keyboard.type('7\n');
    await expect.poll(() => page.evaluate(() => JSON.stringify(history.state))).toContain('log=7');
    await page.reload();
    await button(page, 'Run from here').click();
    await expect(server(page, 'S1')).toContainText('term 7');
    await expect(page.getByLabel('Goal', { exact: true })).toHaveCount(0);
    await button(page, 'Return').click();
    await expect(position(page)).toHaveText(after);
    await expect(page.getByLabel('Goal', { exact: true })).toBeVisible();
});

test('sliders act while they are dragged, and each drag is one undo step', async ({ page }) => {
    await page.goto(linkTo('topic balance\nservers 3\nrequest\n'));
    await page.getByRole('tab', { name: 'All settings' }).click();
    for (const owner of ['tabpanel', 'dialog'] as const) {
        if (owner === 'dialog') {
            await server(page, 'S2').click({ button: 'right' });
            await button(page, /^Weight, speed and health/).click();
        }
        const slider = page.getByRole(owner).getByRole('slider').first();
        await startDrag(page, await pointOf(slider, 0.3), await pointOf(slider, 0.9));
        await expect(position(page)).toContainText('Step 2 ');
        await page.mouse.up();
        await page.keyboard.press('Escape');
        await button(page, 'Undo').click();
        await expect(position(page)).toContainText('Step 1 ');
    }
    await button(page, 'Undo').click();
    await expect(position(page)).toContainText('Step 0');
    await chooseFrom(page, 'Menu', 'Edit');
    await expect(page.getByRole('dialog').getByRole('button', { name: 'Undo' })).toBeDisabled();
});

test.describe('on a phone', () => {
    test.use(phone);

    test('a finger draws a partition, and a long press opens a menu', async ({ page }) => {
        await page.goto(cluster());
        await (
            await touch(page, ...(await lineBelowS1(page)))
        )();
        await expect(page.getByRole('log')).toContainText(/partition|cut|split/i);
        const lift = await touch(page, await pointOf(server(page, 'S2')));
        await expect(button(page, 'Crash')).toBeVisible();
        await lift();
        await button(page, 'Crash').tap();
        await expect(server(page, 'S2')).toContainText('down');
    });

    test('a number is set by taps alone', async ({ page }) => {
        await page.goto(cluster());
        await chooseFrom(page, 'Try', 'Set up');
        await item(page, 'entry/S2/1').tap();
        await item(page, 'entry/S2/1').tap();
        await button(page, '2').tap();
        await expect(cell(page, 'S2/1')).toHaveText('2');
        await expectAccessible(page);
    });

    test('the page scrolls where no drag can start', async ({ page }) => {
        await page.setViewportSize({ width: 390, height: 400 });
        await page.goto(cluster() + '?setup');
        const from = await pointOf(item(page, 'entry/S3/1'));
        await (
            await touch(page, from, { x: from.x, y: from.y - 120 })
        )();
        await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
        await expect(button(page, 'Undo')).toBeDisabled();
    });
});
