// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox as a first visit shows it: the diagram with its callout, and one row of controls.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { chooseFrom } from './support/commands';
import { item, linkTo, narration, pointOf, position, server } from './support/diagram';
import {
    button,
    expect,
    expectAccessible,
    inspectClosed,
    phone,
    reducedMotion,
    test,
} from './support/fixtures';
import { root } from './support/programs';
import { Student } from './support/student';

const LIMITS = { controls: 16, words: 90, share: 0.5 };
const topics = readdirSync(`${root}/lessons`).filter((course) =>
    existsSync(`${root}/lessons/${course}/sandbox.yaml`),
);
const elected = linkTo('topic raft\nservers 5\ntimeout S3\nrun until S3.role = leader\n');
const next = (page: Page) => page.locator('[data-command=next]');
const chooser = (page: Page) => page.getByTitle('Choose a topic or scenario');
const messages = (page: Page) => page.locator('[data-f][data-i^="packet/"]:not([data-o])');

/** Runs in the page. The callout's links count as controls, and numbers count as words. */
function measureScreen() {
    const isShown = (element: Element) =>
        element.checkVisibility({ visibilityProperty: true }) && !element.closest('.unseen');
    const controls = document.querySelectorAll(
        'a, button, select, input, [data-i^="cue/"]:not([data-i="cue/box"])',
    );
    const words: string[] = [];
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
        const { parentElement, textContent } = texts.currentNode;
        if (parentElement && isShown(parentElement))
            words.push(...(textContent?.match(/\S*[\p{L}\p{N}]\S*/gu) ?? []));
    }
    const diagram = document.querySelector('.canvas')?.getBoundingClientRect() ?? new DOMRect();
    return {
        controls: [...controls].filter(isShown).length,
        words,
        share: (diagram.width * diagram.height) / (innerWidth * innerHeight),
    };
}

const placesInRow = (page: Page) =>
    page
        .locator('.canvas, .stage-row > *')
        .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));

test.use({ ...inspectClosed, ...reducedMotion });

/** Visits each cue of a topic's first scenario. */
async function forEachCue(page: Page, topic: string, check: (cue: string) => Promise<void>) {
    await page.goto(`#/sandbox/${topic}`);
    await expect(item(page, 'cue')).toBeVisible();
    await page.evaluate(() => document.fonts.ready);
    const scenario = await chooser(page).innerText();
    for (let cue = 1; cue <= 12 && (await chooser(page).innerText()) === scenario; ++cue) {
        await check(`cue ${cue}`);
        const progress = await page.getByLabel('Progress').getAttribute('aria-valuetext');
        if (/^(\d+) of \1\b/.test(progress ?? '') || (await next(page).isDisabled())) break;
        await next(page).click();
    }
}

for (const topic of topics) {
    test(`few controls stay in place around a large diagram: ${topic}`, async ({ page }) => {
        let places: string[] | undefined;
        await forEachCue(page, topic, async (cue) => {
            const { controls, share } = await page.evaluate(measureScreen);
            expect(controls, cue).toBeLessThanOrEqual(LIMITS.controls);
            expect(share, cue).toBeGreaterThanOrEqual(LIMITS.share);
            places ??= await placesInRow(page);
            expect(await placesInRow(page), cue).toEqual(places);
        });
    });

    test(`the screen has few words: ${topic}`, ({ page }) =>
        forEachCue(page, topic, async (cue) => {
            const { words } = await page.evaluate(measureScreen);
            expect
                .soft(words.length, `${cue}: ${words.join(' ')}`)
                .toBeLessThanOrEqual(LIMITS.words);
        }));
}

test('Next names the offered action, and the arrows and the dots move by cue', async ({ page }) => {
    await page.goto('#/sandbox/raft');
    await expect(button(page, 'Back')).toBeDisabled();
    await expectAccessible(page);
    await page.keyboard.press('ArrowRight');
    await button(page, 'Crash the leader').click();
    await expect(narration(page)).toContainText('Without heartbeats');
    await page.keyboard.press('ArrowLeft');
    await expect(narration(page)).toContainText('election timer');
    const { x, y } = await pointOf(page.locator('.cue-progress i').nth(5));
    await page.mouse.click(x, y);
    await expect(narration(page)).toContainText('majority');
    await expect(page.getByLabel('Progress')).toHaveAttribute('aria-valuetext', /^6 of /);
});

