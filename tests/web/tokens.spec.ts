// SPDX-License-Identifier: GPL-3.0-or-later
import { item, linkTo } from './support/diagram';
import { button, expect, test } from './support/fixtures';

test('a single step moves its request as one object, and then rests', async ({ page }) => {
    await page.goto(linkTo('topic balance\nservers a b c\narrivals 6\nservice 300 ms\n'));
    await button(page, 'Step').click();
    const request = item(page, 'request/1');
    const place = () => request.getAttribute('transform');
    await expect(request).toHaveCount(1);
    const start = await place();
    await expect.poll(place).not.toBe(start);
    await expect(request).toContainText('Request 1 is open at a.', { timeout: 10_000 });
    await expect(request).toHaveCount(1);
});

test('the ring opens on a join, and tells its result once the keys have landed', async ({
    page,
}) => {
    await page.goto('#/sandbox/ring');
    const caption = page.getByRole('log');
    await expect(caption).toContainText('k2 belongs to C', { timeout: 10_000 });
    await expect(caption).toContainText('D joins the ring.', { timeout: 10_000 });
    await expect(caption).toContainText('moves 3 of 12 keys', { timeout: 15_000 });
});
