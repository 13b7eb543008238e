// SPDX-License-Identifier: GPL-3.0-or-later
// Saved runs of a student's own nodes, which open without the program.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { chooseFrom } from './support/commands';
import { button, expect, expectAccessible, phone, reducedMotion, test } from './support/fixtures';
import { lockstep } from './support/programs';
import { recordFailingRun, recordLargeRun } from './support/saved_run';

type ChosenFile = string | { name: string; mimeType: string; buffer: Buffer };

const position = (page: Page) => page.locator('.position');
const timeline = (page: Page) => page.getByLabel('Timeline');
const narration = (page: Page) => page.getByRole('log');
const fileWith = (contents: string | Buffer) => ({
    name: '<b>run.lockstep',
    mimeType: 'application/octet-stream',
    buffer: Buffer.from(contents),
});

async function choose(page: Page, file: ChosenFile, label = 'Open a run…') {
    const chooser = page.waitForEvent('filechooser');
    await button(page, label).click();
    await (await chooser).setFiles(file);
}

test.use(reducedMotion);

test('a saved run opens at its violation, and refuses what it did not record', async ({ page }) => {
    const file = recordFailingRun();
    const lastStep = Number(/^step (\d+)$/m.exec(readFileSync(file, 'utf8'))?.[1]);
    await page.goto('#/sandbox');
    await choose(page, file);
    await expect(page).toHaveTitle(/^counter\.lockstep/);
    await expect(position(page)).toContainText(`Step ${lastStep} `);
    await expect(narration(page)).toContainText('duplicate id');
    await expect(page.locator('.invariant .bad')).toContainText(
        /^n\d generated the duplicate id 1/,
        { useInnerText: true },
    );
    await expect(page.locator('.invariant .bad')).toBeInViewport();
    await expect(page.locator('.notice p')).toHaveCount(0);
    await expectAccessible(page);

    await button(page, 'Step back').click();
    await expect(position(page)).toContainText(`Step ${lastStep - 1} `);
    await expect(narration(page)).not.toContainText('duplicate id');
    await button(page, 'Step').click();
    await expect(narration(page)).toContainText('duplicate id');

    await button(page, 'Break a rule').click();
    await expect(page.getByRole('checkbox').first()).toBeVisible();
    await expect(button(page, 'Search for a violation')).toHaveCount(0);
    await page.keyboard.press('Escape');

    const node = page.locator('[data-i="server/n0"]');
    await node.click({ button: 'right' });
    await button(page, 'Crash').click();
    await node.click({ button: 'right' });
    await page.getByText('Unavailable actions').click();
    const restart = page.getByRole('dialog').getByRole('button', { name: /^Restart/ });
    await expect(restart).toBeDisabled();
    await expect(restart).toContainText(/saved run does not contain the node's reaction/);
    await page.keyboard.press('Escape');

    await expect(page).toHaveURL(/#\/run\//);
    await page.reload();
    await expect(button(page, / is violated$/)).toBeVisible();
});

test('a run that is too large for a link is autosaved, and can be downloaded', async ({ page }) => {
    await page.goto('#/sandbox');
    await choose(page, recordLargeRun());
    await chooseFrom(page, 'Export', 'Share as a link…');
    await expect(page.getByRole('dialog')).toContainText('too large for a link');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('alert')).toHaveCount(0);

    await timeline(page).fill('40');
    await page.locator('[data-i="server/n0"]').click({ button: 'right' });
    await button(page, 'Crash').click();
    await expect(page).toHaveURL(/#\/saved\//);
    await expect(page.getByRole('alert')).toHaveCount(0);
    const download = page.waitForEvent('download');
    await chooseFrom(page, 'Export', 'Download the run');
    expect((await download).suggestedFilename()).toBe('random-run.lockstep');
    const saved = await (await download).path();
    expect(lockstep('run', saved)).toContain('crash n0');

    await page.getByRole('link', { name: 'Start page' }).click();
    await expect(page.getByRole('link', { name: 'Start here' })).toBeVisible();
    await page.goBack();
    await expect(position(page)).toContainText('Step 41 ');
    await page.reload();
    await expect(page).toHaveTitle(/^random\.lockstep/);
    await expect(position(page)).toContainText('Step 41 ');
    await page.goto('#/sandbox');
    await choose(page, saved);
    await expect(position(page)).toContainText('Step 41 ');
});

test('a file that is dropped on the page opens, even in UTF-16', async ({ page }) => {
    await page.goto('#/');
    await expect(page.getByRole('link', { name: 'Start here' })).toBeVisible();
    const script = Buffer.from('\ufefftopic raft\r\ncrash S1\r\ncrash S2\r\n', 'utf16le');
    const dataTransfer = await page.evaluateHandle(
        (bytes) => {
            const transfer = new DataTransfer();
            transfer.items.add(new File([new Uint8Array(bytes)], 'crashes.lockstep'));
            return transfer;
        },
        [...script],
    );
    await page.dispatchEvent('main', 'dragover', { dataTransfer });
    await expect(page.getByText('Drop a lesson, course pack, run')).toBeVisible();
    await page.dispatchEvent('main', 'drop', { dataTransfer });
    await expect(position(page)).toContainText('Step 2 ');
    await expect(page.getByText('Drop a lesson, course pack, run')).toHaveCount(0);
});

test('a bad file gets a message, and the current run stays open', async ({ page }) => {
    await page.goto('#/sandbox/raft/first-election');
    await button(page, 'Step').click();
    await chooseFrom(page, 'Menu', 'File');
    const cases: [string | Buffer, RegExp][] = [
        ['', /error in line 1/],
        [Buffer.from([0x89, 0x50, 0x4e, 0x47, 0]), /line 1: invalid UTF-8/],
        ['topic maelstrom\nprogram own\ngiven n0 id=x\n', /line 3: .* is damaged/],
        ['topic raft\nrestart S1\n', /stops at line 2/],
        [Buffer.alloc((16 << 20) + 1, '\n'), /16 MB limit/],
    ];
    let label = 'Open a file…';
    for (const [contents, message] of cases) {
        await choose(page, fileWith(contents), label);
        await expect(page.getByRole('alert')).toHaveText(message);
        label = 'Choose another file…';
    }
    await expect(page.getByRole('dialog')).toContainText('<b>run.lockstep');
    await expectAccessible(page);
    await expect(position(page)).toContainText('Step 1 ');

    await choose(page, fileWith('topic raft\nstep 3\nexpect step = 4\n'), label);
    await expect(position(page)).toContainText('Step 3 ');
    await expect(page.locator('.notice')).toContainText('line 3 does not hold');
});

test.describe('on a phone', () => {
    test.use(phone);
    test('a saved run shows its violation and the explanation', async ({ page }) => {
        await page.goto('#/');
        await button(page, 'Menu').tap();
        await choose(page, recordFailingRun(), 'Open a file…');
        await expect(narration(page)).toContainText('duplicate id');
        await expectAccessible(page);
        await button(page, / is violated$/).tap();
        await expect(page.locator('.invariant .bad')).toBeInViewport();
    });
});