test('a click crashes, restarts or drops, and the run becomes the user’s', async ({ page }) => {
    await page.goto('#/sandbox/raft');
    await server(page, 'S3').hover();
    await expect(page.locator('.pointer-hint')).toContainText(/click to crash/i);
    await server(page, 'S3').click();
    await expect(server(page, 'S3')).toContainText(/down|crashed/);
    await expect(chooser(page)).toContainText('Your run');
    await expect(narration(page)).toContainText('S3');
    await server(page, 'S3').click();
    await expect(server(page, 'S3')).not.toContainText(/down|crashed/);

    await page.goto(linkTo('topic raft\nservers 3\ntimeout S1\nrun 5 ms\n'));
    await expect(messages(page)).toHaveCount(2);
    const { x, y } = await pointOf(messages(page).first());
    await page.mouse.click(x, y);
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(narration(page)).toContainText(/never gets|drop|lost/i);
    await page.keyboard.press('Control+z');
    await expect(messages(page)).toHaveCount(2);
});

test('the keyboard follows the callout’s links, and each text is announced once', async ({
    page,
}) => {
    const follow = async (link: string) => {
        const canvas = page.getByRole('application');
        await expect(async () => {
            await canvas.press('ArrowDown');
            expect(await canvas.getByRole('button').innerText()).toBe(link);
        }).toPass({ intervals: [0], timeout: 20_000 });
        await page.keyboard.press('Enter');
    };
    await page.goto(elected);
    await expect(narration(page)).toContainText('S3');
    await expect(page.locator('[role=log], [aria-live]')).toHaveCount(1);
    const sentence = await narration(page).locator('p').elementHandle();
    await follow('Why?');
    await expect(narration(page).locator('p')).toHaveCount(2);
    expect(await sentence.evaluate((element) => element.isConnected)).toBe(true);
    await follow('Open the lesson');
    await expect(page).toHaveURL(/#\/(lesson|course)\/raft/);
});

test('Inspect is closed at first, and is remembered', async ({ page }) => {
    await page.goto(elected);
    await expect(server(page, 'S3')).toBeVisible();
    await expect(page.getByRole('tab')).toHaveCount(0);
    await button(page, 'Inspect').click();
    const step = Number(/\d+/.exec(await position(page).innerText())?.[0]);
    await page.keyboard.press('Shift+ArrowLeft');
    await expect(position(page)).toContainText(`Step ${step - 1} `);
    await page.reload();
    await expect(page.locator('.rules section')).toBeVisible();
    await button(page, 'Inspect').click();
    await page.reload();
    await expect(button(page, 'Inspect')).toHaveAttribute('aria-pressed', 'false');
});

test('Settings has the main settings, and leads to the rest and to Set up', async ({ page }) => {
    await page.goto(elected);
    await chooseFrom(page, 'Settings', 'More servers');
    await expect(server(page, 'S6')).toBeVisible();
    await expectAccessible(page);
    await expect(button(page, 'Compare')).toBeVisible();
    await button(page, 'More settings').click();
    await expect(page.getByRole('tabpanel', { name: 'All settings' })).toBeVisible();
    await chooseFrom(page, 'Settings', 'Set up');
    await expect(button(page, 'Run from here')).toBeVisible();
});

test('a menu opens above its button, and scrolls rather than covering it', async ({ page }) => {
    await page.goto(elected);
    for (const name of ['Break a rule', 'Settings']) {
        const opener = await pointOf(button(page, name), 0, 0);
        await button(page, name).click();
        const menu = page.getByRole('dialog', { name });
        await expect(menu).toBeInViewport({ ratio: 1 });
        const corner = await pointOf(menu, 0, 1);
        expect(corner.x).toBeCloseTo(opener.x, 0);
        expect(corner.y).toBeLessThan(opener.y);
        await expectAccessible(page);
        await page.keyboard.press('Escape');
    }
});

test('a chart keeps a faint copy of its curves after an action in the past', async ({ page }) => {
    await page.goto(linkTo('topic balance\nservers a b c\narrivals 6\nservice 300 ms\nrun 8 s\n'));
    await expect(server(page, 'b')).toBeVisible();
    await page.keyboard.press('g');
    const earlier = page.locator('.chart [data-i^="chart-earlier/"]');
    await expect(page.locator('.chart [data-i^="chart-line/"]').first()).toBeAttached();
    await expect(earlier).toHaveCount(0);
    await page.getByLabel('Timeline').fill('20');
    await server(page, 'b').click({ button: 'right' });
    await button(page, 'Crash').click();
    await expect(earlier.first()).toBeAttached();
    await page.keyboard.press('Control+z');
    await expect(earlier).toHaveCount(0);
});

/** Runs in the page. How far the curves and bands reach beyond the line at the current time. */
function overshoots() {
    return [...document.querySelectorAll('.chart > svg')].flatMap((chart) => {
        const present = chart.querySelector<SVGPathElement>('[data-k=cursor]')?.getBBox().x ?? NaN;
        const drawn = '[data-i^="chart-line/"] path[data-k=line], [data-k^=state]';
        return [...chart.querySelectorAll<SVGGraphicsElement>(drawn)].map((mark) => {
            const { x, width } = mark.getBBox();
            return { width, overshoot: x + width - present };
        });
    });
}

test('a chart shows nothing that happens after the current step', async ({ page }) => {
    await page.goto('#/sandbox/breaker/trip-and-recover');
    await expect(item(page, 'cue')).toBeVisible();
    await page.keyboard.press('g');
    await expect(page.locator('.chart > svg').first()).toBeVisible();
    const timeline = page.getByLabel('Timeline');
    const steps = Number(await timeline.getAttribute('max'));
    const overshootsAt = async (step: number) => {
        await timeline.fill(String(step));
        await expect(position(page)).toContainText(`Step ${step} `);
        return page.evaluate(overshoots);
    };
    for (const step of [steps, steps >> 1]) {
        const overshoot = Math.max(...(await overshootsAt(step)).map((mark) => mark.overshoot));
        expect(overshoot, `step ${step}`).toBeCloseTo(0, 1);
    }
    const drawn = (await overshootsAt(0)).filter((mark) => mark.width > 0 || mark.overshoot > 0.05);
    expect(drawn).toEqual([]);
    await expect(page.locator('.chart svg').getByText(/open/i)).toHaveCount(0);
});

// With such a selector anywhere on the page, Chromium restyles the diagram or its ancestors
// whenever a message appears in it.
test('no style rule matches arbitrary siblings or descendants', () => {
    const folder = `${root}/app/web/src`;
    const selectors = readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter((path) => path.endsWith('.css'))
        .flatMap((path) => readFileSync(`${folder}/${path}`, 'utf8').split('\n'))
        .filter((line) => /[{,]$/.test(line));
    const slow = /[+~] \*|:has\([^)]*\[|:has\(([>+~] )?(\*|:(?!where))/;
    expect(selectors.filter((selector) => selector.includes(':has(')).length).toBeGreaterThan(0);
    expect(selectors.filter((selector) => slow.test(selector))).toEqual([]);
});

test.describe('in motion', () => {
    test.use({ contextOptions: { reducedMotion: 'no-preference' } });

    test('a lesson’s text waits for its animation, which then rests', async ({ page }) => {
        // Page 2 ends with a goal, which Continue cannot pass.
        await page.goto('#/lesson/raft/election?page=3');
        const watching = page.locator('[data-watching]');
        await expect(async () => {
            if (await page.locator('form.task').count()) await new Student(page, 'mouse').answer();
            await page.locator('.lesson-footer .primary').click();
            const hidesText = () =>
                !!document.querySelector('[data-watching]') &&
                !document.querySelector('.reading :is(.prose:not(:empty), .task)');
            expect(await page.evaluate(hidesText)).toBe(true);
        }).toPass({ intervals: [700], timeout: 90_000 });
        await expect(watching).toHaveCount(0, { timeout: 60_000 });
        await expect(page.locator('.reading .prose').first()).not.toBeEmpty();
        await expect(item(page, 'cue')).toHaveCount(0);
        await page.waitForTimeout(1000);
        const picture = await page.locator('.canvas').innerHTML();
        await page.waitForTimeout(500);
        expect(await page.locator('.canvas').innerHTML()).toBe(picture);
    });
});

test.describe('on a phone', () => {
    test.use(phone);

    test('the row has Back, Next and Try, and a tap opens "Why?"', async ({ page }) => {
        await page.goto('#/sandbox/raft');
        await expect(page.locator('.stage-row').getByRole('button')).toHaveText([
            'Back',
            'Next',
            'Try',
        ]);
        const { x, y } = await pointOf(item(page, 'cue/why'));
        await page.touchscreen.tap(x, y);
        await expect(narration(page).locator('p')).toHaveCount(2);
        await expectAccessible(page);
        await chooseFrom(page, 'Try', 'Break a rule');
        await page.getByRole('checkbox').first().tap();
        await expect(chooser(page)).toContainText('Your run');
    });

    test('one tap pauses a run that is playing', async ({ page }) => {
        await page.goto(elected);
        await chooseFrom(page, 'Try', 'Play');
        await expect(button(page, 'Pause')).toBeInViewport({ ratio: 1 });
        await expectAccessible(page);
        await button(page, 'Pause').tap();
        await expect(button(page, 'Pause')).toBeHidden();
    });
});
