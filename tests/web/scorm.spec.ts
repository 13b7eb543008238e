// SPDX-License-Identifier: GPL-3.0-or-later
import { readFileSync, writeFileSync } from 'node:fs';
import type { FrameLocator, Page } from '@playwright/test';
import { expect, expectAccessible, reducedMotion, test } from './support/fixtures';
import { advance, answer, press, reachGoal, writePack } from './support/pack';
import { launch, openPlatform, servePackage, setOffline, stateOf } from './support/platform';
import type { Site } from './support/server';

test.use(reducedMotion);

let site: Site;
test.beforeEach(async () => {
    site = await servePackage(writePack());
});
test.afterEach(() => {
    site.close();
});

async function expectFinishedOnce(page: Page) {
    await expect.poll(async () => (await stateOf(page)).calls.at(-1)).toBe('finish');
    const { calls, violations } = await stateOf(page);
    expect(violations).toEqual([]);
    expect(calls.filter((call) => /^(initialize|finish)$/.test(call))).toEqual([
        'initialize',
        'finish',
    ]);
}

test('a student resumes on the same page after the teacher has inserted one', async ({ page }) => {
    let frame = await launch(page, site, {});
    await frame.getByRole('link', { name: 'Start here' }).click();
    await answer(frame, 'Two');
    await advance(frame);
    await expect(frame.getByRole('heading', { name: 'Crashes' })).toBeVisible();
    const { committed } = await stateOf(page);

    const pack = writePack();
    const file = `${pack}/week 1/quorums.md`;
    writeFileSync(file, readFileSync(file, 'utf8').replace('## Crashes', '## New\n\nWords.\n\n$&'));
    const edited = await servePackage(pack);
    frame = await launch(page, edited, committed);
    await expect(frame.getByRole('heading', { name: 'Crashes' })).toBeVisible();
    await expect(frame.locator('.page-count')).toContainText('3 of 3');

    // Back closes a menu here too, instead of leaving the platform's page.
    await press(frame, 'Menu');
    await expect(frame.getByRole('dialog')).toBeVisible();
    await page.evaluate('history.back()');
    await expect(frame.getByRole('dialog')).toBeHidden();
    await expect(frame.getByRole('heading', { name: 'Crashes' })).toBeVisible();
    edited.close();
});

test('a package reports the first-attempt score and resumes from the platform', async ({
    page,
}) => {
    let frame = await launch(page, site, { 'cmi.core.student_name': 'Lovelace, Ada' });
    await frame.getByRole('link', { name: 'Start here' }).click();
    expect((await stateOf(page)).committed['cmi.core.lesson_status']).toBe('incomplete');
    await answer(frame, 'Three');
    expect((await stateOf(page)).committed).toMatchObject({
        'cmi.core.score.raw': '0',
        'cmi.interactions.0.student_response': 'b',
        'cmi.interactions.0.result': 'wrong',
    });
    await advance(frame);
    await reachGoal(frame);
    // This is all that survives if the browser crashes now.
    const { committed } = await stateOf(page);
    expect(committed).toMatchObject({
        'cmi.core.lesson_status': 'incomplete',
        'cmi.core.lesson_location': 'cs451/week-1-quorums?page=crashes',
        'cmi.core.score.raw': '33.33',
        'cmi.core.score.max': '100',
        'cmi.core.exit': 'suspend',
        'cmi.core.session_time': expect.stringMatching(/^0000:0\d:\d\d$/),
    });
    await page.locator('iframe').evaluate((element: HTMLIFrameElement) => {
        element.src = 'about:blank';
    });
    await expectFinishedOnce(page);
    // The fixture has set these keys.
    expect(await page.evaluate(() => Object.keys(localStorage).sort())).toEqual([
        'lockstep/inspect',
        'lockstep/shuffle',
    ]);

    // With nothing in the browser's storage, this is the same as another computer.
    frame = await launch(page, site, committed);
    await expect(frame.getByRole('heading', { name: 'Crashes' })).toBeVisible();
    await advance(frame);
    await expect(frame.getByLabel('Your name')).toHaveValue('Lovelace, Ada');
    await press(frame, 'Try again: How many votes elect a leader?');
    await answer(frame, 'Two');
    await advance(frame);
    await expect(frame.getByText('33.33% (1 of 3 points)')).toBeVisible();
    await frame.getByRole('link', { name: 'Next: Staying available' }).click();
    await setOffline(page, true);
    await answer(frame, 1);
    await expect(frame.getByRole('alert')).toContainText('did not save');
    await setOffline(page, false);
    await advance(frame);
    await expect(frame.getByRole('alert')).toHaveCount(0);
    await press(frame, 'Save and exit');
    await expect(frame.getByRole('heading', { name: 'Your work is saved' })).toBeVisible();
    await page.locator('iframe').evaluate((element) => {
        element.remove();
    });
    await expectFinishedOnce(page);
    expect((await stateOf(page)).committed).toMatchObject({
        'cmi.core.lesson_status': 'completed',
        'cmi.core.score.raw': '66.67',
    });
});

