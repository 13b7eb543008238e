// SPDX-License-Identifier: GPL-3.0-or-later
// The start page: the scenario of a first visit, and the main topics.
import type { Page } from '@playwright/test';
import { linkTo, narration, pointOf, position, server } from './support/diagram';
import { button, expect, expectAccessible, phone, reducedMotion, test } from './support/fixtures';

const topics = (page: Page) => page.locator('.main-topics').getByRole('link');

test('a click crashes the leader, and the scenario leads to its lesson', async ({ page }) => {
    await page.goto('#/');
    await expect(narration(page)).toContainText('Five servers');
    await expect(topics(page)).toHaveCount(5);
    await expect(topics(page).last()).toBeInViewport({ ratio: 1 });
    await button(page, 'Next').click();
    await expect(button(page, 'Crash the leader')).toBeVisible();
    const { x, y } = await pointOf(server(page, 'S1'));
    await page.mouse.click(x, y);
    await expect(narration(page)).toContainText('Without heartbeats');
    await expect(page.getByRole('heading', { name: /Replacing a leader/ })).toBeVisible();
    await page.getByRole('link', { name: 'Take the lesson' }).click();
    await expect(page).toHaveURL(/lesson\/raft\/election\?page=a-cluster-without-a-leader$/);
});

test.describe('with reduced motion', () => {
    test.use(reducedMotion);

    test('the scenario waits for each key press, and leads to the sandbox', async ({ page }) => {
        await page.goto('#/');
        await button(page, 'Next').focus();
        for (const text of ['election timer', 'Without heartbeats', 'new term']) {
            await page.keyboard.press('ArrowRight');
            await expect(narration(page)).toContainText(text);
        }
        await expectAccessible(page);
        await page.getByRole('link', { name: 'Open the sandbox' }).click();
        await expect(page.locator('.chooser')).toContainText('Replacing a leader');
    });

    test('the autosave leaves a link alone while it waits for a download', async ({ page }) => {
        await page.route('**/assets/clocks-*', () => undefined);
        await page.goto('#/sandbox/paxos');
        await expect(position(page)).toBeVisible();
        const link = linkTo('topic raft\n');
        await page.goto(link);
        await button(page, 'Step').click();
        // This is longer than the autosave's delay.
        await page.waitForTimeout(1500);
        expect(new URL(page.url()).hash).toBe(link);
    });

    test('a topic resumes its run or its scenario in a later visit', async ({ page }) => {
        const revisit = async (topic: string) => {
            await page.goto('about:blank');
            await page.goto('#/');
            await topics(page).filter({ hasText: topic }).click();
        };
        await page.goto('#/sandbox/paxos/2');
        const chooser = page.getByTitle('Choose a topic or scenario');
        const scenario = await chooser.textContent();
        const link = linkTo('topic raft\nservers 3\nstep 7\n');
        await page.goto(link);
        await expect(page).toHaveURL(({ hash }) => hash !== link);
        await revisit('Raft');
        await expect(position(page)).toContainText('Step 7 ');
        await expect(chooser).toContainText('Your run');
        await revisit('Paxos');
        await expect(chooser).toHaveText(scenario ?? '');

        await page.evaluate((damaged) => {
            localStorage.setItem('lockstep/latest-run/raft', damaged);
        }, linkTo('topic raft\nnonsense\n'));
        await revisit('Raft');
        await expect(server(page, 'S5')).toBeVisible();
    });
});

test.describe('on a phone', () => {
    test.use({ ...phone, ...reducedMotion });

    test('a tap crashes the leader, and the diagram stays in place', async ({ page }) => {
        await page.goto('#/');
        await button(page, 'Next').tap();
        await expect(server(page, 'S1')).toBeInViewport();
        await page.evaluate(() => document.fonts.ready);
        const before = await page.locator('.canvas').boundingBox();
        const { x, y } = await pointOf(server(page, 'S1'));
        await page.touchscreen.tap(x, y);
        await expect(narration(page)).toContainText('Without heartbeats');
        expect(await page.locator('.canvas').boundingBox()).toEqual(before);
        await expectAccessible(page);
    });
});

test.describe('on a server that forbids inline scripts', () => {
    test.use({ ...reducedMotion, allowedErrors: /inline script/ });

    test('the uncompressed script starts the page', async ({ page, site }) => {
        await page.route(site, async (route) => {
            const response = await route.fetch();
            const policy = { 'content-security-policy': "script-src 'self' 'wasm-unsafe-eval'" };
            await route.fulfill({ response, headers: { ...response.headers(), ...policy } });
        });
        await page.goto('#/');
        await expect(server(page, 'S1')).toBeVisible();
        await expect(page.locator('script[src*="main-"]')).toBeAttached();
    });
});
