// SPDX-License-Identifier: GPL-3.0-or-later
// The list of skills, and the buttons that lead to a lesson, practice or an exam.
import { CommandButton } from '../components/command_button';
import type { SkillRow, StudyAction } from '../protocol';
import { links, navigate } from '../routes';

export function linkOf({ kind, course, target, setId }: StudyAction): string {
    switch (kind) {
        case 'leave':
            return links.course(course);
        case 'lesson':
            return links.lesson(target);
        case 'setUpExam':
            return links.newExam(course);
        case 'practice':
            return links.withSet(links.practice(course, target), setId);
        case 'role':
            return links.withSet(links.role(target), setId);
        case 'openExam':
        case 'finishExam':
            return links.withSet(links.exam(course), setId);
    }
}

/** A link to the current address, such as "Keep practicing", must open it again. */
function linkProps(action: StudyAction) {
    const href = linkOf(action);
    const onClick = (event: MouseEvent) => {
        if (href === location.hash && !event.ctrlKey && !event.metaKey) navigate(href);
    };
    return { href, onClick };
}

export function ActionButton({ action, kind = '' }: { action: StudyAction; kind?: string }) {
    if (!action.label) return null;
    return action.kind === 'finishExam' ? (
        <CommandButton kind={kind} command={{ call: 'finishExam' }}>
            {action.label}
        </CommandButton>
    ) : (
        <a class={`button ${kind}`} title={action.reason} {...linkProps(action)}>
            {action.label}
        </a>
    );
}

export function SkillList({ skills }: { skills: SkillRow[] }) {
    return (
        <ul class="skills plain">
            {skills.map(({ text, state, status, detail, share, action }, index) => (
                <li key={index}>
                    <a data-state={state} title={action.label} {...linkProps(action)}>
                        <span class="grow">
                            {text} <small>{detail}</small>
                        </span>
                        <span class="skill-status">
                            {status}
                            <progress value={share} aria-hidden="true" />
                        </span>
                    </a>
                </li>
            ))}
        </ul>
    );
}
