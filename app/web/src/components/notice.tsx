// SPDX-License-Identifier: GPL-3.0-or-later
// Errors and notices. Each has a row of its own, with a button to close it.
import type { VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { Notice } from '../notices';
import { useStore } from '../store';
import { IconButton } from './icon';
import { caseClass } from './letter_case';

export function NoticeRows() {
    const { notices } = useStore();
    useLayoutEffect(() => {
        for (const notice of notices.list) notices.markShown(notice);
    });
    const row = (notice: Notice) => (
        <div key={notice.id} class={`banner is-${notice.kind}`}>
            <p class={caseClass(notice.text)} role={notice.kind === 'notice' ? undefined : 'alert'}>
                {notice.text} {notice.action}
            </p>
            <IconButton
                icon="cross"
                label="Dismiss"
                onClick={() => {
                    notices.dismiss(notice);
                }}
            />
        </div>
    );
    return (
        <div class="notice">
            {notices.list.filter(({ kind }) => kind !== 'notice').map(row)}
            <div role="status">{notices.list.filter(({ kind }) => kind === 'notice').map(row)}</div>
        </div>
    );
}

interface WarningOptions {
    action?: VNode;
    /** Once the warning has been closed, the browser asks before the page closes. */
    asksBeforeLeaving?: boolean;
}

/** Warns for as long as there is a text. Once closed, it stays closed until the text changes. */
export function useWarning(text: string, { action, asksBeforeLeaving }: WarningOptions = {}): void {
    const { notices } = useStore();
    useLayoutEffect(() => {
        if (!text) return;
        const warning = notices.add(text, 'warning', action);
        const ask = (event: Event) => {
            if (asksBeforeLeaving && !notices.list.includes(warning)) event.preventDefault();
        };
        addEventListener('beforeunload', ask);
        return () => {
            removeEventListener('beforeunload', ask);
            notices.dismiss(warning);
        };
    }, [notices, text]);
}
