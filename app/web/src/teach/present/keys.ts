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

export function nameOf({ key, ctrlKey, metaKey, shiftKey }: KeyboardEvent): string {
    const name = keyNames[key] ?? (key.length === 1 ? key.toUpperCase() : key.replace('Arrow', ''));
    const hasControl = ctrlKey || metaKey;
    // Shift is part of typing a character such as "?".
    const hasShift = shiftKey && (name.length > 1 || /[A-Z]/.test(name));
    return (hasControl ? 'Ctrl+' : '') + (hasShift ? 'Shift+' : '') + name;
}

// Whether the presenter has moved the focus with the keyboard since the last click or slide.
let isTabbing = false;

const isInside = (target: EventTarget | null, selector: string) =>
    target instanceof Element && !!target.closest(selector);

/** A control keeps Left and Right only while they lead somewhere in it, so it cannot trap a clicker. */
function keepsSidewaysKey({ key, target }: KeyboardEvent, isSetUp: boolean): boolean {
    if (isInside(target, 'dialog .export')) return true;
    if (isSetUp) return isInside(target, 'dialog, input, select, [aria-activedescendant]');
    if (target instanceof HTMLInputElement && target.selectionStart !== null) {
        const edge = key === 'ArrowLeft' ? 0 : target.value.length;
        const isAtEdge = target.selectionStart === edge && target.selectionEnd === edge;
        return !isAtEdge && !isInside(target, '.votes');
    }
    return isTabbing && isInside(target, '[role=tab]');
}

/** Whether the focused control needs this key. A clicker works wherever the focus is. */
function belongsToControl(event: KeyboardEvent, { mode, sandbox }: Show['view']): boolean {
    const { key, target, ctrlKey, metaKey, shiftKey } = event;
    const isSetUp = sandbox?.setUp !== undefined;
    if (['PageDown', 'PageUp', 'F5'].includes(key)) return false;
    if (['ArrowLeft', 'ArrowRight'].includes(key) && !shiftKey && !ctrlKey && !metaKey)
        return keepsSidewaysKey(event, isSetUp);
    const isIn = (selector: string) => isInside(target, selector);
    if (document.querySelector('dialog')) return true;
    if ((ctrlKey || metaKey) && key === 'c' && getSelection()?.toString()) return true;
    if (isIn('.votes input')) return /^(\d|Enter|Backspace|Delete)$/.test(key);
    if (isIn('input:not([type=checkbox], [type=radio], [type=range])')) return key !== 'Escape';
    if (isSetUp && isIn('.canvas') && key.length === 1) return true;
    if (!isTabbing && !isSetUp) return false;
    if (isIn('input, select')) return key !== 'Escape';
    if (isIn('[aria-activedescendant]'))
        return key === 'Escape' || (mode !== 'slide' && /^(Enter|ArrowUp|ArrowDown)$/.test(key));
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
            if (event.key === 'Tab') isTabbing = true;
            if (event.altKey || (!startsNumber && !endsNumber && belongsToControl(event, view)))
                return;
            const find = (key: string) => store.query('presentationKey', { key });
            const name = nameOf(event);
            const command = find(name) ?? find(name.replace(/^Shift\+(?=.$)/, ''));
            const leavesSetUp = command?.isClicker && /^(Left|Right|Pg\w+)$/.test(name);
            if (!command || (isSetUp && !command.worksInSetUp && !leavesSetUp)) return;
            if (command.isClicker) isTabbing = false;
            event.preventDefault();
            // Escape also ends a drag.
            if (event.key !== 'Escape') event.stopPropagation();
            if (command.repeats || !event.repeat) run(command.id, command.digit);
        };
        // A clicked button must not keep the focus, or the clicker's Space would press it again.
        const onMouseDown = (event: MouseEvent) => {
            isTabbing = false;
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
