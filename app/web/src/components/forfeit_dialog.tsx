// SPDX-License-Identifier: GPL-3.0-or-later
import type { Question } from '../protocol';
import { Dialog } from './dialog';

export type Forfeit = NonNullable<Question['forfeit']>;

interface ForfeitDialogProps {
    warning: Forfeit;
    isWholePage?: boolean;
    onConfirm: () => void;
    onCancel: () => void;
}

/** Asks before showing answers that can still earn points. */
export function ForfeitDialog({ warning, isWholePage, onConfirm, onCancel }: ForfeitDialogProps) {
    return (
        <Dialog title={warning.question} isNarrow isWholePage={isWholePage} onClose={onCancel}>
            <div class="stack">
                <p class="lines">{warning.details}</p>
                <div class="row">
                    <button type="button" class="primary" onClick={onCancel}>
                        Cancel
                    </button>
                    <button type="button" onClick={onConfirm}>
                        {warning.confirmLabel}
                    </button>
                </div>
            </div>
        </Dialog>
    );
}
