// SPDX-License-Identifier: GPL-3.0-or-later
import { deflateSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';

export interface Point {
    x: number;
    y: number;
}

export const linkTo = (script: string) => `#/run/${deflateSync(script).toString('base64url')}`;
export const diagram = (page: Page) => page.locator('.canvas > svg');
export const item = (page: Page, id: string) => page.locator(`[data-i="${id}"]`);
export const server = (page: Page, name: string) => item(page, `server/${name}`);
/** It leaves out the marks that belong to a server, such as its highlight. */
export const servers = (page: Page) =>
    diagram(page).locator('[data-i^="server/"]:not([data-o], [data-i$="/highlight"])');
export const narration = (page: Page) => page.getByRole('log', { name: 'Narration' });
export const position = (page: Page) => page.locator('.position');

/** A point of a mark, given as fractions of its width and height. */
export async function pointOf(mark: Locator, across = 0.5, down = 0.5): Promise<Point> {
    const box = await mark.boundingBox();
    if (!box) throw new Error(`${mark.toString()} is not visible.`);
    return { x: box.x + across * box.width, y: box.y + down * box.height };
}

/** Leaves the button down. */
export async function startDrag(page: Page, from: Point, to: Point): Promise<void> {
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 6 });
}

/** Puts a finger down and moves it. Returns a function that lifts it. */
export async function touch(page: Page, from: Point, to = from): Promise<() => Promise<unknown>> {
    const devtools = await page.context().newCDPSession(page);
    for (let i = 0; i <= (from === to ? 0 : 4); ++i) {
        await devtools.send('Input.dispatchTouchEvent', {
            type: i === 0 ? 'touchStart' : 'touchMove',
            touchPoints: [
                { x: from.x + ((to.x - from.x) * i) / 4, y: from.y + ((to.y - from.y) * i) / 4 },
            ],
        });
    }
    return () => devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}
