// SPDX-License-Identifier: GPL-3.0-or-later
// A task and a way to answer it need no scrolling. LOCKSTEP_LONG=1 checks the five main courses.
import type { Page } from '@playwright/test';
import { diagram, pointOf, server } from './support/diagram';
import { button, expect, phone, reducedMotion, test } from './support/fixtures';
import { lessonsOf, mainCourses } from './support/lessons';
import { fixSeed } from './support/roles';
import { Student } from './support/student';

const isLong = Boolean(process.env.LOCKSTEP_LONG);
const courses = isLong ? mainCourses : ['balance'];

/** Runs in the page. Returns false at the end of the lesson or exam. */
async function goToNextTask(leavesTask: boolean) {
    const find = (selector: string) => document.querySelector<HTMLElement>(selector);
    const buttons = [...document.querySelectorAll('button')];
    if (leavesTask) buttons.find(({ innerText }) => /^Skip$|show me$/.test(innerText))?.click();
    for (;;) {
        for (let frame = 0; frame < 2; ++frame) await new Promise(requestAnimationFrame);
        await document.fonts.ready;
        if (!find('.lesson')) return false;
        if (find('.task-controls:not(:disabled)') && !find('[data-watching]')) return true;
        find('.lesson-footer .primary')?.click();
    }
}

/** Runs in the page. Only a node's later decisions may be below the fold. */
function measureTask() {
    const all = (selector: string) => [...document.querySelectorAll(selector)];
    const pane = all('.reading')[0]?.getBoundingClientRect() ?? new DOMRect();
    const isHidden = (part: Element) => {
        const { top, bottom } = part.getBoundingClientRect();
        return top < pane.top - 1 || bottom > pane.bottom + 1;
    };
    const parts = [
        ...all('.task > .prose, .task input.large'),
        ...all('.task-controls > .choice'),
        ...all('.decision').slice(0, 1),
        ...all('.task-controls :is(button, .setting-head)'),
    ];
    return {
        hidden: parts.filter(isHidden).map((part) => part.textContent),
        diagramHeight: all('.viewport')[0]?.clientHeight ?? Infinity,
    };
}

async function expectTasksToFit(page: Page) {
    await expect(page.locator('.lesson')).toBeVisible();
    let count = 0;
    for (; await page.evaluate(goToNextTask, count > 0); ++count) {
        const { hidden, diagramHeight } = await page.evaluate(measureTask);
        expect.soft(hidden, page.url()).toEqual([]);
        expect.soft(diagramHeight, page.url()).toBeGreaterThanOrEqual(239);
    }
    expect(count).toBeGreaterThan(0);
}

for (const viewport of [phone.viewport, { width: 360, height: 640 }]) {
    test.describe(`at ${viewport.width}x${viewport.height}`, () => {
        test.use({ ...phone, ...reducedMotion, viewport });
        for (const course of courses) {
            test(`the tasks of ${course} fit`, async ({ page }) => {
                await fixSeed(page);
                for (const id of isLong ? lessonsOf(course) : ['balance/round-robin']) {
                    await page.goto(`#/lesson/${id}`);
                    await expectTasksToFit(page);
                }
                await page.goto(`#/new-exam/${course}`);
                if (isLong) await page.getByLabel('Two problems per skill').check();
                await button(page, 'Start exam').click();
                await expectTasksToFit(page);
            });
        }
    });
}

