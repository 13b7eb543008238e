// SPDX-License-Identifier: GPL-3.0-or-later
// Saved exams and practice sets, each with the link that opens it.
import type { ComponentChildren } from 'preact';
import type { SetRow } from '../protocol';
import { ActionButton } from './skills';

interface SetCardProps {
    row: SetRow;
    isPrimary?: boolean;
    /** More buttons. */
    children?: ComponentChildren;
}

export function SetCard({ row, isPrimary = false, children }: SetCardProps) {
    return (
        <div class="set-card" role="group" aria-label={row.title}>
            <div class="grow">
                <strong>{row.title}</strong>
                <p class="muted small">{row.detail}</p>
            </div>
            <div class="row">
                <ActionButton action={row.open} kind={isPrimary ? 'primary' : ''} />
                {children}
            </div>
        </div>
    );
}

export function SetCards({ rows }: { rows: SetRow[] }) {
    if (rows.length === 0) return null;
    return (
        <div class="stack tight">
            {rows.map((row) => (
                <SetCard key={row.open.setId} row={row} />
            ))}
        </div>
    );
}
