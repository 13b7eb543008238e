// SPDX-License-Identifier: GPL-3.0-or-later
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { chooseFrom } from './support/commands';
import { linkTo, pointOf, position, startDrag } from './support/diagram';
import { download as exportAs } from './support/exports';
import { button, expect, expectAccessible, phone, reducedMotion, test } from './support/fixtures';
import { lessonText, write } from './support/own_files';
import { lockstep, player } from './support/programs';

const SCRIPT = 'topic balance\nservers a b c\narrivals 6\nservice 150..450 ms\ngiven b slow=3\n';

const sweep = (seeds: number) => `script: ${JSON.stringify(SCRIPT)}
duration: 20 s
lanes:
  - set: policy=round-robin
  - set: policy=least-connections
tab: sweep
vary: arrivals
values: [2, 4, 6]
seeds: ${seeds}
`;

const compareLink = (text: string) => linkTo(text).replace('/run/', '/compare/');
const chart = (page: Page) => page.getByRole('application', { name: 'Chart' });
const verdict = (page: Page) => page.getByRole('region', { name: 'Verdict' });
const progress = (page: Page) => page.locator('.sweep-progress');

async function download(page: Page, what: string): Promise<string> {
    const [file] = await Promise.all([
        page.waitForEvent('download'),
        chooseFrom(page, 'Export', `Download the ${what}`),
    ]);
    const path = test.info().outputPath(file.suggestedFilename());
    await file.saveAs(path);
    return path;
}

async function upload(page: Page, name: string, text: string, ask: () => Promise<void>) {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), ask()]);
    await chooser.setFiles(write(name, text));
}

test.use(reducedMotion);

test('the sandbox switches to Compare and back, and a reload keeps the comparison', async ({
    page,
}) => {
    await page.goto('#/sandbox/balance');
    await button(page, 'Step').click();
    const step = (await position(page).textContent()) ?? '';
    await button(page, 'Compare').click();
    const table = verdict(page).getByRole('table');
    const before = (await table.textContent()) ?? '';
    await expectAccessible(page);

    const slider = page.getByRole('slider').first();
    await startDrag(page, await pointOf(slider, 0.3), await pointOf(slider, 0.1));
    await expect(table).not.toHaveText(before);
    await page.mouse.up();
    await page.keyboard.press('Control+z');
    await expect(table).toHaveText(before);
    await button(page, 'Close lane B').click();
    await expect(position(page)).toHaveText(step);

    await page.keyboard.press('c');
    await startDrag(page, await pointOf(chart(page), 0.6), await pointOf(chart(page), 0.4));
    await page.mouse.up();
    await expect(table).not.toHaveText(before);
    const earlier = (await table.textContent()) ?? '';
    await chooseFrom(page, 'Export', 'Share as a link…');
    await expect(page).toHaveURL(await page.getByRole('textbox', { name: 'Link' }).inputValue());
    await page.reload();
    await expect(table).toHaveText(earlier);

    await button(page, 'Present').click();
    await expect(button(page, 'Close lane B')).toBeHidden();
    for (const [forward, back] of [
        ['ArrowRight', 'ArrowLeft'],
        ['PageDown', 'PageUp'],
    ] as const) {
        await page.keyboard.press(forward);
        await expect(button(page, 'Pause')).toBeVisible();
        await page.keyboard.press(back);
        await expect(button(page, 'Play')).toBeVisible();
    }
    await page.keyboard.press('Escape');
    await button(page, 'Run').click();
    await expect(position(page)).toHaveText(step);
});

test("the single file's workers get the same results as lockstep sweep", async ({ page }) => {
    await page.goto(pathToFileURL(`${player}/standalone.html`).href + compareLink(sweep(5)));
    await expect(progress(page)).toHaveText('30 runs');
    const native = test.info().outputPath('native.csv');
    lockstep('sweep', await download(page, 'comparison'), '-o', native);
    expect(readFileSync(await download(page, 'data as CSV'), 'utf8')).toBe(
        readFileSync(native, 'utf8'),
    );
    await chooseFrom(page, 'Export', 'Export the chart…');
    expect(readFileSync(await exportAs(page, 'svg'), 'utf8')).toContain('Round robin');

    await chart(page).press('ArrowRight');
    await expect(button(page, 'Open this run')).toBeVisible();
    const { x, y } = await pointOf(page.locator('.point-ring'));
    await page.keyboard.press('Enter');
    await expect(verdict(page)).toContainText('the run that you opened');
    await page.keyboard.press('Control+z');
    await chart(page).hover();
    await page.mouse.move(x, y);
    await expect(button(page, 'Open this run')).toBeVisible();
    await page.mouse.click(x, y);
    await expect(verdict(page)).toContainText('the run that you opened');
});

test.describe('on a phone', () => {
    test.use(phone);

    test('links and files open or explain their error, and a sweep stops', async ({ page }) => {
        await page.goto('#/compare/balance/missing');
        await expect(page.getByRole('alert')).toContainText('There is no comparison');
        await page.goto(compareLink('lanes: 3'));
        await expect(page.getByRole('alert')).toContainText('The comparison in this link');
        await page.goto('#/compare/balance/policies');
        await upload(page, 'mine.lockstep', SCRIPT, async () => {
            await page.getByTitle('Choose how the lanes differ').last().tap();
            await button(page, 'A run from a file…').tap();
        });
        await expect(verdict(page)).toContainText('mine.lockstep');

        await upload(page, 'large.lockstep-compare', sweep(10_000), () =>
            page.keyboard.press('Control+o'),
        );
        await expect(progress(page)).toContainText(/^[1-9][\d,]* of 60,000 runs/);
        await button(page, 'Stop').tap();
        await expect(button(page, 'Run again')).toBeVisible();
        await expect.poll(() => page.workers().length).toBe(0);
        await expectAccessible(page);
    });
});

test('a comparison goes into a lesson, which opens it again', async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.goto('#/compare/balance/policies');
    const result = (await verdict(page).textContent()) ?? '';
    await chooseFrom(page, 'Export', 'Copy for a lesson');
    await expect(page.locator('.notice')).toContainText('Copied');
    const block = await page.evaluate(() => navigator.clipboard.readText());
    const lesson = lessonText('Balancers', `${block}\nOne server is slow.`);
    await upload(page, 'balancers.md', lesson, () => page.keyboard.press('Control+o'));
    await button(page, 'Open in Compare').click();
    await expect(verdict(page)).toHaveText(result);
    await button(page, 'Back to the lesson').click();
    await expect(page.getByText('One server is slow.')).toBeVisible();
});
