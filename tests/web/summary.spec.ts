// SPDX-License-Identifier: GPL-3.0-or-later
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, expectAccessible, test } from './support/fixtures';

const lessons = new URL('../../lessons/', import.meta.url);

test('every summary has its diagram and formulas, and prints on one page', async ({ page }) => {
    test.slow();
    for (const topic of readdirSync(lessons)) {
        const file = new URL(`${topic}/course.md`, lessons);
        if (!existsSync(file)) continue;
        const source = readFileSync(file, 'utf8');
        await page.goto(`./#/summary/${topic}`);
        const figure = page.getByRole('figure');
        await expect(figure).toContainText(/^caption: "(.*)"$/m.exec(source)?.[1] ?? 'a caption');
        await expect(figure.locator('text').first()).toBeVisible();
        await expect(page.locator('math')).toHaveCount(source.match(/\$[^$]+\$/g)?.length ?? 0);
        const margin = { top: '1cm', right: '1cm', bottom: '1cm', left: '1cm' };
        const pdf = await page.pdf({ format: 'Letter', margin });
        expect.soft(pdf.toString('latin1').match(/\/Type \/Page\b/g), topic).toHaveLength(1);
    }
    await expectAccessible(page);
});
