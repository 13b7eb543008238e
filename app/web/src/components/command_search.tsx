// SPDX-License-Identifier: GPL-3.0-or-later
// Two flat views of the menus: the command search and the list of shortcuts.
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { useStore } from '../store';
import { Dialog } from './dialog';
import { closeAndRun, type Entry, EntryText, type MenuProps } from './menu';

/** Every entry of every submenu, with its path as its detail. */
function flatten(entries: Entry[], path: string[] = []): Entry[] {
    return entries.flatMap(({ children = [], ...entry }) => [
        ...(entry.run ? [{ ...entry, detail: path.join(' › ') }] : []),
        ...flatten(entry.isDisabled ? [] : children, [...path, entry.label]),
    ]);
}

export function CommandSearch({ title, entries, onClose }: MenuProps) {
    const store = useStore();
    const [text, setText] = useState('');
    const [selected, setSelected] = useState(0);
    // The results stay in place while a run plays behind them.
    const results = useMemo(() => {
        const all = flatten(entries);
        const scores = store.query('scoreCommands', {
            text: text.trim(),
            entries: all.map(({ label, detail, synonyms }) => ({
                label,
                context: [detail, synonyms].join(' '),
            })),
        });
        return all
            .map((entry, index) => ({ ...entry, score: scores[index] ?? 0 }))
            .filter(({ score }) => score > 0)
            .sort((a, b) => Number(!!a.isDisabled) - Number(!!b.isDisabled) || b.score - a.score);
    }, [store, text]);
    useLayoutEffect(() => {
        document.getElementById(`command-${selected}`)?.scrollIntoView({ block: 'nearest' });
    }, [selected, results]);
    const choose = (entry?: Entry) => {
        if (entry && !entry.isDisabled) closeAndRun(entry, onClose);
    };
    const onKeyDown = (event: KeyboardEvent) => {
        const move = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
        if (event.isComposing || (move === 0 && event.key !== 'Enter')) return;
        event.preventDefault();
        if (move === 0) choose(results[selected]);
        else if (results.length > 0)
            setSelected((selected + move + results.length) % results.length);
    };
    return (
        <Dialog title={title} isNarrow kind="command-search" onClose={onClose}>
            <input
                class="large"
                role="combobox"
                aria-label={title}
                aria-controls="commands"
                aria-expanded={results.length > 0}
                aria-activedescendant={results[selected] && `command-${selected}`}
                autoComplete="off"
                autoCapitalize="off"
                maxLength={100}
                value={text}
                onInput={(event) => {
                    setText(event.currentTarget.value);
                    setSelected(0);
                }}
                onKeyDown={onKeyDown}
            />
            <div id="commands" role="listbox" aria-label="Commands" hidden={results.length === 0}>
                {results.map((entry, index) => (
                    <div
                        key={index}
                        id={`command-${index}`}
                        class="entry command"
                        role="option"
                        aria-selected={index === selected}
                        aria-disabled={entry.isDisabled}
                        onClick={() => {
                            choose(entry);
                        }}
                    >
                        <EntryText entry={entry} />
                    </div>
                ))}
            </div>
            <p class="muted" role="status">
                {results.length === 0 && `No results for “${text}”.`}
            </p>
        </Dialog>
    );
}

export function ShortcutHelp({ title, entries, onClose }: MenuProps) {
    const groups = entries
        .map((menu) => ({
            name: menu.label,
            rows: flatten([menu]).filter(({ keys }) => keys?.length),
        }))
        .filter(({ rows }) => rows.length > 0);
    return (
        <Dialog title={title} kind="shortcuts" onClose={onClose}>
            {groups.map(({ name, rows }) => (
                <dl key={name} aria-label={name}>
                    {rows.map(({ label, keys }) => (
                        <div key={label} class="row nowrap">
                            <dt class="grow">{label}</dt>
                            <dd>
                                {keys?.map((key) => (
                                    <kbd key={key}>{key}</kbd>
                                ))}
                            </dd>
                        </div>
                    ))}
                </dl>
            ))}
        </Dialog>
    );
}
