// SPDX-License-Identifier: GPL-3.0-or-later
// A popup menu. A submenu takes the place of its parent, which also suits a phone.
import { Fragment } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Dialog } from './dialog';
import { Icon } from './icon';
import { caseClass } from './letter_case';

export interface Entry {
    label: string;
    detail?: string;
    keys?: string[];
    synonyms?: string;
    startsGroup?: boolean;
    isDisabled?: boolean;
    isCurrent?: boolean;
    run?: () => void;
    children?: Entry[];
}

export interface MenuProps {
    title: string;
    entries: Entry[];
    onClose: () => void;
}

/** The menu first returns the focus, which a new dialog then takes and later restores. */
export function closeAndRun({ run }: Entry, onClose: () => void): void {
    onClose();
    if (run) setTimeout(run);
}

export function EntryText({ entry }: { entry: Entry }) {
    const { label, detail, keys, isCurrent, children } = entry;
    return (
        <>
            <span class="grow">
                {label}
                {detail && <small class={caseClass(detail)}>{detail}</small>}
            </span>
            {keys?.[0] && <kbd aria-hidden="true">{keys[0]}</kbd>}
            {isCurrent && <Icon name="check" />}
            {children && <Icon name="forward" />}
        </>
    );
}

export function Entries({
    entries,
    onChoose,
}: {
    entries: Entry[];
    onChoose: (entry: Entry) => void;
}) {
    return entries.map((entry, index) => (
        <Fragment key={index}>
            {entry.startsGroup && index > 0 && <hr />}
            <button
                type="button"
                class="entry command"
                disabled={entry.isDisabled}
                aria-current={entry.isCurrent}
                aria-haspopup={entry.children && 'dialog'}
                onClick={() => {
                    onChoose(entry);
                }}
                onKeyDown={({ key }) => {
                    if (key === 'ArrowRight' && entry.children) onChoose(entry);
                }}
            >
                <EntryText entry={entry} />
            </button>
        </Fragment>
    ));
}

export function Menu({ title, entries, onClose }: MenuProps) {
    // The path holds indexes, because the entries are rebuilt while a run plays.
    const [{ path, focus }, setPlace] = useState({ path: [] as number[], focus: -1 });
    const list = useRef<HTMLDivElement>(null);
    const menu = path.reduce<Entry>((parent, index) => parent.children?.[index] ?? parent, {
        label: title,
        children: entries,
    });
    const shown = menu.children ?? [];
    useLayoutEffect(() => {
        const buttons = [...(list.current?.querySelectorAll('button') ?? [])];
        const back = list.current?.closest('dialog')?.querySelector('button');
        (buttons[focus] ?? buttons.find((button) => !button.disabled) ?? back)?.focus();
    }, [path, focus]);
    const goBack = () => {
        setPlace({ path: path.slice(0, -1), focus: path.at(-1) ?? -1 });
    };
    const choose = (entry: Entry) => {
        if (entry.children) setPlace({ path: [...path, shown.indexOf(entry)], focus: -1 });
        else closeAndRun(entry, onClose);
    };
    return (
        <Dialog
            title={menu.label}
            isPopup
            kind="command-menu"
            onClose={onClose}
            onBack={path.length > 0 ? goBack : undefined}
        >
            <div ref={list}>
                <Entries entries={shown} onChoose={choose} />
            </div>
        </Dialog>
    );
}
