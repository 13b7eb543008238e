// SPDX-License-Identifier: GPL-3.0-or-later
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { ForfeitDialog } from '../../components/forfeit_dialog';
import { useStore } from '../../store';
import type { RevealingAction } from './protocol';

export { ForfeitDialog };

interface ForfeitGateProps {
    lesson: string;
    action: RevealingAction;
    onCancel: () => void;
    children: ComponentChildren;
}

/** Shows its children once the user has accepted any loss of points. */
export function ForfeitGate({ lesson, action, onCancel, children }: ForfeitGateProps) {
    const store = useStore();
    const [warning, setWarning] = useState(() => store.query('forfeitWarning', { lesson, action }));
    if (!warning) return <>{children}</>;
    return (
        <ForfeitDialog
            warning={warning}
            isWholePage={action === 'present'}
            onCancel={onCancel}
            onConfirm={() => {
                setWarning(null);
            }}
        />
    );
}
