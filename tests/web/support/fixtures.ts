// SPDX-License-Identifier: GPL-3.0-or-later
// Every test fails on a console error, and on a request to any other host.
import { test as base, expect, type Page } from '@playwright/test';
import axe from 'axe-core';
import { player } from './programs';
import { serve } from './server';

export { expect };

export const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
export const tablet = { viewport: { width: 820, height: 1180 }, hasTouch: true, isMobile: true };
export const reducedMotion = { contextOptions: { reducedMotion: 'reduce' } } as const;

/** The sandbox as a first visit shows it. Other tests need the timeline and the side panel. */
export const inspectClosed = { isInspecting: false };

interface Options {
    allowedErrors: RegExp | null;
    isInspecting: boolean;
}

export const test = base.extend<Options, { site: string }>({
    isInspecting: [true, { option: true }],
    allowedErrors: [null, { option: true }],
    site: [
        // eslint-disable-next-line no-empty-pattern -- Playwright reads dependencies from the pattern.
        async ({}, use) => {
            const site = await serve(`${player}/site`);
            await use(site.url);
            site.close();
        },
        { scope: 'worker' },
    ],
    baseURL: ({ site }, use) => use(site),
    context: async ({ context, allowedErrors, isInspecting }, use) => {
        const problems: string[] = [];
        context.on('weberror', (error) => problems.push(error.error().message));
        context.on('console', (message) => {
            if (message.type() === 'error' && !allowedErrors?.test(message.text()))
                problems.push(message.text());
        });
        context.on('request', (request) => {
            if (!/^(http:\/\/127\.0\.0\.1:|file:|data:|blob:)/.test(request.url()))
                problems.push(request.url());
        });
        // Playwright intercepts file choosers only while there is a listener, and takes a moment to
        // start. Without this listener, a key press right after waitForEvent() can get there first.
        context.on('page', (page) => page.on('filechooser', () => undefined));
        // Choices stay in the file's order unless a test sets a seed.
        await context.addInitScript((opensInspect) => {
            try {
                localStorage['lockstep/shuffle'] ??= '0';
                if (opensInspect) localStorage['lockstep/inspect'] ??= 'open';
            } catch {
                // Some tests block storage.
            }
        }, isInspecting);
        await use(context);
        expect(problems).toEqual([]);
    },
});

export const button = (page: Page, name: string | RegExp) =>
    page.getByRole('button', { name, exact: true });

/** Checks for serious axe-core findings, and that the page does not scroll sideways. */
export async function expectAccessible(page: Page): Promise<void> {
    if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
    const { violations } = await page.evaluate(() =>
        // A diagram is one image with a description, so its thousands of shapes need no checking.
        (window as unknown as { axe: typeof axe }).axe.run(
            { exclude: ['svg > *'] },
            { resultTypes: ['violations'] },
        ),
    );
    const serious = violations.filter(
        ({ impact }) => impact === 'serious' || impact === 'critical',
    );
    expect(serious.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html}`))).toEqual(
        [],
    );
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
        page.viewportSize()?.width ?? 0,
    );
}
