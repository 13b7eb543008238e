// SPDX-License-Identifier: GPL-3.0-or-later
// "You are the node", and the card beside a sheet.
import { item, pointOf } from './support/diagram';
import { button, expect, expectAccessible, phone, test } from './support/fixtures';
import { consequenceButton, fixSeed, makeMistake, roleLinks } from './support/roles';
import { Student } from './support/student';

test.beforeEach(({ page }) => fixSeed(page));

for (const input of ['keyboard', 'touch'] as const) {
    test.describe(`by ${input}`, () => {
        test.use(input === 'touch' ? phone : {});

        test('a mistake is explained, played out and remembered', async ({ page }) => {
            const student = new Student(page, input);
            await page.goto('#/course/raft');
            await student.activate(page.locator('a[href^="#/node/"]').first(), 'Enter');
            await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^You are /);
            await expect(page.getByRole('radio', { checked: true })).toHaveCount(0);
            await expect(page.locator('.lesson-footer .primary')).toBeDisabled();
            await expectAccessible(page);

            await makeMistake(page, student);
            await expect(page.getByLabel('Feedback')).toContainText(/You chose.*Rule: /s);
            await expectAccessible(page);
            await student.activate(consequenceButton(page));
            await expect(page.locator('.comparison')).toContainText('Your decision');

            await page.goto('#/course/raft');
            await page.reload();
            await expect(page.locator('.skills')).toContainText('Needs work');
            await expectAccessible(page);
        });
    });
}

test('every role has a link', async ({ page }) => {
    for (const link of await roleLinks(page)) {
        await page.goto('#/node/raft/nothing');
        await expect(page.getByRole('alert')).toHaveText('There is no role with this name.');
        await page.goto(link);
        await makeMistake(page, new Student(page, 'mouse'));
        await consequenceButton(page).click();
        await expect(page.locator('.comparison')).toBeVisible();
    }
});

test('the card counts a mistake once, and leads to its blank', async ({ page }) => {
    await page.goto('#/lesson/retry/short-version?page=3');
    await new Student(page, 'mouse').continueToTask();
    const enter = async (...values: number[]) => {
        for (const value of values) {
            await page.locator('.in-place input').fill(String(value));
            await page.keyboard.press('Enter');
        }
    };
    const { x, y } = await pointOf(item(page, 'blank/0'));
    await page.mouse.click(x, y);
    await enter(1000, 3000, 7000, 14000, 30000);
    await button(page, 'Check answer').click();
    await expect(page.locator('.check .choice')).toHaveText([/1 mistake/, /1 follows/]);
    await expectAccessible(page);
    await button(page, 'Edit').first().click();
    await enter(15000, 31000);
    await button(page, 'Check again').click();
    await expect(page.getByLabel('Feedback')).toContainText('5 correct');
});
