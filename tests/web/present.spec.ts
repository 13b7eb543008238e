// SPDX-License-Identifier: GPL-3.0-or-later
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { linkTo, pointOf, server, startDrag } from './support/diagram';
import { button, expect, expectAccessible, reducedMotion, test } from './support/fixtures';
import { player } from './support/programs';

const LECTURE = '#/present/raft/lecture';
// No server leads yet, so an election follows.
const BEFORE_ELECTION = '#/present/raft/full-lecture?slide=4';

const position = (page: Page) => page.locator('.slide-position');
const slideText = (page: Page) => page.locator('.present-body .slide-text, .presenter .slide-text');
const votesFor = (page: Page, name: string) => page.getByLabel(`Votes for ${name}`);
const textOf = async (page: Page) => (await slideText(page).textContent()) ?? '';

async function open(page: Page, link: string) {
    await page.goto(link);
    await expect(position(page)).toBeVisible();
}

async function openPresenter(page: Page): Promise<Page> {
    const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
    await expect(position(presenter)).toBeVisible();
    return presenter;
}

async function useTool(page: Page, name: string) {
    await page.mouse.move(5, 300);
    await page.mouse.move(5, 310);
    await button(page, name).click();
}

async function goToFirstQuestion(page: Page) {
    await page.keyboard.press('j');
    await page
        .getByRole('dialog')
        .getByRole('button', { name: /^\d+ \?/ })
        .first()
        .click();
}

function blockStorage() {
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
        Object.defineProperty(window, name, {
            get: () => {
                throw new Error('Blocked');
            },
        });
}

