// SPDX-License-Identifier: GPL-3.0-or-later
import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { Command } from '../protocol';
import { useStore } from '../store';
import { IconButton } from './icon';

interface CommandButtonProps {
    command: Command;
    kind?: string;
    children: ComponentChildren;
}

export function CommandButton({ command, kind, children }: CommandButtonProps) {
    const { send } = useStore();
    return (
        <button
            type="button"
            class={kind}
            onClick={() => {
                send(command);
            }}
        >
            {children}
        </button>
    );
}

/** Undo or Redo, as a button and as its usual shortcut. */
export function HistoryButton({ call, isEnabled }: { call: 'undo' | 'redo'; isEnabled: boolean }) {
    const { send } = useStore();
    useLayoutEffect(() => {
        if (!isEnabled) return;
        const onKeyDown = (event: KeyboardEvent) => {
            const key = event.key.toLowerCase();
            if (!(event.ctrlKey || event.metaKey) || (key !== 'z' && key !== 'y')) return;
            const meaning = key === 'y' || event.shiftKey ? 'redo' : 'undo';
            const isTaken =
                event.target instanceof Element &&
                event.target.closest('input:not([type]), dialog');
            if (meaning !== call || isTaken) return;
            event.preventDefault();
            send({ call });
        };
        addEventListener('keydown', onKeyDown);
        return () => {
            removeEventListener('keydown', onKeyDown);
        };
    }, [send, call, isEnabled]);
    return (
        <IconButton
            icon={call}
            label={call === 'undo' ? 'Undo' : 'Redo'}
            isDisabled={!isEnabled}
            onClick={() => {
                send({ call });
            }}
        />
    );
}
