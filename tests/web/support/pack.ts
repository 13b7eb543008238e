// SPDX-License-Identifier: GPL-3.0-or-later
// A small course pack, and the steps that a student takes in it.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { FrameLocator, Page } from '@playwright/test';
import { expect, test } from './fixtures';

/** The page, or the frame in which a learning platform shows it. */
export type Screen = Page | FrameLocator;

const fence = (kind: string, ...lines: string[]) => ['```' + kind, ...lines, '```\n'].join('\n');
const cluster = fence('lockstep', 'topic raft', 'servers 3');

const files = {
    'week 1/quorums.md': `---
title: Quorum arithmetic
topic: raft
---

## Majorities

${cluster}
Read [the Raft paper](https://raft.github.io/raft.pdf) about the [gavel](term:gavel).

${fence('ask', 'kind: one', 'text: How many votes elect a leader?', 'choices:', '  - text: Two', '    right: yes', '    feedback: Two of three are a majority.', '  - text: Three', '    feedback: A majority is enough.')}
## Crashes

${cluster}
${fence('goal', 'text: Crash a server.', 'conditions:', '  - text: A server is down', '    when: count(S*.role = down) >= 1', 'hints:', '  - Any server will do.', 'solution: crash S1')}`,
    'availability.md': `---
title: Staying available
topic: raft
---

## Spare servers

${cluster}
${fence('ask', 'kind: number', 'text: How many servers can crash?', 'answer: 1', 'otherwise: Two must stay up.', 'explain: Two of three are a majority.')}`,
    'glossary.md': '## gavel\n\nOur word for a vote.\n',
    'practice.md': `## Majority size

${fence('vary', 'id: majority', 'lesson: week-1-quorums', 'parameters:', '  n: 3..9', 'derived:', '  majority: floor(n / 2) + 1')}
${fence('lockstep', 'topic raft', 'servers ${n}')}
${fence('ask', 'kind: number', 'text: How many of ${n} servers are a majority?', 'answer: ${majority}', 'otherwise: A majority is more than half.', 'explain: More than half of ${n} is ${majority}.')}`,
};

/** Its own lessons are worth three points. Returns the folder. */
export function writePack(...builtInLessons: string[]): string {
    const folder = test.info().outputPath('pack');
    const lessons = ['week 1/quorums.md', ...builtInLessons, 'availability.md'];
    const course = `---
id: cs451
title: "CS 451: replication & <consensus>"
lessons:
${lessons.map((lesson) => `  - ${lesson}`).join('\n')}
---
`;
    for (const [name, text] of Object.entries({ ...files, 'course.md': course })) {
        mkdirSync(dirname(join(folder, name)), { recursive: true });
        writeFileSync(join(folder, name), text);
    }
    return folder;
}

export async function press(screen: Screen, ...names: (string | RegExp)[]): Promise<void> {
    for (const name of names) await screen.getByRole('button', { name, exact: true }).click();
}

/** Selects a choice, or types a number. */
export async function answer(screen: Screen, given: string | number): Promise<void> {
    if (typeof given === 'number') await screen.getByLabel('Your answer').fill(String(given));
    else await screen.getByRole('radio', { name: given }).check();
    await press(screen, 'Check answer');
    await expect(screen.getByLabel('Feedback')).toBeVisible();
}

export async function advance(screen: Screen): Promise<void> {
    await screen.locator('.lesson-footer .primary').click();
}

export async function reachGoal(screen: Screen): Promise<void> {
    await screen
        .getByLabel('Goal')
        .getByRole('button', { name: /^Crash/ })
        .click();
    await screen.getByRole('dialog').getByRole('button', { name: /S2/ }).click();
    await expect(screen.getByRole('img', { name: 'Met', exact: true })).toBeVisible();
}
