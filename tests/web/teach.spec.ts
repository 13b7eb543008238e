// SPDX-License-Identifier: GPL-3.0-or-later
// The Teach page, and the switch from the student's engine to the teaching engine.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { chooseFrom } from './support/commands';
import { linkTo, servers } from './support/diagram';
import { download, unzip } from './support/exports';
import { button, expect, expectAccessible, phone, reducedMotion, test } from './support/fixtures';
import { courses, lessonsOf } from './support/lessons';
import { choose, write } from './support/own_files';
import { advance, answer, writePack } from './support/pack';
import { lockstep, player } from './support/programs';
import { roleLinks } from './support/roles';
import { recordLargeRun } from './support/saved_run';
import { serve } from './support/server';
import { Student } from './support/student';

const TEACHING = '**/assets/teaching-*';
const filter = (page: Page) => page.getByRole('searchbox');
const teachLink = (page: Page) => page.getByRole('link', { name: 'Teach', exact: true });
const position = (page: Page) => page.locator('.position');
const exportDialog = (page: Page) => page.getByRole('dialog', { name: /^Export/ });

async function openRunFile(page: Page, file: string) {
    await page.goto('#/sandbox');
    const chooser = page.waitForEvent('filechooser');
    await button(page, 'Open a run…').click();
    await (await chooser).setFiles(file);
    await expect(position(page)).toBeVisible();
}

async function exportedProgress(page: Page) {
    await button(page, 'Menu').click();
    const download = page.waitForEvent('download');
    await button(page, 'Export progress').click();
    await page.keyboard.press('Escape');
    return readFileSync(await (await download).path(), 'utf8');
}

test.use(reducedMotion);

