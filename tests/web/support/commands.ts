// SPDX-License-Identifier: GPL-3.0-or-later
// Reaches the sandbox's commands that have no button of their own.
import type { Page } from '@playwright/test';
import { button, expect } from './fixtures';

/** Opens a menu with its button, and follows the entries. */
export async function chooseFrom(
    page: Page,
    menu: string,
    ...path: (string | RegExp)[]
): Promise<void> {
    await button(page, menu).click();
    for (const name of path)
        await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
}

/** Runs the best match of the command search, by keyboard. */
export async function runCommand(page: Page, text: string): Promise<void> {
    await expect(page.locator('.sandbox-bar')).toBeVisible();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Search commands' }).fill(text);
    await page.keyboard.press('Enter');
}
