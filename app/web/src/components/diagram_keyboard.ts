// SPDX-License-Identifier: GPL-3.0-or-later
// Moves the keyboard's focus through the diagram's items. The engine draws the focus ring.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Item } from '../protocol';
import { useStore } from '../store';

const itemCommands: Partial<Record<string, 'clickItem' | 'itemMenu' | 'renameItem'>> = {
    Enter: 'clickItem',
    ContextMenu: 'itemMenu',
    F2: 'renameItem',
};

const CELL_KEYS = /^([\p{L}\p{N}]|Backspace|Delete)$/u;

export function useDiagramKeyboard(takesAnswers: boolean) {
    const store = useStore();
    const [focused, setFocused] = useState<(Item & { index: number }) | null>(null);
    // After Escape, Tab skips the remaining items.
    const isLeaving = useRef(false);
    // After a click on "+", typing edits the new cell.
    const pressedItem = useRef('');

    const focus = (item?: Item, index = 0) => {
        if (item ?? focused) store.query('focus', { id: item?.id ?? '' });
        setFocused(item ? { ...item, index } : null);
        return item !== undefined;
    };
    // Tab in a cell's field opens the next cell, and the focus follows it.
    const edited = store.form?.item;
    useLayoutEffect(() => {
        if (edited) pressedItem.current = edited;
        if (!focused || !edited || edited === focused.id) return;
        const items = store.query('items', {});
        const index = items.findIndex(({ id }) => id === edited);
        if (index >= 0) focus(items[index], index);
    }, [edited]);
    /** Returns false at either end, unless it wraps around. */
    const move = (by: number, wraps: boolean) => {
        const items = store.query('items', {});
        const at = items.findIndex(({ id }) => id === focused?.id);
        // If the item has disappeared, the next one has taken its place.
        const next = at >= 0 ? at + by : (focused?.index ?? 0) + Math.min(by, 0);
        const index = wraps ? (next + items.length) % items.length : next;
        return focus(items[index], index);
    };
    const onKeyDown = (event: KeyboardEvent) => {
        const { key, shiftKey } = event;
        const call = itemCommands[key === 'F10' && shiftKey ? 'ContextMenu' : key];
        if (key === 'Escape') {
            isLeaving.current = true;
            focus();
        } else if (key === 'Tab') {
            if (!isLeaving.current && move(shiftKey ? -1 : 1, false)) event.preventDefault();
        } else if (key === 'ArrowDown' || key === 'ArrowUp') {
            event.preventDefault();
            isLeaving.current = false;
            move(key === 'ArrowUp' ? -1 : 1, true);
        } else if (takesAnswers && (key === 'ArrowLeft' || key === 'ArrowRight')) {
            move(key === 'ArrowLeft' ? -1 : 1, true);
        } else if (takesAnswers && (key === ' ' || key === 'Enter')) {
            event.preventDefault();
            if (focused) store.send({ call: 'clickItem', id: focused.id });
            // The item's label says whether it is marked.
            move(0, true);
        } else if (call) {
            event.preventDefault();
            store.send(focused ? { call, id: focused.id } : { call: 'itemMenu', id: '' });
        } else if (CELL_KEYS.test(key) && !(event.ctrlKey || event.metaKey || event.altKey)) {
            // The cell's field takes the focus in time to receive this key.
            store.send({ call: 'editCell', id: focused?.id ?? pressedItem.current });
        }
    };
    const reset = () => {
        isLeaving.current = false;
        // The focus comes back to the item when its form closes.
        if (!store.form) focus();
    };
    return { focused, pressedItem, handlers: { onKeyDown, onBlur: reset, onPointerDown: reset } };
}