test('the Teach page lists every lecture, lesson and poll, and filters them', async ({ page }) => {
    const roles = await roleLinks(page);
    await page.goto('#/');
    await teachLink(page).click();
    await expect(filter(page)).toBeVisible();
    const listed = await page
        .locator('.materials a')
        .evaluateAll((all) => all.map((link) => link.getAttribute('href')));
    const expected = [
        'raft/lecture',
        ...courses.flatMap(lessonsOf),
        ...roles.map((link) => link.replace(/.*#\//, '')),
    ];
    expect(listed).toEqual(expect.arrayContaining(expected.map((id) => `#/present/${id}`)));
    await expectAccessible(page);

    await filter(page).fill('<b>zebra');
    await expect(page.getByRole('search')).toContainText('No results for “<b>zebra”.');
    await filter(page).fill('ELECTION raft');
    await expect(page.locator('a[href="#/present/ring/lecture"]')).toHaveCount(0);
    await page.locator('a[href="#/present/raft/election"]').click();
    await expect(filter(page)).toHaveCount(0);
    await page.goBack();
    await expect(filter(page)).toHaveValue('ELECTION raft');
    await button(page, /^Download /)
        .first()
        .click();
    await expect(exportDialog(page)).toBeVisible();
});

test('a course page leads to its own material', async ({ page }) => {
    await page.goto('#/course/raft');
    await teachLink(page).click();
    await expect(page.locator('.materials')).toHaveCount(1);
    await expect(page.locator('a[href="#/present/raft/election"]')).toBeVisible();
    await page.setViewportSize(phone.viewport);
    await expectAccessible(page);
});

test('the single file lists a published course first, and has only one engine', async ({
    page,
}) => {
    const file = test.info().outputPath('course.html');
    lockstep('publish', writePack(), '-o', file);
    expect(readFileSync(file, 'utf8').includes('id="assets/engine-')).toBe(false);
    await page.goto(`${pathToFileURL(file).href}#/teach`);
    await expect(page.locator('.materials')).toHaveCount(courses.length + 1);
    await expect(page.locator('.materials h2').first()).toHaveText('CS 451');
    await expect(page.getByText('Ready to use offline')).toBeVisible();
});

test('the switch keeps a lesson’s screen, and progress that cannot be stored', async ({ page }) => {
    await page.addInitScript(() =>
        Object.defineProperty(window, 'localStorage', {
            get() {
                throw new DOMException('Blocked', 'SecurityError');
            },
        }),
    );
    await page.goto('#/lesson/raft/election');
    await new Student(page, 'mouse').finishLesson(() => Promise.resolve());
    await page.goto('#/lesson/raft/election?page=2');
    const text = await page.locator('.reading').innerText();
    const progress = await exportedProgress(page);
    await button(page, 'Menu').click();
    await button(page, 'Export slides…').click();
    await expect(exportDialog(page)).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.locator('.reading')).toHaveText(text, { useInnerText: true });
    expect(await exportedProgress(page)).toBe(progress);
});

test('a run file survives the switch, and is presented although no link can hold it', async ({
    page,
}) => {
    await openRunFile(page, recordLargeRun());
    await button(page, 'Back').click();
    const step = await position(page).innerText();
    await page.goto('#/teach');
    await expect(filter(page)).toBeVisible();
    await page.goBack();
    await expect(page).toHaveTitle(/^random\.lockstep/);
    await expect(position(page)).toHaveText(step);

    await button(page, 'Present').click();
    await expect(page).toHaveURL(/#\/present\/run\/~/);
    await page.reload();
    await expect(page.locator('[data-i="server/n0"]').first()).toBeVisible();
    const otherTab = await page.context().newPage();
    await otherTab.goto(page.url());
    await expect(otherTab.getByRole('alert')).toContainText('too large for a link');
});

test('the switch keeps the undo history, and each export shows the current run', async ({
    page,
}) => {
    await page.goto(linkTo('topic raft\nservers 3\nstep 7\n'));
    await page.getByRole('tab', { name: 'All settings' }).click();
    await button(page, 'More servers').click();
    await expect(servers(page)).toHaveCount(4);
    await chooseFrom(page, 'Export', /^Save as image/);
    await expect(page.locator('.export-preview')).toContainText('S4');
    await page.keyboard.press('Escape');
    await button(page, 'Undo').click();
    await expect(servers(page)).toHaveCount(3);
    await expect(position(page)).toContainText('Step 7 ');
    await chooseFrom(page, 'Export', /^Save as image/);
    await expect(page.locator('.export-preview')).not.toContainText('S4');
});

test('the switch keeps a practice round and a half-typed answer', async ({ page }) => {
    const folder = test.info().outputPath('site');
    lockstep('publish', writePack(), '-o', folder);
    const site = await serve(folder);
    await page.goto(`${site.url}#/practice/cs451`);
    await answer(page, 99);
    await advance(page);
    await page.getByLabel('Your answer').fill('42');
    const text = await page.locator('.screen').innerText();
    await page.evaluate(() => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File(['Not a pack'], 'pack.zip'));
        dispatchEvent(new DragEvent('drop', { dataTransfer }));
    });
    await expect(page.getByRole('dialog')).toContainText('cannot be opened');
    await page.keyboard.press('Escape');
    await expect(page.locator('.screen')).toHaveText(text, { useInnerText: true });
    await expect(page.getByLabel('Your answer')).toHaveValue('42');
    await answer(page, 42);
    site.close();
});

