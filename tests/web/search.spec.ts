// SPDX-License-Identifier: GPL-3.0-or-later
import { button, expect, test } from './support/fixtures';

for (const [query, link, shown] of [
    ['why must proposer use highest numbered value', 'lesson/paxos/later-adopts', '.lesson'],
    ['paxos course', 'course/paxos', 'h1:has-text("Paxos")'],
    ['paxos summary', 'summary/paxos', 'h2:has-text("Common mistakes")'],
    [
        'a proposer always proposes its own value',
        'misconceptions/M13',
        'section h2:has-text("own value")',
    ],
    ['find a key scenario', 'sandbox/ring/find-a-key', 'button:has-text("Find a key")'],
    ['structure of a Raft log', 'figure/raft/log-structure', '.figure-builder'],
    ['introduction to paxos', 'present/paxos/lecture', 'button:has-text("Title slide")'],
] as const)
    test(`a search result opens ${link}`, async ({ page }) => {
        await page.goto('#/search/');
        await page.getByRole('searchbox').fill(query);
        await page.locator(`a[href="#/${link}"]`).click();
        await expect(page.locator(shown).first()).toBeAttached();
        await page.goBack();
        await expect(page.getByRole('searchbox')).toHaveValue(query);
    });

test('a lesson opens before the glossary and practice files arrive', async ({ page }) => {
    let deliver: () => void = () => undefined;
    const delivered = new Promise<void>((resolve) => (deliver = resolve));
    await page.route(/assets\/(reference|practice)-/, (route) =>
        delivered.then(() => route.continue()),
    );
    await page.goto('#/lesson/paxos/one-proposer');
    await button(page, 'consensus').click();
    await expect(page.getByRole('dialog')).toContainText('Loading…');
    deliver();
    await expect(page.getByRole('dialog')).toContainText(/agree/i);
});
