// SPDX-License-Identifier: GPL-3.0-or-later
import type { FrameLocator } from '@playwright/test';
import { expect, reducedMotion, test as base } from './support/fixtures';
import { Moodle, NAVIGATION_BAR_HEIGHT } from './support/moodle';
import { advance, answer, press, writePack } from './support/pack';
import { servePackage } from './support/platform';

const test = base.extend<{ lesson: string; moodle: Moodle }>({
    lesson: ['', { option: true }],
    moodle: async ({ page, lesson }, use) => {
        const site = await servePackage(lesson || `${writePack()}/availability.md`);
        await use(new Moodle(page, site));
        site.close();
    },
});
test.use({ ...reducedMotion, allowedErrors: /Failed to load resource/ });

const fullMarks = {
    'cmi.core.score.raw': '100',
    'cmi.core.score.min': '0',
    'cmi.core.score.max': '100',
    'cmi.core.lesson_status': 'completed',
    'cmi.core.exit': 'suspend',
};

async function finishLesson(frame: FrameLocator) {
    await answer(frame, 1);
    await advance(frame);
}

async function saveAndExit(frame: FrameLocator) {
    await press(frame, 'Save and exit');
    await expect(frame.getByRole('heading', { name: 'Your work is saved' })).toBeVisible();
}

for (const outage of ['offline', 'unavailable'] as const) {
    test(`Save and exit refuses while ${outage}, and delivers the score later`, async ({
        moodle,
    }) => {
        const frame = await moodle.launch();
        await moodle.setConnection(outage);
        await finishLesson(frame);
        await expect(frame.getByRole('alert')).toContainText('did not save');
        await press(frame, 'Save and exit');
        await expect(frame.getByText('Your latest work is not saved yet.')).toBeVisible();
        expect(moodle.stored['cmi.core.score.raw']).toBeUndefined();

        await moodle.setConnection('up');
        await saveAndExit(frame);
        await expect.poll(() => moodle.stored).toMatchObject(fullMarks);
    });
}

test('lost work is sent again without the student doing anything', async ({ moodle }) => {
    const frame = await moodle.launch();
    await moodle.setConnection('unreachable');
    await finishLesson(frame);
    await expect(frame.getByRole('alert')).toContainText('did not save');
    await moodle.setConnection('up');
    await expect(frame.getByRole('alert')).toHaveCount(0);
    await expect
        .poll(() => moodle.stored)
        .toMatchObject({
            ...fullMarks,
            'cmi.interactions.0.type': 'numeric',
            'cmi.interactions.0.student_response': '1',
            'cmi.interactions.0.result': 'correct',
        });
});

test('work from an outage is delivered at the next launch, and then forgotten', async ({
    moodle,
    page,
}) => {
    const frame = await moodle.launch({ 'cmi.core.student_id': 's1' });
    await moodle.setConnection('unreachable');
    await finishLesson(frame);
    await expect(frame.getByRole('alert')).toContainText('did not save');
    page.on('dialog', (dialog) => void dialog.accept());
    await page.goto('about:blank');
    await moodle.setConnection('up');
    expect(moodle.stored['cmi.core.score.raw']).toBeUndefined();

    await moodle.launch(moodle.stored);
    await expect.poll(() => moodle.stored).toMatchObject(fullMarks);
    await expect
        .poll(() => page.evaluate(() => Object.keys(localStorage).join()))
        .not.toContain('unsent');
});

test('an unnoticed loss is repaired on exit, and its placeholders lose nothing', async ({
    moodle,
}) => {
    const frame = await moodle.launch();
    await moodle.setConnection('losing commits');
    await finishLesson(frame);
    await expect.poll(() => moodle.lostCommits).toBeGreaterThan(0);
    await moodle.setConnection('up');
    await saveAndExit(frame);
    await expect.poll(() => moodle.stored).toMatchObject(fullMarks);

    // This is what remains if the connection fails between the two commits of a resend.
    const interrupted = moodle.history.find((stored) => 'cmi.core.score.raw' in stored);
    expect(interrupted?.['cmi.core.score.raw']).toBe('99.999');
    await moodle.launch(interrupted);
    await expect.poll(() => moodle.stored).toMatchObject(fullMarks);
});

test('a student who is signed out is told so', async ({ moodle }) => {
    const frame = await moodle.launch();
    await moodle.setConnection('signed out');
    await finishLesson(frame);
    await press(frame, 'Save and exit');
    await expect(frame.getByText('Your latest work is not saved yet.')).toBeVisible();
    await expect(frame.getByRole('alert')).toContainText('signed out');
});

test.describe('in the default frame on a laptop', () => {
    test.use({ lesson: 'raft/election', viewport: { width: 1366, height: 650 } });
    test('the question, its buttons and the diagram are all on screen', async ({ moodle }) => {
        const frame = await moodle.launch();
        await expect(frame.locator('.lesson')).toBeVisible();
        // A real click would scroll the button into view by itself.
        while ((await frame.locator('form.task').count()) === 0)
            await frame.locator('.lesson-footer .primary').dispatchEvent('click');
        for (const part of ['form.task', '.lesson-footer .primary', '.canvas'])
            await expect(frame.locator(part)).toBeInViewport({ ratio: 0.99 });
        const header = await frame.locator('header').boundingBox();
        expect(header?.y).toBeGreaterThanOrEqual(NAVIGATION_BAR_HEIGHT);
    });
});
