// SPDX-License-Identifier: GPL-3.0-or-later
// Makes room on an upright phone for a question or goal and its controls (styles/task_fit.css).
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Page } from '../protocol';
import { uprightPhone } from '../store';

const MARGIN = 6;
const MORE_BELOW_HEIGHT = 28;

// The diagram's smallest text is 11 px at a height of 330 px, and 8 px at 240 px.
const minDiagramHeight = () => Math.min(Math.max(240, innerHeight / 3), innerHeight * 0.4);

function resetFit(lesson: HTMLElement) {
    lesson.removeAttribute('data-tight');
    lesson.removeAttribute('data-full');
    lesson.style.removeProperty('--task-height');
}

/** Shrinks the diagram and scrolls to the task. Returns true if that hides the text above it. */
function fitTask(lesson: HTMLElement): boolean {
    resetFit(lesson);
    const pane = lesson.querySelector('.reading');
    const task = lesson.querySelector('.task');
    const controls = lesson.querySelector('.task-controls');
    if (!uprightPhone.matches || !pane || !task || !controls) return false;
    const text = pane.querySelector(':scope > .prose:not(:empty)');
    const heightOf = (selector: string) =>
        lesson.querySelector<HTMLElement>(selector)?.offsetHeight ?? 0;
    const topOf = (part: Element) =>
        part.getBoundingClientRect().top - pane.getBoundingClientRect().top + pane.scrollTop;
    const endOf = (part: Element) => topOf(part) + part.clientHeight + MARGIN;
    const shown = () => lesson.clientHeight - heightOf('.stage') - heightOf('.lesson-footer');
    const room = () => shown() + Math.max(0, heightOf('.viewport') - minDiagramHeight());
    const last = task.querySelector('.condition:last-child, .links:not(:empty)') ?? controls;
    const status = task.querySelector('[data-goal-status]') ?? controls;
    // Either the rest of the task or "More below" follows the part.
    const neededEnd = (part: Element) => Math.min(endOf(last), endOf(part) + MORE_BELOW_HEIGHT);
    const fitsFrom = (part: Element) => neededEnd(status) - topOf(part) + MARGIN <= room();

    if (endOf(last) > room()) lesson.setAttribute('data-tight', '');
    const hidesText = text !== null && !fitsFrom(text);
    const first = hidesText ? task : (text ?? task);
    const start = endOf(last) <= room() ? 0 : topOf(first) - MARGIN;
    lesson.toggleAttribute('data-full', neededEnd(controls) - start > room());
    lesson.style.setProperty('--task-height', `${Math.min(endOf(last) - start, room())}px`);
    pane.scrollTop = start;
    return hidesText;
}

/**
 * If the text and the task do not fit together, the text comes first by itself. It then stays above
 * the task, where the student can scroll back to it.
 */
export function useTaskFit(page: Page) {
    const ref = useRef<HTMLElement>(null);
    const [lead, setLead] = useState({ visit: -1, isRead: false });
    const { visit, question, goal, hasLeft, setUp } = page;
    const hasTask = !hasLeft && !setUp && (goal ?? question) !== undefined;
    const showsOnlyText = hasTask && lead.visit === visit && !lead.isRead;
    useLayoutEffect(() => {
        const lesson = ref.current;
        if (!lesson || !hasTask || showsOnlyText) return;
        let isTouched = false;
        const fit = () => {
            if (isTouched || lesson.querySelector('.task-controls:disabled')) return;
            if (fitTask(lesson) && lead.visit !== visit) setLead({ visit, isRead: false });
        };
        fit();
        // The panel buttons come with the first picture. Nothing moves once the student has begun.
        const observer = new MutationObserver(() => {
            observer.disconnect();
            fit();
        });
        const diagram = lesson.querySelector('.diagram');
        if (diagram) observer.observe(diagram, { childList: true });
        const done = new AbortController();
        const options = { signal: done.signal };
        document.fonts.addEventListener('loadingdone', fit, options);
        uprightPhone.addEventListener('change', () => fitTask(lesson), options);
        for (const type of ['pointerdown', 'keydown'])
            lesson.addEventListener(type, () => (isTouched = true), options);
        return () => {
            done.abort();
            observer.disconnect();
            resetFit(lesson);
        };
    }, [visit, hasTask, showsOnlyText]);
    useLayoutEffect(() => {
        if (showsOnlyText) ref.current?.querySelector('.reading')?.scrollTo(0, 0);
    }, [showsOnlyText]);
    const showTask = () => {
        setLead({ visit, isRead: true });
    };
    return { ref, showsOnlyText, showTask };
}

/** The page as it is shown before its task. */
export function withoutTask(page: Page): Page {
    const text = { ...page, primary: 'Continue', isPrimaryEnabled: true, secondary: '' };
    delete text.question;
    delete text.goal;
    return { ...text, canSkip: false, canSetUp: false };
}
