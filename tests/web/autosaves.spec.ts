// SPDX-License-Identifier: GPL-3.0-or-later
// Autosaved comparisons, and what becomes of damaged autosaves.
import type { Page } from '@playwright/test';
import { button, expect, reducedMotion, test } from './support/fixtures';

test.use(reducedMotion);

const savedItems = (page: Page, part: string) =>
    page.evaluate(
        (wanted) => Object.entries<string>(localStorage).filter(([key]) => key.includes(wanted)),
        part,
    );

async function compare(page: Page, topic: string) {
    await page.goto(`#/sandbox/${topic}`);
    await button(page, 'Compare').click();
    await expect(button(page, 'Close lane B')).toBeVisible();
}

test('an edited comparison survives another topic, a reload and a closed tab', async ({
    page,
    context,
}) => {
    await compare(page, 'balance');
    await button(page, 'Add a lane').click();
    await expect(button(page, 'Close lane C')).toBeVisible();
    await compare(page, 'breaker');
    await expect(button(page, 'Close lane C')).toBeHidden();
    await compare(page, 'balance');
    await expect(button(page, 'Close lane C')).toBeVisible();
    await page.close();

    const next = await context.newPage();
    await compare(next, 'balance');
    await expect(button(next, 'Close lane C')).toBeVisible();
    await expect(next.getByText('Restored your edits')).toBeVisible();
    await next.reload();
    await button(next, 'Close lane C').click();
    await expect.poll(() => savedItems(next, '/comparison-')).toHaveLength(1);
});

test('two tabs that edit one comparison each keep their version', async ({ page, context }) => {
    const other = await context.newPage();
    await compare(page, 'balance');
    await button(page, 'Add a lane').click();
    await compare(other, 'balance');
    await expect(button(other, 'Close lane C')).toBeVisible();
    await button(page, 'Close lane A').click();
    await button(other, 'Close lane B').click();
    await page.close();
    await button(other, 'Ready-made comparisons').click();
    await button(other, 'Your comparisons…').click();
    await expect(button(other, /^Load balancing: .* vs\. /)).toHaveCount(2);
});

for (const [kind, key, damaged, link] of [
    ['figure', 'lockstep/figures/abc', '{"id":"abc","name":"Mine","te', '#/gallery'],
    [
        'lesson progress',
        'lockstep/progress/lesson.raft.election.txt',
        '1\n# lockstep lesson 1\nlockstep progress 2\npage 1\n',
        '#/lesson/raft/election',
    ],
    [
        'skill history',
        'lockstep/progress/skill.raft.count-votes.txt',
        '1\n20819 p competing-candidates 2070294703 0 0\n2081',
        '#/course/raft',
    ],
] as const) {
    test(`a damaged ${kind} is reported once and kept aside`, async ({ page }) => {
        await page.goto('#/glossary');
        await page.evaluate((item) => Object.assign(localStorage, item).length, { [key]: damaged });
        await page.goto(link);
        await expect(page.getByRole('alert')).toContainText(`Your saved ${kind} was damaged`);
        const copies = await savedItems(page, `${key}.damaged-`);
        expect(copies.map(([, value]) => value.replace(/^\d+\n/, ''))).toEqual([
            damaged.replace(/^\d+\n/, ''),
        ]);
        await page.reload();
        await expect(page.getByRole('heading').first()).toBeVisible();
        await expect(page.getByRole('alert')).toHaveCount(0);
    });
}

test('a double click adds one lane, and downloads one file', async ({ page }) => {
    await compare(page, 'balance');
    await button(page, 'Add a lane').dblclick();
    await expect(button(page, /^Close lane/)).toHaveCount(3);

    const downloads: string[] = [];
    page.on('download', (file) => downloads.push(file.suggestedFilename()));
    await page.goto('#/figure/raft/figure-8-logs');
    await button(page, 'Save for editing').dblclick();
    await page.goto('#/');
    await button(page, 'Menu').click();
    await button(page, 'Export progress').dblclick();
    await expect.poll(() => downloads).toEqual([expect.any(String), 'lockstep-progress.txt']);
});
