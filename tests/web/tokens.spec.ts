// SPDX-License-Identifier: GPL-3.0-or-later
import { item, linkTo, narration } from './support/diagram';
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

test('a sentence waits until the picture has come to rest', async ({ page }) => {
    await page.goto('#/sandbox/ring');
    await expect(item(page, 'cue')).toBeVisible();
    const opening = await narration(page).innerText();
    const control = page.locator('[data-command=next]');
    const duringMotion = await control.evaluate(async (next: HTMLElement) => {
        next.click();
        await new Promise(requestAnimationFrame);
        return document.querySelectorAll('[data-i^="cue"], .narration p').length;
    });
    expect(duringMotion).toBe(0);
    await expect(item(page, 'cue')).toBeVisible();
    await expect(narration(page)).not.toHaveText(opening);
});