test.describe('at 390x780', () => {
    test.use({ ...phone, ...reducedMotion, viewport: { width: 390, height: 780 } });
    const whole = { ratio: 0.95 };

    async function openTask(page: Page, lesson: string) {
        await page.goto(`#/lesson/${lesson}`);
        await expect(page.locator('.lesson')).toBeVisible();
        await page.evaluate(goToNextTask, false);
    }

    test('the options of a blank leave its table uncovered', async ({ page }) => {
        await openTask(page, 'balance/weights?page=3');
        await page.evaluate(goToNextTask, true);
        await page.locator('[data-i^="blank/"]').first().tap();
        const options = await pointOf(page.locator('.in-place > .chips'), 0, 0);
        expect(options.y).toBeGreaterThan((await pointOf(diagram(page), 0, 1)).y);
    });

    test('Hint is in view, and so is the answer while its outcome plays', async ({ page }) => {
        await openTask(page, 'paxos/later-adopts');
        await expect(button(page, 'Hint')).toBeInViewport(whole);
        const answer = page.locator('label.choice').last();
        await answer.tap();
        await button(page, 'Check answer').tap();
        await expect(page.getByText('Watch the diagram.')).toBeInViewport(whole);
        await expect(answer).toBeInViewport(whole);
        await new Student(page, 'touch').continueToTask();
        await expect(page.locator('.verdict')).toBeInViewport(whole);
    });

    test('More below covers no part of a goal', async ({ page }) => {
        await openTask(page, 'raft/figure-8?page=4');
        await button(page, 'Hint').tap();
        const pane = page.locator('.reading');
        await pane.evaluate((element) => {
            element.scrollTo(0, 0);
        });
        const more = await pointOf(button(page, 'More below'), 0, 0);
        expect(more.y).toBeGreaterThanOrEqual((await pointOf(pane, 0, 1)).y - 1);
    });

    test('More below stays clear of a question and its links', async ({ page }) => {
        await page.setViewportSize({ width: 360, height: 480 });
        await openTask(page, 'raft/election?page=2');
        const more = await pointOf(button(page, 'More below'), 0, 0);
        expect(more.y).toBeGreaterThanOrEqual(
            (await pointOf(page.locator('.lesson-footer'), 0, 0)).y,
        );
    });

    test('the lessons of a course start on the first screen', async ({ page }) => {
        await page.goto('#/course/raft');
        await expect(page.getByRole('heading', { name: 'Lessons', exact: true })).toBeInViewport();
    });

    test('a jump to another page and back keeps the chosen answer', async ({ page }) => {
        await openTask(page, 'raft/election?page=2');
        await page.locator('label.choice').last().tap();
        const student = new Student(page, 'touch');
        for (const number of [5, 2]) {
            await student.activate(button(page, /go to page$/));
            await student.activate(button(page, new RegExp(`^${number}\\. `)));
            await expect(page.locator('.page-count')).toContainText(`${number} of`);
        }
        await student.continueToTask();
        await expect(page.getByRole('radio').last()).toBeChecked();
    });

    test('a tap on a node chooses it from the open list', async ({ page }) => {
        await openTask(page, 'paxos/later-adopts?page=4');
        await button(page, 'Start a higher ballot').tap();
        // An acceptor cannot start a ballot, so the list stays open.
        for (const name of ['A1', 'P1']) {
            await expect(page.getByRole('dialog')).toContainText('Choose a node');
            const { x, y } = await pointOf(server(page, name));
            await page.touchscreen.tap(x, y);
            await page.evaluate(() => new Promise(requestAnimationFrame));
        }
        await expect(page.getByRole('dialog')).toBeHidden();
        await expect(page.locator('[data-i^="packet/"]').first()).toContainText('Prepare');
    });

    test('the home page offers an exam, whose explanations open in view', async ({ page }) => {
        await fixSeed(page);
        await page.goto('#/');
        await expect(page.getByRole('link', { name: 'Practice for an exam…' })).toBeInViewport();
        await page.goto('#/new-exam/paxos');
        await button(page, 'Start exam').click();
        const student = new Student(page, 'touch');
        await student.continueToTask();
        await student.answer();
        for (const name of ['Finish or pause', 'Finish and see results'])
            await button(page, name).click();
        await page.locator('.card button').first().click();
        await student.continueToTask();
        await expect(page.locator('.verdict')).toBeInViewport(whole);
    });
});
