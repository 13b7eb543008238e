// SPDX-License-Identifier: GPL-3.0-or-later
// Filling in and marking in the diagram, by mouse, keyboard and touch.
import type { Page } from '@playwright/test';
import { diagram, item, pointOf, server } from './support/diagram';
import { button, expect, expectAccessible, phone, reducedMotion, test } from './support/fixtures';

test.use(reducedMotion);

const field = (page: Page) => page.locator('.in-place input');
const blank = (page: Page, index: number) => item(page, `blank/${index}`);

async function openQuestion(page: Page, link: string) {
    await page.goto(link);
    const primary = page.locator('.lesson-footer .primary');
    while (/^(Continue|Read more)$/.test(await primary.innerText())) await primary.click();
}

test('blanks are typed in place, checked and corrected', async ({ page }) => {
    await openQuestion(page, '#/lesson/retry/short-version?page=3');
    await blank(page, 0).click();
    await page.keyboard.type('1000\n3000\n7000\n15001\n31001\n');
    await expect(button(page, 'Check answer')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.locator('.check')).toContainText('Double the delay');
    await expect(diagram(page)).not.toContainText('Double the delay');
    await expect(item(page, 'verdict/4')).toContainText('follows');
    await expectAccessible(page);

    await blank(page, 3).click();
    await expect(field(page)).toHaveValue('15001');
    await page.keyboard.type('15000\n31000');
    const check = await pointOf(page.locator('.lesson-footer .primary'));
    await page.mouse.click(check.x, check.y);
    await button(page, 'Watch it run').click();
    await expect(blank(page, 0)).toHaveCount(0);
});

test('filled cells survive a reload and a visit to another screen', async ({ page }) => {
    await openQuestion(page, '#/lesson/retry/short-version?page=3');
    await blank(page, 0).click();
    await page.keyboard.type('1234\n5678\n');
    await page.goto('#/glossary');
    await page.reload();
    await page.goto('#/lesson/retry/short-version');
    await blank(page, 1).click();
    await expect(field(page)).toHaveValue('5678');
});

test('items are marked with Space or a click', async ({ page }) => {
    await openQuestion(page, '#/lesson/observe/torn?page=1');
    await page.getByRole('application').focus();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Space');
    await expect(page.locator('#item-0')).toHaveText('The cart service: marked.');
    await server(page, 'pay').click();
    await expect(diagram(page)).toHaveAccessibleName(/The pay service: marked/);
});

test('marking nothing has to be chosen, and a double click presses one button', async ({
    page,
}) => {
    await openQuestion(page, '#/lesson/observe/torn?page=1');
    const primary = page.locator('.lesson-footer .primary');
    await expect(primary).toHaveAttribute('aria-disabled', 'true');
    await page.getByText('None of them').click();
    await expect(primary).toHaveAttribute('aria-disabled', 'false');
    await expect(primary).toHaveText('Check answer');
    await primary.click();
    await expect(primary).toHaveText('Check again');
    await expect(diagram(page)).not.toContainText('missed');
    // "Watch it run" takes this button's place, and must not get the second click.
    await button(page, 'Show answers').dblclick();
    await expect(page.getByRole('region', { name: 'Feedback' })).toBeVisible();
    await expect(blank(page, 0)).toBeVisible();
});

test.describe('on a phone', () => {
    test.use(phone);

    test('a tap opens a blank, and an option moves on to the next', async ({ page }) => {
        await openQuestion(page, '#/lesson/detector/leases?page=4');
        await blank(page, 0).tap();
        await expect(field(page)).toHaveAttribute('inputmode', 'decimal');
        await page.keyboard.type('1');
        await button(page, 'Next blank').tap();
        await button(page, 'C1').tap();
        await expect(blank(page, 1)).toContainText('C1');
        await expect(field(page)).toBeFocused();
    });
});