test.describe('without animation', () => {
    test.use(reducedMotion);

    for (const isOffline of [false, true]) {
        test(`a whole lecture in two windows, from ${isOffline ? 'the single file' : 'the site'}`, async ({
            page,
            context,
        }) => {
            await context.setOffline(isOffline);
            // Chromium sometimes loses a local file's storage on a reload, so nothing may need it.
            if (isOffline) await context.addInitScript(blockStorage);
            await open(
                page,
                (isOffline ? pathToFileURL(`${player}/standalone.html`).href : '') + LECTURE,
            );
            await expect(position(page)).toHaveText('Title slide');
            await expect(slideText(page)).toContainText('Introduction to Raft');
            const presenter = await openPresenter(page);
            let [count, polls, notes] = [1, 0, 0];
            for (let number = 1; number <= count; ++number) {
                await (number % 2 ? page : presenter).keyboard.press('PageDown');
                for (const window of [page, presenter])
                    await expect(position(window)).toHaveText(new RegExp(`^${number} of`));
                count = Number((await position(page).innerText()).split(' ').at(-1));
                expect(await textOf(presenter)).toBe(await textOf(page));
                for (const note of await presenter
                    .locator('.speaker-notes > .prose:not(.muted) p')
                    .allTextContents()) {
                    ++notes;
                    await expect(page.locator('main')).not.toContainText(note);
                }
                const isPoll = (await presenter.locator('.present-answer, .votes').count()) === 2;
                if (!isPoll || ++polls > 1) continue;
                await expect(slideText(page)).not.toContainText('(correct)');
                await page.keyboard.type('37\n4');
                await button(presenter, 'Add a vote for B, round 1').click();
                await votesFor(presenter, 'A, round 2').fill('41');
                await expect(page.locator('.slide-page')).toContainText(/37.*41/);
                await expectAccessible(presenter);
                await presenter.reload();
                await expect(votesFor(presenter, 'B, round 1')).toHaveValue('5');
                await page.reload();
                await expect(page.locator('.slide-page')).toContainText(/37.*41/);
                await button(page, 'Select choice A').click();
                await page.keyboard.press('Backspace');
                await expect(votesFor(presenter, 'A, round 2')).toHaveValue('4');
                await expect(server(presenter, 'S1').first()).toBeVisible();
            }
            expect(Math.min(polls, notes)).toBeGreaterThan(0);
            await button(presenter, 'Start over…').click();
            await button(presenter, 'Start over').click();
            await expect(position(page)).toHaveText('Title slide');
            await goToFirstQuestion(presenter);
            await expect(votesFor(presenter, 'A, round 1')).toHaveValue('');
            await Promise.all([presenter.waitForEvent('close'), useTool(page, 'Exit')]);
            await expect(page).toHaveURL(/#\/teach$/);
        });
    }

    test('every clicker key works, and none ends the lecture', async ({ page }) => {
        await open(page, LECTURE);
        await expectAccessible(page);
        await useTool(page, 'Previous slide');
        const slideAfter = {
            Space: 1,
            ArrowRight: 2,
            ArrowDown: 3,
            F5: 3,
            Escape: 3,
            'Shift+F5': 3,
            ArrowLeft: 2,
            PageUp: 1,
        };
        for (const [key, number] of Object.entries(slideAfter)) {
            await page.keyboard.press(key);
            await expect(position(page)).toContainText(`${number} of`);
        }
        await page.waitForFunction(() => document.fullscreenElement);
        await expect(page.locator('.present-tools')).toHaveCSS('opacity', '0');
        for (const key of ['.', 'b']) {
            await page.keyboard.press(key);
            await expect(page.locator('.black-screen')).toBeVisible();
            await page.keyboard.press('PageDown');
            await expect(page.locator('.black-screen')).toBeHidden();
            await expect(position(page)).toContainText('1 of');
        }
        await page.keyboard.press('d');
        await startDrag(page, { x: 200, y: 200 }, { x: 400, y: 300 });
        await page.mouse.up();
        await expect(page.locator('.slide-ink polyline')).toHaveCount(1);
        await page.keyboard.press('?');
        await expect(page.getByRole('dialog')).toContainText('Black screen');
        await page.keyboard.press('PageDown');
        await expect(page.locator('dialog, .slide-ink polyline')).toHaveCount(0);
    });

    test('a reload keeps the screen black', async ({ page }) => {
        await open(page, `${LECTURE}?slide=1`);
        await page.keyboard.press('b');
        await expect(page.locator('.black-screen')).toBeVisible();
        await page.reload();
        await expect(page.locator('.black-screen')).toBeVisible();
    });

    test('a "what if" starts in either window and returns to the slide', async ({ page }) => {
        await open(page, `${LECTURE}?slide=1`);
        const written = await textOf(page);
        const presenter = await openPresenter(page);
        for (const window of [page, presenter]) {
            const { x, y } = await pointOf(server(window, 'S2').first());
            await window.mouse.click(x, y, { button: 'right' });
            await expect(window.getByRole('dialog')).toBeVisible();
            await expect((window === page ? presenter : page).getByRole('dialog')).toBeHidden();
            await window
                .getByRole('dialog')
                .getByRole('button', { name: /^Crash/ })
                .first()
                .click();
            await expect(slideText(page)).toContainText(/crash.* S2|S2 crash/);
            await useTool(window, 'Settings');
            await button(window, 'Break a rule').click();
            await window.getByRole('checkbox').first().click();
            await expect(button(window, '1 rule broken')).toBeVisible();
            await button(window, 'Return to the slide').click();
            await expect(slideText(page)).toHaveText(written);
            await expect(window.locator('.what-if-bar')).toBeHidden();
        }
    });

    test('a run’s notes are slides, and a drag in the presenter view partitions it', async ({
        page,
    }) => {
        const script = 'topic raft\nservers 3\nnote "Before"\nrun 1 s\nnote "After"\n';
        await open(page, linkTo(script).replace('#/', '#/present/'));
        await expect(slideText(page)).toContainText('Before');
        const presenter = await openPresenter(page);
        await expect(presenter.locator('.next-text')).toHaveText('After');
        const top = server(presenter, 'S1').first();
        await startDrag(presenter, await pointOf(top, -1, 0.95), await pointOf(top, 2, 0.95));
        await presenter.mouse.up();
        await expect(slideText(page)).toContainText(/partition|cut|split/);
        for (const key of ['PageUp', 'PageDown']) await page.keyboard.press(key);
        await expect(slideText(page)).toContainText('After');
    });

    test('a link to a lesson warns, and only the answers shown are forfeited', async ({ page }) => {
        const link = '#/present/raft/election';
        const pointsAtStake = async () => {
            await page.goto(link);
            return Number(/risk (\d+)/.exec(await page.getByRole('dialog').innerText())?.[1]);
        };
        const points = await pointsAtStake();
        await expect(slideText(page)).toHaveCount(0);
        await button(page, 'Cancel').click();
        expect(await pointsAtStake()).toBe(points);
        await button(page, 'Present anyway').click();
        await goToFirstQuestion(page);
        await page.keyboard.press('PageDown');
        await page.reload();
        await useTool(page, 'Exit');
        expect(await pointsAtStake()).toBe(points - 1);
    });

    test('a poll and a run survive a reload without storage', async ({ page }) => {
        await page.addInitScript(blockStorage);
        const run = linkTo('topic raft\nservers 3\n').replace('#/', '#/present/');
        for (const link of ['#/present/node/paxos/acceptor', run]) {
            await page.goto('about:blank');
            await open(page, link);
            const first = await textOf(page);
            if (link !== run) await page.keyboard.type('3\n9\n');
            for (let i = 0; i < 8; ++i) await page.keyboard.press('PageDown');
            const [text, place] = [await textOf(page), await position(page).innerText()];
            expect(text).not.toBe(first);
            await page.reload();
            await expect(slideText(page)).toHaveText(text);
            await expect(position(page)).toHaveText(place);
        }
    });

    test('slides and live runs fill a 4:3 screen, and follow a resize', async ({ page }) => {
        for (const link of [`${LECTURE}?slide=1`, '#/present/topic/raft']) {
            await page.goto('about:blank');
            await open(page, link);
            await button(page, 'Dismiss').click();
            for (const size of [
                { width: 1024, height: 768 },
                { width: 1280, height: 720 },
            ]) {
                await page.setViewportSize(size);
                const area = page.locator('.slide-area');
                if (link.startsWith(LECTURE)) {
                    await expect(area).toHaveJSProperty('offsetWidth', size.width);
                    await expect(area).toHaveJSProperty('offsetHeight', size.height);
                    continue;
                }
                // A live run's footer is lower than the toolbar, so it may yield a few pixels.
                const toolbar = await pointOf(page.locator('.present-tools'), 0, 0);
                await expect
                    .poll(async () => (await area.boundingBox())?.height)
                    .toBeGreaterThan(toolbar.y);
                await expect
                    .poll(async () => (await area.boundingBox())?.width)
                    .toBeGreaterThan(0.985 * size.width);
            }
        }
    });

    test('the toolbar and the votes never cover the diagram', async ({ page }) => {
        const gap = async () =>
            (await pointOf(page.locator('.present-dock'), 0, 0)).y -
            (await pointOf(page.locator('.slide-diagram'), 0, 1)).y;
        const expectUncovered = async (screen: string) => {
            for (const [width, height] of [
                [844, 390],
                [390, 844],
                [1024, 768],
                [1920, 1080],
                [1366, 768],
            ] as const) {
                await page.setViewportSize({ width, height });
                await expect.poll(gap, `${screen} at ${width}×${height}`).toBeGreaterThan(-0.5);
            }
        };
        await open(page, '#/present/topic/raft');
        await expectUncovered('a live run');
        await page.goto('about:blank');
        await open(page, `${LECTURE}?slide=1`);
        await expectUncovered('a slide');
        await useTool(page, 'What if');
        await expectUncovered('a "what if"');
        await useTool(page, 'Settings');
        await expectUncovered('its settings');
        await useTool(page, 'Close the panel');
        await goToFirstQuestion(page);
        await useTool(page, 'Votes');
        await expectUncovered('a poll');
    });

    test('the toolbar of a live run stays on one line', async ({ page }) => {
        const countRows = (tools: HTMLElement[]) =>
            new Set(tools.map((tool) => tool.offsetTop)).size;
        for (const topic of ['raft', 'paxos', 'balance', 'breaker', 'ring']) {
            await page.goto('#/teach');
            await expect(position(page)).toBeHidden();
            await open(page, `#/present/topic/${topic}`);
            for (const width of [1024, 1280]) {
                await page.setViewportSize({ width, height: 720 });
                const tools = page.locator('.present-tools button:visible');
                await expect.poll(() => tools.evaluateAll(countRows), topic).toBe(1);
            }
        }
    });

    test('a live run has a callout without links, cue keys and one-click actions', async ({
        page,
    }) => {
        await open(page, linkTo('topic raft\nservers 3\nrun 1 s\n').replace('#/', '#/present/'));
        const callout = page.locator('[data-i="cue"]');
        await page.keyboard.press('End');
        await useTool(page, 'Send a command');
        await expect(callout).toContainText('x=');
        const answer = (await callout.textContent()) ?? '';
        await expect(page.locator('[data-i="cue/why"]')).toHaveCount(0);
        await page.keyboard.press('ArrowRight');
        await expect(callout).not.toHaveText(answer);
        await page.keyboard.press('c');
        await expect(page.getByRole('dialog')).toContainText('Crash a server');
    });

    test('a scenario keeps its sentences on the projector, even after a reload', async ({
        page,
    }) => {
        const callout = page.locator('[data-i="cue"]');
        const advance = async () => {
            const before = (await callout.textContent()) ?? '';
            await page.keyboard.press('ArrowRight');
            await expect(callout).not.toHaveText(before);
            return ((await callout.textContent()) ?? '').replace(/\s/g, '');
        };
        const expectSentence = (words: string) =>
            expect.poll(async () => (await callout.textContent())?.replace(/\s/g, '')).toBe(words);
        await page.goto('#/sandbox/breaker');
        const second = await advance();
        const third = await advance();
        await page.keyboard.press('ArrowLeft');
        await expectSentence(second);
        await button(page, 'Present').click();
        await expect(page.locator('.live-slide')).toBeVisible();
        await expectSentence(second);
        expect(await advance()).toBe(third);
        await page.reload();
        await expectSentence(third);
    });

    test('a number and Enter go to that slide, in either window', async ({ page }) => {
        await open(page, `${LECTURE}?slide=1`);
        const presenter = await openPresenter(page);
        for (const [window, number] of [
            [page, '10'],
            [presenter, '2'],
        ] as const) {
            await goToFirstQuestion(window);
            await window.keyboard.press('j');
            await expect(window.getByRole('dialog')).toBeVisible();
            await window.keyboard.press('1');
            await expect(window.getByRole('dialog')).toBeHidden();
            await window.keyboard.press('Enter');
            await expect(position(page)).toHaveText(/^1 of/);
            await window.keyboard.type(number);
            await expect(window.locator('.slide-prompt')).toContainText(`Go to slide ${number}`);
            await expect(window.getByRole('dialog')).toBeHidden();
            await window.keyboard.press('Enter');
            await expect(position(page)).toHaveText(new RegExp(`^${number} of`));
            await expect(window.locator('.slide-prompt')).toBeHidden();
        }
    });

    test('votes go to the choice that was clicked', async ({ page }) => {
        await open(page, LECTURE);
        await goToFirstQuestion(page);
        const presenter = await openPresenter(page);
        for (const [window, count] of [
            [page, '31'],
            [presenter, '7'],
        ] as const) {
            await button(window, 'Select choice B').click();
            await window.keyboard.type(count);
            await expect(votesFor(presenter, 'B, round 1')).toHaveValue(count);
            await expect(votesFor(presenter, 'A, round 1')).toHaveValue('');
        }
    });

    test('a blocked pop-up and an unknown lecture are explained', async ({ page }) => {
        await page.addInitScript(() => (window.open = () => null));
        await open(page, LECTURE);
        await useTool(page, 'Presenter view');
        await expect(page.getByRole('dialog')).toContainText('Allow pop-ups');
        await page.goto('#/present/raft/missing');
        await expect(page.getByRole('main')).toContainText('There is no lesson named');
    });
});

test.describe('tools', () => {
    test.use({ ...reducedMotion, permissions: ['clipboard-read', 'clipboard-write'] });

    test('the audience predicts the next event', async ({ page }) => {
        await open(page, `${LECTURE}?slide=2`);
        const written = await textOf(page);
        const presenter = await openPresenter(page);
        const card = page.getByRole('region', { name: 'Prediction' });
        await page.keyboard.type('q]');
        await expect(button(page, 'Show me')).toBeVisible();
        await expect(card).not.toContainText('Correct answer');
        await expectAccessible(page);
        await presenter.locator('.predicted').first().click();
        await expect(card).toContainText(/Correct answer.*of 1 correct/);
        // There can be other cues before the next question.
        await expect(async () => {
            await page.keyboard.press(']');
            await expect(button(page, 'Show me')).toBeVisible({ timeout: 1000 });
        }).toPass();
        await page.keyboard.press('2');
        await expect(card).toContainText('of 2 correct');
        await page.keyboard.press('Escape');
        await expect(card).toBeHidden();
        await expect(slideText(page)).toHaveText(written);
    });

    test('the key hint neither covers nor moves the diagram', async ({ page }) => {
        for (const link of [`${LECTURE}?slide=1`, '#/present/topic/raft']) {
            await page.goto('about:blank');
            await open(page, link);
            const hint = page.locator('.notice');
            await expect(hint).toContainText('all keys');
            const diagram = page.locator('.slide-diagram');
            const [row, before] = await Promise.all([hint.boundingBox(), diagram.boundingBox()]);
            expect(before?.y).toBeGreaterThanOrEqual((row?.y ?? 0) + (row?.height ?? Infinity) - 1);
            await button(page, 'Dismiss').click();
            expect(await diagram.boundingBox()).toEqual(before);
        }
    });

    test('a clicker steps through a "what if", and back to the slide', async ({ page }) => {
        await open(page, BEFORE_ELECTION);
        const written = await textOf(page);
        await page.keyboard.press('Control+2');
        await page
            .getByRole('dialog')
            .getByRole('button', { name: /^Crash/ })
            .first()
            .click();
        await page.keyboard.press('PageDown');
        await expect(slideText(page)).not.toContainText('S2 crashes');
        await expect(position(page)).toContainText('4 of');
        await page.keyboard.press('PageUp');
        await expect(slideText(page)).toContainText('S2 crashes');
        await page.keyboard.press('PageUp');
        await expect(slideText(page)).toHaveText(written);
    });

    test('the legend, zoom, and isolating a magnified server', async ({ page }) => {
        await open(page, `${LECTURE}?slide=1`);
        await page.keyboard.press('l');
        await expect(page.locator('.banner')).toHaveCount(0);
        await expect(page.locator('.slide-page')).toContainText(/candidate/i);
        await expect(page.locator('.slide-diagram')).toBeHidden();
        await page.keyboard.press('Escape');
        const width = async () => (await page.locator('.live-slide').boundingBox())?.width ?? 0;
        const fitted = await width();
        for (const key of ['z', 'z', 'z', 'Shift+Z']) await page.keyboard.press(key);
        expect((await width()) / fitted).toBeCloseTo(1.5);
        const { x, y } = await pointOf(server(page, 'S3').first());
        await page.mouse.move(x, y);
        await expect(page.locator('.rings circle')).toBeVisible();
        await page.keyboard.press('x');
        await expect(slideText(page)).toContainText(/partitioned|can still reach a majority/);
        await page.keyboard.press('PageUp');
        await expect.poll(width).toBe(fitted);
    });

    test('either window copies and exports the slide with its votes', async ({ page }) => {
        await open(page, LECTURE);
        await goToFirstQuestion(page);
        await page.keyboard.type('737');
        for (const window of [page, await openPresenter(page)]) {
            await window.evaluate(() => navigator.clipboard.writeText(''));
            await window.keyboard.press('Control+c');
            await expect(window.locator('.notice')).toContainText('copied');
            // The presenter view may still show the other window's notice.
            await expect
                .poll(() =>
                    window.evaluate(async () => (await navigator.clipboard.read())[0]?.types),
                )
                .toContain('image/png');
            const download = async (name: string | RegExp) =>
                (
                    await Promise.all([
                        window.waitForEvent('download'),
                        button(window, name).click(),
                    ])
                )[0];
            await window.keyboard.press('Control+e');
            await button(window, 'Export this slide…').click();
            await window.getByLabel('Format').selectOption('SVG for the web');
            const svg = readFileSync(await (await download('Download')).path(), 'utf8');
            for (const text of ['>737<', '>S1<']) expect(svg).toContain(text);
            await window.keyboard.press('Control+e');
            await button(window, /^Export all slides/).click();
            expect((await download('Download')).suggestedFilename()).toMatch(/pptx$/);
        }
    });
});

test.describe('on a touch screen', () => {
    test.use({ ...reducedMotion, hasTouch: true });

    test('a swipe changes slides, unless it draws or edits a "what if"', async ({
        page,
        context,
    }) => {
        const input = await context.newCDPSession(page);
        const swipe = async ({ x, y }: { x: number; y: number }, distance: number) => {
            for (let i = 0; i <= 8; ++i)
                await input.send('Input.dispatchTouchEvent', {
                    type: i === 0 ? 'touchStart' : 'touchMove',
                    touchPoints: [{ x: x + (distance * i) / 8, y }],
                });
            await input.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
        };
        const swipeBelowServer = async () => {
            const top = server(page, 'S1').first();
            const from = await pointOf(top, 2.6, 1.15);
            await swipe(from, (await pointOf(top, -1.7, 1.15)).x - from.x);
        };
        const tapTool = async (name: string) => {
            // A tap would go forward, but any other touch only shows the toolbar.
            await input.send('Input.dispatchTouchEvent', {
                type: 'touchStart',
                touchPoints: [{ x: 20, y: 300 }],
            });
            await input.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] });
            await button(page, name).tap();
        };
        await open(page, `${LECTURE}?slide=1`);
        await swipeBelowServer();
        await expect(position(page)).toContainText('2 of');
        await swipe({ x: 900, y: 500 }, 200);
        await expect(position(page)).toContainText('1 of');
        await tapTool('What if');
        await tapTool('Settings');
        await expect(page.locator('.what-if-panel')).toBeVisible();
        await swipeBelowServer();
        await expect(slideText(page)).toContainText(/partitioned|cut off from a majority/);
        await tapTool('Return to the slide');
        await tapTool('Pen');
        await swipeBelowServer();
        for (const [type, x] of [
            ['mousePressed', 800],
            ['mouseMoved', 900],
            ['mouseReleased', 900],
        ] as const)
            await input.send('Input.dispatchMouseEvent', {
                type,
                x,
                y: 400,
                button: 'left',
                pointerType: 'pen',
            });
        const strokes = page.locator('.slide-ink polyline');
        await expect(strokes).toHaveCount(2);
        for (const stroke of await strokes.all())
            expect((await stroke.boundingBox())?.width).toBeGreaterThan(90);
        await expect(position(page)).toContainText('1 of');
    });
});

test('the animation finishes while the audience’s window gets no frames', async ({ page }) => {
    await open(page, LECTURE);
    await goToFirstQuestion(page);
    const presenter = await openPresenter(page);
    await page.evaluate(() => {
        window.requestAnimationFrame = () => 1;
    });
    await presenter.keyboard.press('PageDown');
    await expect(page.locator('main')).toHaveAttribute('aria-busy', 'true');
    await expect(slideText(presenter)).toContainText('(correct)', { timeout: 120_000 });
});
