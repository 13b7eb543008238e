// SPDX-License-Identifier: GPL-3.0-or-later
import type { ComponentChildren } from 'preact';
import type { Command } from '../protocol';
import { useStore } from '../store';
import { IconTool, useShortcuts } from './commands';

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
    const run = () => {
        send({ call });
    };
    useShortcuts((id) => (id === call && isEnabled ? run : undefined));
    return <IconTool id={call} icon={call} run={run} isDisabled={!isEnabled} />;
}
