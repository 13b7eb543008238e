// SPDX-License-Identifier: GPL-3.0-or-later
// Buttons and shortcuts for the commands of the engine's table, which has all labels and keys.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { CommandInfo } from '../protocol';
import { useStore } from '../store';
import { IconButton, type IconName } from './icon';

export type RunCommand = (id: string) => void;

const isApple = /Mac|iPhone|iPad/.test(navigator.userAgent);

/** The table uses Qt's names. */
const keyNames: Partial<Record<string, string>> = {
    ' ': 'Space',
    Enter: 'Return',
    PageUp: 'PgUp',
    PageDown: 'PgDown',
};

export const keyLabels = ({ keys }: CommandInfo) =>
    keys.map(({ label }) => (isApple ? label.replace('Ctrl+', '⌘') : label));

function tooltipOf(command: CommandInfo): string {
    const [key] = keyLabels(command);
    return key ? `${command.label} (${key})` : command.label;
}

function chordOf({ key, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): string {
    const name = keyNames[key] ?? (key.length === 1 ? key.toUpperCase() : key.replace('Arrow', ''));
    // Depending on the keyboard, typing a symbol takes Shift, Option or AltGr (Ctrl+Alt).
    const isSymbol = /^[^A-Z\d]$/.test(name);
    if (isSymbol && altKey) return name;
    const modifiers = [
        (ctrlKey || metaKey) && 'Ctrl',
        altKey && 'Alt',
        shiftKey && !isSymbol && 'Shift',
    ];
    return [...modifiers, name].filter(Boolean).join('+');
}

/** Whether the focused control or the selected text has its own use for a key. */
function isTaken(chord: string, target: EventTarget | null): boolean {
    const isIn = (selector: string) => target instanceof Element && !!target.closest(selector);
    if (isIn('input:not([type=range], [type=checkbox], [type=radio]), textarea'))
        return !/^Ctrl\+(Shift\+)?[^ACVXYZ]$/.test(chord);
    if (chord === 'Ctrl+C') return getSelection()?.isCollapsed === false;
    if (chord.startsWith('Ctrl+')) return false;
    if (isIn('select, .enlarged')) return true;
    if (chord === 'Space') return isIn('input:not([type=range]), button, summary, [role=button]');
    if (/^(Left|Right)$/.test(chord)) return isIn('input, [role=tab]');
    return /^(Home|End|PgUp|PgDown)$/.test(chord) && isIn('input, .side-panel, .reading');
}

/** `find` returns a command's work, or nothing if this screen does not have the command. */
export function useShortcuts(find: (id: string) => (() => void) | undefined): void {
    const store = useStore();
    const latest = useRef(find);
    latest.current = find;
    useLayoutEffect(() => {
        const onKeyDown = (event: KeyboardEvent) => {
            // Typing on a cell has just opened its form.
            if (event.defaultPrevented || store.form || document.querySelector('dialog')) return;
            const chord = chordOf(event);
            const command = store.commandTable.commands.find(({ keys }) =>
                keys.some(({ id }) => id === chord),
            );
            const work = command && !isTaken(chord, event.target) && latest.current(command.id);
            if (!work) return;
            event.preventDefault();
            work();
        };
        addEventListener('keydown', onKeyDown);
        return () => {
            removeEventListener('keydown', onKeyDown);
        };
    }, [store]);
}

interface ToolProps {
    id: string;
    run: RunCommand;
    isDisabled?: boolean;
}

export function IconTool({ id, run, icon, isDisabled }: ToolProps & { icon: IconName }) {
    const command = useStore().command(id);
    return (
        <IconButton
            icon={icon}
            label={command.label}
            tooltip={tooltipOf(command)}
            isDisabled={isDisabled}
            onClick={() => {
                run(id);
            }}
        />
    );
}

interface LabeledToolProps extends ToolProps {
    kind?: string;
    /** For the second state of a toggle. */
    label?: string;
    /** Its icon. */
    children?: ComponentChildren;
}

export function Tool({ id, run, kind, label, isDisabled, children }: LabeledToolProps) {
    const command = useStore().command(id);
    return (
        <button
            type="button"
            class={kind}
            data-command={id}
            title={tooltipOf(command)}
            aria-disabled={isDisabled}
            onClick={() => {
                if (!isDisabled) run(id);
            }}
        >
            <span>{label ?? command.button}</span>
            {children}
        </button>
    );
}
