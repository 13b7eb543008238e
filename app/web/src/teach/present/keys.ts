// SPDX-License-Identifier: GPL-3.0-or-later
// Names each key press for the engine, which has the table of commands.
import { useLayoutEffect } from 'preact/hooks';
import { useStore } from '../../store';
import type { Show } from './protocol';

const keyNames: Partial<Record<string, string>> = {
    PageDown: 'PgDown',
    PageUp: 'PgUp',
    Escape: 'Esc',
    Enter: 'Return',
    ' ': 'Space',
};

function nameOf({ key, ctrlKey, metaKey, shiftKey }: KeyboardEvent): string {
    const name = keyNames[key] ?? (key.length === 1 ? key.toUpperCase() : key.replace('Arrow', ''));
    const hasControl = ctrlKey || metaKey;
    // Shift is part of typing a character such as "?".
    const hasShift = shiftKey && (name.length > 1 || /[A-Z]/.test(name));
    return (hasControl ? 'Ctrl+' : '') + (hasShift ? 'Shift+' : '') + name;
}

/** Whether the focused control needs this key. A clicker works wherever the focus is. */
function belongsToControl(
    { key, target, ctrlKey, metaKey }: KeyboardEvent,
    isSetUp: boolean,
): boolean {
    if (['PageDown', 'PageUp', 'F5'].includes(key)) return false;
    const isIn = (selector: string) => target instanceof Element && !!target.closest(selector);
    if (document.querySelector('dialog')) return true;
    if ((ctrlKey || metaKey) && key === 'c' && getSelection()?.toString()) return true;
    if (isIn('.votes input')) return /^(\d|Enter|Backspace|Delete)$/.test(key);
    if (isIn('input, select')) return key !== 'Escape';
    if (isIn('[role=tab]') && key.startsWith('Arrow')) return true;
    if (isSetUp && isIn('.canvas') && key.length === 1) return true;
    if (isIn('[aria-activedescendant]')) return /^(Enter|Escape|ArrowUp|ArrowDown)$/.test(key);
    return isIn('button, a, summary, [role=button]') && (key === ' ' || key === 'Enter');
}

export type Run = (id: string, digit?: number) => void;

export function useKeys({ view, act }: Show, run: Run): void {
    const store = useStore();
    useLayoutEffect(() => {
        const takeInput = () => {
            act({ kind: 'takeInput' });
        };
        const endSpotlight = () => {
            act({ kind: 'endSpotlight' });
        };
        const onKeyDown = (event: KeyboardEvent) => {
            takeInput();
            const isSetUp = view.sandbox?.setUp !== undefined;
            // In the list of slides, a digit starts a slide number, even on a poll.
            const startsNumber =
                /^\d$/.test(event.key) && !!document.querySelector('dialog .slide-list');
            if (startsNumber) act({ kind: 'command', id: 'slides' });
            const endsNumber =
                view.prompt !== '' &&
                ['Enter', 'Escape'].includes(event.key) &&
                !document.querySelector('dialog, input:focus');
            if (event.altKey || (!startsNumber && !endsNumber && belongsToControl(event, isSetUp)))
                return;
            const find = (key: string) => store.query('presentationKey', { key, mode: view.mode });
            const name = nameOf(event);
            const command = find(name) ?? find(name.replace(/^Shift\+(?=.$)/, ''));
            if (!command || (isSetUp && !command.worksInSetUp)) return;
            event.preventDefault();
            // Escape also ends a drag.
            if (event.key !== 'Escape') event.stopPropagation();
            if (command.repeats || !event.repeat) run(command.id, command.digit);
        };
        // A clicked button must not keep the focus, or the clicker's Space would press it again.
        const onMouseDown = (event: MouseEvent) => {
            const { target } = event;
            if (!(target instanceof Element) || !target.closest('button:not(dialog *)')) return;
            event.preventDefault();
            if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
        };
        const listeners = new AbortController();
        const options = { signal: listeners.signal, capture: true };
        addEventListener('keydown', onKeyDown, options);
        addEventListener('pointerdown', takeInput, options);
        addEventListener('mousedown', onMouseDown, options);
        addEventListener('keyup', endSpotlight, options);
        addEventListener('blur', endSpotlight, options);
        return () => {
            listeners.abort();
        };
    });
}