test('searches still run after the switch', async ({ page }) => {
    await page.goto('#/sandbox/raft');
    await chooseFrom(page, 'Export', /^Make a figure/);
    await expect(page).toHaveURL(/#\/figure\//);
    await page.goto('#/sandbox/raft');
    await button(page, 'Break a rule').click();
    await button(page, 'Search for a violation').click();
    await expect(page.getByText(/States: /)).toBeVisible();
});

test.describe('when the download fails', () => {
    test.use({ allowedErrors: /Failed to load resource/ });

    test('the page says why, and tries again', async ({ page }) => {
        await page.goto('#/');
        await page.route(TEACHING, (route) => route.abort());
        await teachLink(page).click();
        await expect(page.getByRole('alert')).toContainText('Check your connection');
        await page.route(TEACHING, (route) => route.fulfill({ status: 404 }));
        await button(page, 'Try again').click();
        await expect(page.getByRole('alert')).toContainText('Reload the page');
        await page.route(TEACHING, async (route) => {
            await expect(page.getByRole('progressbar')).toBeVisible();
            await route.continue();
        });
        await button(page, 'Try again').click();
        await expect(filter(page)).toBeVisible();
    });

    test('the sandbox keeps its run', async ({ page }) => {
        await page.goto(linkTo('topic raft\nservers 3\nstep 7\n'));
        await button(page, 'Step').click();
        await page.route(TEACHING, (route) => route.abort());
        await chooseFrom(page, 'Export', /^Save as image/);
        await expect(page.locator('.notice')).toContainText('Check your connection');
        await page.unroute(TEACHING);
        await button(page, 'Export').press('Enter');
        await button(page, /^Save as image/).press('Enter');
        await expect(exportDialog(page)).toBeVisible();
        await page.keyboard.press('Escape');
        await expect(button(page, 'Export')).toBeFocused();
        await button(page, 'Step').click();
        await expect(position(page)).toContainText('Step 9 ');
        await expect(servers(page)).toHaveCount(3);
    });
});

test('a downloaded lecture opens with the example added, and has a handout', async ({ page }) => {
    for (const id of ['paxos', 'raft/lecture']) {
        await page.goto('#/teach');
        await button(page, 'Write a lecture…').click();
        await page.getByLabel('Start from').selectOption(id);
        const [file] = await Promise.all([
            page.waitForEvent('download'),
            button(page, 'Download').click(),
        ]);
        await page.getByText('This topic’s commands').click();
        await expect(page.getByRole('term').filter({ hasText: 'run 500 ms' })).toBeVisible();
        await expectAccessible(page);
        const text = `${readFileSync(await file.path(), 'utf8')}\n${await page.locator('pre').innerText()}`;
        await page.keyboard.press('Escape');
        await choose(page, [write(file.suggestedFilename(), text)]);
        await expect(page.locator('.own-files')).toContainText(file.suggestedFilename());
        await expect(page.locator('.file-problems')).toHaveCount(0);
    }
    for (const isHandout of [false, true]) {
        await page
            .locator('.own-files')
            .getByRole('button', { name: 'Download Introduction to Raft' })
            .click();
        if (isHandout) await page.getByLabel('Content').selectOption('Student handout');
        const file = await download(page, 'pptx');
        expect(file.endsWith('-handout.pptx')).toBe(isHandout);
        const xml = [...unzip(file).values()].join('');
        expect(xml.includes('What is a majority of five?')).toBe(true);
        for (const secret of ['S4 wins with a', 'Let students discuss'])
            expect(xml.includes(secret), secret).toBe(!isHandout);
    }
});

test('a run downloads as a lecture', async ({ page }) => {
    await page.goto(linkTo('topic raft\nservers 3\nstep 7\ncrash S2\nstep 2\n'));
    const [file] = await Promise.all([
        page.waitForEvent('download'),
        chooseFrom(page, 'Export', /^Download as a lecture/),
    ]);
    const text = readFileSync(await file.path(), 'utf8');
    expect(text).toContain('crash S2');
    const path = write(file.suggestedFilename(), text);
    lockstep('check', path);
    await page.goto('#/teach');
    await choose(page, [path]);
    await page
        .locator('.own-files')
        .getByRole('link', { name: /^Present/ })
        .click();
    await expect(page.locator('.slide-position')).toHaveText('Title slide');
    await page.keyboard.press('PageDown');
    await expect(page.locator('.slide-position')).toHaveText('1 of 4');
});

test('the single file warns that its links are local, and Teach lists saved figures', async ({
    page,
}) => {
    const url = pathToFileURL(`${player}/standalone.html`).href;
    await page.goto(`${url}#/sandbox/raft`);
    await chooseFrom(page, 'Export', /^Share/);
    await expect(page.getByRole('dialog')).toContainText('works only on this computer');
    await page.keyboard.press('Escape');
    await chooseFrom(page, 'Export', /^Make a figure/);
    await button(page, 'Export…').click();
    await button(page, 'Download').click();
    await page.goto(`${url}#/teach`);
    await expect(page.locator('.own-files')).toContainText('Your figures (1)');
});
