// SPDX-License-Identifier: GPL-3.0-or-later
import type { Page } from '@playwright/test';
import { linkTo, position } from './support/diagram';
import { button, expect, expectAccessible, reducedMotion, test } from './support/fixtures';

test.use(reducedMotion);

async function openInvariants(page: Page, script: string) {
    await page.goto(linkTo(script));
    await page.getByRole('tab', { name: 'Invariants' }).click();
}

test('a new invariant is checked against the run so far', async ({ page }) => {
    await openInvariants(page, 'topic raft\nservers 3\nstep 20\n');
    await page.getByText('Add an invariant').click();
    const condition = page.getByLabel('Condition that must always hold');
    await condition.fill('leadrs = none');
    await condition.press('Enter');
    await expect(page.getByText(/did you mean leader/)).toBeVisible();
    await condition.fill('leaders = none');
    await page.getByLabel('Name (optional)').fill('no leader');
    await condition.press('Enter');
    await expect(button(page, /no-leader.* is violated$/)).toBeVisible();
    await expect(position(page)).toContainText('Step 20 ');
    await expectAccessible(page);
    await button(page, 'Remove no-leader').click();
    await expect(button(page, / is violated$/)).toHaveCount(0);
});

test('an invariant from a link has a counterexample', async ({ page }) => {
    await openInvariants(page, 'topic raft\nservers 3\ninvariant humble S3.role != leader\n');
    await button(page, 'Find a counterexample').click();
    await expect(button(page, /humble.* is violated$/)).toBeVisible({ timeout: 60_000 });
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(position(page)).toContainText('Step 3 ');
});
