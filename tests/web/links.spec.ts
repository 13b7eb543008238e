// SPDX-License-Identifier: GPL-3.0-or-later
// Links name scenarios, pages and slides by id, and a number counts the current ones.
import type { Page } from '@playwright/test';
import { chooseFrom } from './support/commands';
import { button, expect, reducedMotion, test } from './support/fixtures';
import { drop, lessonText, write } from './support/own_files';

const chooser = (page: Page) => page.getByTitle('Choose a topic or scenario');
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });
const latestRun = (page: Page) =>
    page.evaluate(() => localStorage.getItem('lockstep/latest-run/paxos'));

test.use(reducedMotion);

test('a scenario’s number becomes its id wherever the link is written', async ({ page }) => {
    await page.goto('#/embed/sandbox/paxos/4');
    await expect(page).toHaveURL(/#\/embed\/sandbox\/paxos\/a-late-proposer$/);
    await page.goto('#/sandbox/paxos/3');
    await expect(chooser(page)).toContainText('Dueling proposers');
    await expect(page).toHaveURL(/#\/sandbox\/paxos\/dueling-proposers$/);
    expect(await latestRun(page)).toContain('#/sandbox/paxos/dueling-proposers');
    await page.goto('#/sandbox/raft/first-election');
    await chooseFrom(page, 'Export', 'Share as a link…');
    await expect(page.getByLabel('Link', { exact: true })).toHaveValue(/raft\/first-election$/);
});

test('a topic resumes the scenario that 0.6.0 saved, and reports one that is gone', async ({
    page,
}) => {
    const resume = async (link: string) => {
        await page.goto('#/');
        await page.evaluate((saved) => {
            localStorage.setItem('lockstep/latest-run/paxos', saved);
        }, link);
        await page.goto('about:blank');
        await page.goto('#/sandbox/paxos?resume');
    };
    await resume('#/sandbox/paxos/3');
    await expect(chooser(page)).toContainText('A late proposer');
    await resume('#/sandbox/paxos/gone');
    await expect(page.getByText(/Could not resume.*no scenario .gone./)).toBeVisible();
});

test('pages and slides have ids in the address bar', async ({ page }) => {
    await page.goto('#/lesson/balance/slow-server?page=3');
    await expect(page).toHaveURL(/\?page=a-larger-pool$/);
    await page.reload();
    await expect(heading(page, 'A larger pool')).toBeVisible();

    await page.goto('#/present/raft/lecture?slide=2');
    await expect(page).toHaveURL(/\?slide=leader-election$/);
    await page.keyboard.press('PageDown');
    await expect(page).toHaveURL(/\?slide=leader-election\/2$/);
    await page.reload();
    await expect(page.locator('.slide-position')).toContainText('3 of');
});

test('an unknown id opens nothing else', async ({ page }) => {
    for (const [link, message] of Object.entries({
        '#/sandbox/paxos/gone': /no scenario .gone./,
        '#/lesson/raft/election?page=gone': /no page .gone./,
        '#/lesson/raft/election?page=0': /no page 0/,
        '#/present/raft/lecture?slide=lost/2': /no page .lost./,
    })) {
        await page.goto(link);
        await expect(page.getByRole('alert'), link).toHaveText(message);
    }
});

test('a teacher’s links survive an edit of the lesson', async ({ page }) => {
    const open = async (...titles: string[]) => {
        const pages = titles.map((title) => `\n## ${title}\n\nMore words.\n`).join('');
        await page.goto('#/');
        await expect(button(page, 'Menu')).toBeVisible();
        await drop(page, write('week.md', lessonText('Week', `Words.\n${pages}`)));
        await expect(page).toHaveURL(/#\/lesson\/week/);
    };
    const linkOf = async (number: number) => {
        await page.goto(`#/lesson/week?page=${number}`);
        await expect(page).not.toHaveURL(/page=\d+$/);
        return page.url();
    };
    await open('Old title {#quorum}', '選挙', '1984');
    const links = { 'New title': await linkOf(2), 選挙: await linkOf(3), '1984': await linkOf(4) };
    await open('1984', 'Inserted', '選挙', 'New title {#quorum}');
    for (const [title, link] of Object.entries(links)) {
        await page.goto(link);
        await expect(heading(page, title)).toBeVisible();
    }
});