test('students who share a browser do not share progress', async ({ page }) => {
    // Without a platform, the package is a plain page that uses the browser's storage.
    await page.goto(`${site.url}index.html#/lesson/cs451/week-1-quorums`);
    await answer(page, 'Two');
    expect(await page.evaluate(() => localStorage.length)).toBeGreaterThan(1);

    await openPlatform(page, site, {});
    const [popup] = await Promise.all([
        page.waitForEvent('popup'),
        page.evaluate(() => void open('index.html')),
    ]);
    await expect(popup.getByRole('link', { name: 'Start here' })).toBeVisible();
    await expect(popup.locator('.first-scenario, .main-topics')).toHaveCount(0);
    await expect(popup.getByText('0% (0 of 3 points)')).toBeVisible();
    await expectAccessible(popup);
    expect((await stateOf(page)).committed['cmi.core.score.raw']).toBeUndefined();
});

test('each learner’s practice stays in the browser, and is not graded', async ({ page }) => {
    const launchAs = (id: string) => launch(page, site, { 'cmi.core.student_id': id });
    const frame = await launchAs('ada');
    await frame.getByRole('link', { name: 'Practice', exact: true }).click();
    await answer(frame, 99);
    expect((await stateOf(page)).committed['cmi.core.score.raw']).toBeUndefined();
    await expect((await launchAs('grace')).locator('.skills')).not.toContainText('Needs work');
    await expect((await launchAs('ada')).locator('.skills')).toContainText('Needs work');
});

test('a lesson outside the package keeps its progress, and a reset attempt starts over', async ({
    page,
}) => {
    const ada = { 'cmi.core.student_id': 'ada' };
    const goTo = (frame: FrameLocator, link: string) =>
        frame.locator('body').evaluate((_, hash) => (location.hash = hash), link);
    let frame = await launch(page, site, ada);
    await goTo(frame, '#/lesson/raft/election?page=counting-votes');
    await expect(frame.getByRole('heading', { name: 'Counting votes' })).toBeVisible();
    await goTo(frame, '#/lesson/cs451/week-1-quorums');
    await answer(frame, 'Two');
    await expect
        .poll(async () => (await stateOf(page)).committed)
        .toHaveProperty(['cmi.core.score.raw']);
    const { committed } = await stateOf(page);

    await launch(page, site, committed);
    await expect.poll(async () => (await stateOf(page)).calls).toContain('set cmi.core.score.raw');
    frame = await launch(page, site, ada);
    await expect(frame.getByText('0% (0 of 3 points)')).toBeVisible();
    await goTo(frame, '#/lesson/raft/election');
    await expect(frame.getByRole('heading', { name: 'Counting votes' })).toBeVisible();
});

test('damaged data does not cost the student their score', async ({ page }) => {
    const saved = { 'cmi.suspend_data': 'lockstep1abcd~cut', 'cmi.core.score.raw': '100' };
    const frame = await launch(page, site, saved);
    await expect(frame.getByRole('alert')).toContainText('cannot read the progress');
    await frame.getByRole('link', { name: 'Start here' }).click();
    await answer(frame, 'Three');
    const { calls } = await stateOf(page);
    expect(calls.filter((call) => /^set .*(score|suspend_data)/.test(call))).toEqual([]);
});

test('a package offers no teaching tools', async ({ page }) => {
    const frame = await launch(page, site, {});
    const entries = frame.getByText(
        /^(Teach|Present|Present this lesson|Export slides…|Make a figure)$/,
    );
    const open = (link: string) =>
        frame.locator('body').evaluate((_, hash) => (location.hash = hash), link);
    for (const [link, title] of Object.entries({
        '#/': 'Search',
        '#/course/cs451': 'CS 451',
        '#/sandbox/raft': 'Raft',
        '#/lesson/cs451/availability': 'Staying available',
    })) {
        await expect(frame.locator('header')).toBeVisible();
        await open(link);
        await expect(frame.locator('header')).toContainText(title);
        await press(frame, 'Menu');
        await expect(entries).toHaveCount(0);
    }
    await open('#/present/cs451/availability');
    await expect(frame.getByRole('alert')).toContainText('not available in a learning platform');
});
