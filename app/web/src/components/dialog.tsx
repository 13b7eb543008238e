// SPDX-License-Identifier: GPL-3.0-or-later
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useOverlay } from '../history';
import { IconButton } from './icon';
import { caseClass } from './letter_case';
import { useUniqueId } from './unique_id';

// A popup opens where the user last clicked, or else at the focused control.
let lastClick: { x: number; y: number } | null = null;
addEventListener(
    'pointerdown',
    (event) => (lastClick = { x: event.clientX, y: event.clientY }),
    true,
);
addEventListener('keydown', () => (lastClick = null), true);

function placeNear(dialog: HTMLElement, opener: Element | null, anchor?: DOMRect, covers = false) {
    const margin = 12;
    const control = opener?.getBoundingClientRect();
    // A popup stays clear of its item, unless the item is as large as a link or a whole panel.
    const beside =
        anchor && (anchor.width < dialog.offsetWidth || !lastClick)
            ? {
                  x:
                      anchor.right + dialog.offsetWidth + 2 * margin < innerWidth
                          ? anchor.right
                          : anchor.left - dialog.offsetWidth - 2 * margin,
                  y: anchor.top - margin,
              }
            : null;
    // A header's menu hangs below its button, and scrolls rather than covering it.
    const below =
        !anchor && control && opener?.closest('.sandbox-bar')
            ? { x: control.left - margin, y: control.bottom - margin / 2 }
            : null;
    const row = anchor
        ? null
        : opener?.closest('.stage-row, .inspect-bar')?.getBoundingClientRect();
    // So does a menu above its row, unless the row is beside the diagram or scrolled far up.
    if (row && row.top > innerHeight / 2)
        dialog.style.setProperty('--bottom', `${innerHeight - row.top + margin / 2}px`);
    const above =
        row && control
            ? { x: control.left - margin, y: row.top - dialog.offsetHeight - 1.5 * margin }
            : null;
    const over = covers && anchor ? { x: anchor.left - 2 * margin, y: anchor.top - margin } : null;
    const { x, y } = over ??
        beside ??
        below ??
        above ??
        lastClick ?? { x: control?.left ?? 0, y: control?.bottom ?? 0 };
    const fit = (wanted: number, room: number) =>
        `${Math.max(margin, Math.min(wanted + margin, room - margin))}px`;
    dialog.style.setProperty('--x', fit(x, innerWidth - dialog.offsetWidth));
    dialog.style.setProperty('--y', fit(y, innerHeight - (below ? 0 : dialog.offsetHeight)));
}

function moveInMenu(event: KeyboardEvent) {
    const move = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (move === 0 || !(event.currentTarget instanceof Element)) return;
    const entries = [...event.currentTarget.querySelectorAll<HTMLElement>('.entry:not(:disabled)')];
    const at = entries.findIndex((entry) => entry === event.target);
    if (at < 0) return;
    event.preventDefault();
    entries.at((at + move) % entries.length)?.focus();
}

interface DialogProps {
    title: string;
    onClose: () => void;
    /** A popup opens beside the pointer. On a phone, every dialog is a sheet at the bottom. */
    isPopup?: boolean;
    isNarrow?: boolean;
    /** There is nothing behind it, so the browser's Back button leaves the page. */
    isWholePage?: boolean | undefined;
    kind?: string;
    /** Returns from a submenu. */
    onBack?: () => void;
    /** The item that a popup belongs to. */
    anchor?: DOMRect | undefined;
    coversAnchor?: boolean;
    /** Returns true if it has handled a press that would otherwise close the dialog. */
    takesPressOutside?: (event: MouseEvent) => boolean;
    children: ComponentChildren;
}

export function Dialog({
    title,
    onClose,
    isPopup = false,
    isNarrow = false,
    isWholePage = false,
    kind = '',
    onBack,
    anchor,
    coversAnchor,
    takesPressOutside,
    children,
}: DialogProps) {
    const ref = useRef<HTMLDialogElement>(null);
    const titleId = useUniqueId();
    useOverlay(onClose, !isWholePage);
    useLayoutEffect(() => {
        const dialog = ref.current;
        if (!dialog) return;
        const opener = document.activeElement;
        dialog.showModal();
        if (isPopup) placeNear(dialog, opener, anchor, coversAnchor);
        dialog
            .querySelector<HTMLElement>(':scope > .dialog-body :is(input, select, button):enabled')
            ?.focus();
        return () => {
            dialog.close();
        };
    }, [isPopup]);
    return (
        <dialog
            ref={ref}
            class={`${isPopup ? 'popup' : isNarrow ? 'narrow' : ''} ${kind}`}
            aria-labelledby={titleId}
            onCancel={onClose}
            onKeyDown={(event) => {
                if (event.key === 'ArrowLeft') onBack?.();
                moveInMenu(event);
            }}
            onMouseDown={(event) => {
                if (event.target !== ref.current) return;
                if (takesPressOutside?.(event)) event.preventDefault();
                else onClose();
            }}
        >
            <div class="dialog-head">
                {onBack && <IconButton icon="back" label="Back" onClick={onBack} />}
                <h2 id={titleId}>{title}</h2>
                <IconButton icon="cross" label="Close" onClick={onClose} />
            </div>
            <div class="dialog-body">{children}</div>
        </dialog>
    );
}

interface MenuEntryProps {
    label: string;
    detail?: string;
    isDisabled?: boolean;
    onClick: () => void;
}

export function MenuEntry({ label, detail, isDisabled, onClick }: MenuEntryProps) {
    return (
        <button type="button" class="entry" disabled={isDisabled} onClick={onClick}>
            {label}
            {detail && <small class={caseClass(detail)}>{detail}</small>}
        </button>
    );
}
