// SPDX-License-Identifier: GPL-3.0-or-later
// The latest message for the user, which disappears by itself.
import { useEffect } from 'preact/hooks';
import { useStore } from '../store';
import { caseClass } from './letter_case';

const NOTICE_MS = 7000;

export function Notice() {
    const store = useStore();
    const { notice } = store;
    useEffect(() => {
        const timer =
            notice &&
            setTimeout(
                () => {
                    store.tell('');
                },
                NOTICE_MS + 30 * notice.text.length,
            );
        return () => {
            clearTimeout(timer ?? undefined);
        };
    }, [store, notice]);
    return (
        <div class="notice" role="status">
            {notice && <p class={caseClass(notice.text)}>{notice.text}</p>}
        </div>
    );
}
