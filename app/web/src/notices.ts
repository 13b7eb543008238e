// SPDX-License-Identifier: GPL-3.0-or-later
// The messages for the user. One counts as seen once it is on the page and the user has pressed a
// key or a button since. Until then, no other message replaces it.
import type { VNode } from 'preact';

const READING_MS = 7000;
const READING_MS_PER_CHARACTER = 30;
// A link that leads straight to another one must not take a message away.
const GLANCE_MS = 1000;

export interface Notice {
    readonly id: number;
    readonly text: string;
    /** A notice times out, an error ends with its page, and a warning with its cause. */
    readonly kind: 'notice' | 'error' | 'warning';
    readonly action: VNode | undefined;
    shownAt?: number;
    isSeen?: boolean;
}

export class Notices {
    list: Notice[] = [];
    private count = 0;
    private hasInput = false;

    constructor(private readonly onChange: () => void) {
        const noteInput = () => {
            this.hasInput = true;
            for (const notice of this.list) notice.isSeen = notice.shownAt !== undefined;
        };
        for (const type of ['pointerdown', 'keydown', 'drop'])
            addEventListener(type, noteInput, true);
    }

    /** Leaves out warnings, which are not replies to anything. */
    get latest(): Notice | null {
        return this.list.filter(({ kind }) => kind !== 'warning').at(-1) ?? null;
    }

    add(text: string, kind: Notice['kind'], action?: VNode): Notice {
        const isReplaced = (old: Notice) =>
            old.kind !== 'warning' &&
            (old.text === text || (old.isSeen === true && [kind, 'notice'].includes(old.kind)));
        const notice = { id: ++this.count, text, kind, action };
        this.list = [...this.list.filter((old) => !isReplaced(old)), notice];
        this.onChange();
        return notice;
    }

    remove(isGone: (notice: Notice) => boolean): void {
        if (!this.list.some(isGone)) return;
        this.list = this.list.filter((notice) => !isGone(notice));
        this.onChange();
    }

    dismiss(notice: Notice): void {
        this.remove((other) => other === notice);
    }

    leavePage(): void {
        this.remove(
            ({ kind, isSeen = false, shownAt = Infinity }) =>
                kind !== 'warning' && (isSeen || performance.now() - shownAt > GLANCE_MS),
        );
    }

    markShown(notice: Notice): void {
        if (notice.shownAt !== undefined) return;
        notice.shownAt = performance.now();
        if (notice.kind === 'notice') this.expireLater(notice);
    }

    // It waits for a user who has not looked yet, and moves nothing during a click or a drag.
    private expireLater(notice: Notice) {
        setTimeout(
            () => {
                if (!this.list.includes(notice)) return;
                const isBusy = document.querySelector('.notice:hover, .app :active') !== null;
                if (this.hasInput && !isBusy) this.dismiss(notice);
                else this.expireLater(notice);
            },
            READING_MS + READING_MS_PER_CHARACTER * notice.text.length,
        );
    }
}
