// SPDX-License-Identifier: GPL-3.0-or-later
// Raises each kind of message as the first one on each screen, and checks where its text is drawn.
import type { Locator, Page } from '@playwright/test';
import { runCommand } from './support/commands';
import { button, expect, phone, reducedMotion, test } from './support/fixtures';

const LONG_NAME = `<b>R&D ${'a_long_name_without_a_space'.repeat(6)}`;
const NOT_SAVED = 'does not let Lockstep save';

const screens = {
    '#/': 'main h1',
    '#/sandbox': '.cards',
    '#/course/raft': 'main h1',
    '#/teach': 'main h2',
    '#/gallery': '.figure-gallery',
    '#/sandbox/raft': '.sandbox.running',
    '#/lesson/raft/election': '.lesson-footer',
    '#/practice/raft': '.lesson-footer',
    '#/new-exam/raft': '.lesson-footer',
    '#/compare/balance/policies': '.compare-screen',
    '#/figure/raft/figure-8-logs': '.figure-builder',
};

const rowWith = (page: Page, text: string) => page.locator('.banner:visible', { hasText: text });

/** Returns what keeps any line of the row from being read, and what the row covers. */
function findProblems(row: HTMLElement): string[] {
    const problems: string[] = [];
    const range = document.createRange();
    const text = row.querySelector('p') ?? row;
    range.selectNodeContents(text);
    const lines = [...range.getClientRects()].filter(({ width }) => width > 2);
    if (lines.length === 0) problems.push('no text is drawn');
    for (const { left, right, top, bottom } of lines) {
        for (const x of [left + 1, right - 1])
            for (const y of [top + 1, bottom - 1])
                if (!text.contains(document.elementFromPoint(x, y)))
                    problems.push(`hidden at ${x}, ${y}`);
    }
    // On the projector, a banner lies over the slide's title, so that the diagram keeps its size.
    const isContent = (element: Element) =>
        !element.closest('.presentation') || element.closest('.slide-diagram, .present-dock');
    const box = row.getBoundingClientRect();
    for (let x = box.left + 2; x < box.right; x += 16) {
        for (const y of [box.top + 2, (box.top + box.bottom) / 2, box.bottom - 2]) {
            // An enlarged diagram replaces the page behind it.
            const layer = row.closest('.enlarged') ?? document.body;
            for (const other of document.elementsFromPoint(x, y))
                if (
                    layer.contains(other) &&
                    !other.contains(row) &&
                    !row.contains(other) &&
                    isContent(other)
                )
                    problems.push(`covers ${other.tagName}.${other.getAttribute('class') ?? ''}`);
        }
    }
    if (document.documentElement.scrollWidth > innerWidth) problems.push('scrolls sideways');
    return [...new Set(problems)];
}

async function expectReadableAndClose(row: Locator) {
    await expect(row).toBeVisible();
    expect(await row.evaluate(findProblems)).toEqual([]);
    await row.getByRole('button', { name: 'Dismiss' }).click();
    await expect(row).toHaveCount(0);
}

function blockStorage() {
    Object.defineProperty(window, 'localStorage', {
        get() {
            throw new DOMException('', 'SecurityError');
        },
    });
}

/** Drops a file that takes forever to read, so its name stays in a notice. */
const dropSlowFile = (page: Page) =>
    page.evaluate((name) => {
        File.prototype.arrayBuffer = () => new Promise(() => undefined);
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File(['topic raft'], name));
        dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
    }, LONG_NAME);

test.use(reducedMotion);

for (const [device, options] of Object.entries({ laptop: {}, phone })) {
    test.describe(`on a ${device}`, () => {
        test.use(options);

        for (const [link, content] of Object.entries(screens)) {
            test(`banners on ${link} are readable, cover nothing, and close`, async ({ page }) => {
                await page.addInitScript(blockStorage);
                await page.goto(link);
                if (link.includes('exam')) await button(page, 'Start exam').click();
                await expect(page.locator(content).first()).toBeVisible();
                const warning = rowWith(page, NOT_SAVED);
                expect(await warning.evaluate(findProblems)).toEqual([]);
                await dropSlowFile(page);
                await expectReadableAndClose(rowWith(page, LONG_NAME));
                await expectReadableAndClose(warning);
            });
        }

        test('Set up and an enlarged diagram show their banners', async ({ page }) => {
            await page.addInitScript(blockStorage);
            await page.goto('#/sandbox/raft');
            await expect(page.locator('.sandbox.running')).toBeVisible();
            await page.keyboard.press('t');
            await expect(page.locator('.sandbox.set-up')).toBeVisible();
            await expectReadableAndClose(rowWith(page, NOT_SAVED));
            await button(page, 'Cancel').click();
            await runCommand(page, 'Enlarge');
            await expect(page.locator('.enlarged')).toBeVisible();
            await dropSlowFile(page);
            await expectReadableAndClose(rowWith(page, LONG_NAME));
        });

        test('a presentation’s banners cover neither window’s diagram', async ({ page }) => {
            await page.goto('#/present/raft/lecture?slide=1');
            await expectReadableAndClose(rowWith(page, 'Use the arrow keys or a clicker'));
            await expect(page.locator('.slide-position')).toHaveText(/^1 of/);
            const [presenter] = await Promise.all([
                page.waitForEvent('popup'),
                page.keyboard.press('n'),
            ]);
            await expect(presenter.locator('.slide-position')).toBeVisible();
            await presenter.keyboard.type('99\n');
            await expectReadableAndClose(rowWith(presenter, 'There is no slide 99'));
            await expect(rowWith(page, 'There is no slide 99')).toHaveCount(0);
        });
    });
}

test('a closed warning stays closed, and leaving with unsaved work still asks', async ({
    page,
}) => {
    await page.addInitScript(blockStorage);
    await page.goto('#/lesson/raft/election');
    await expectReadableAndClose(rowWith(page, NOT_SAVED));
    const asksBeforeClosing = () =>
        page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
    const choice = page.getByRole('radio').first();
    while (!(await choice.isVisible())) await page.locator('.lesson-footer .primary').click();
    await choice.check();
    await page.locator('.lesson-footer .primary').click();
    await page.goto('#/');
    await expect(page.locator('.lesson-footer')).toHaveCount(0);
    await expect(page.locator('.banner')).toHaveCount(0);
    expect(await asksBeforeClosing()).toBe(true);
});
