// SPDX-License-Identifier: GPL-3.0-or-later
// The dialogs of a presentation, which open in the window where the presenter asked for them.
import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { Dialog, MenuEntry } from '../../components/dialog';
import type { KeyGroup } from '../../protocol';
import { useStore } from '../../store';
import { SlideChooser } from './controls';
import { copySlide, ExportMenu } from './export_menu';
import { type Run, useKeys } from './keys';
import type { Show } from './protocol';

const keyLabels: Partial<Record<string, string>> = {
    PgDown: 'Page Down',
    PgUp: 'Page Up',
    Return: 'Enter',
    Right: '→',
    Left: '←',
    Up: '↑',
    Down: '↓',
};

function KeyList({ groups }: { groups: KeyGroup[] }) {
    return (
        <div class="key-list" tabIndex={0}>
            {groups.map(({ title, commands }) => (
                <section key={title}>
                    <h3 class="caps">{title}</h3>
                    <dl>
                        {commands.map(({ label, keys }) => (
                            <div key={label}>
                                <dt>{label}</dt>
                                <dd>
                                    {keys.map((key) => (
                                        <kbd key={key}>
                                            {key.replace(/\w+$/, (name) => keyLabels[name] ?? name)}
                                        </kbd>
                                    ))}
                                </dd>
                            </div>
                        ))}
                    </dl>
                </section>
            ))}
        </div>
    );
}

/** Handles a window's keys and commands. `showPresenter` returns false if pop-ups are blocked. */
export function useCommands(show: Show, showPresenter: () => boolean): [Run, VNode | undefined] {
    const store = useStore();
    const [opened, setOpened] = useState('');
    const { mode } = show.view;
    const groups = useMemo(() => store.query('presentationKeys', { mode }), [store, mode]);
    const menuEntries = [
        ...groups.flatMap(({ commands }) => commands),
        { menuCommand: 'confirmStartOver', label: 'Start over…' },
    ].flatMap(({ menuCommand, label }) => (menuCommand ? { id: menuCommand, label } : []));
    const close = () => {
        setOpened('');
    };
    const run: Run = (id, digit = -1) => {
        if (id === 'slides' && show.slides.length === 0) return;
        setOpened(id in dialogs ? id : id === 'notes' && !showPresenter() ? 'blocked' : '');
        if (id === 'copySlide') copySlide(store, show);
        else if (!(id in dialogs) && id !== 'notes') show.act({ kind: 'command', id, digit });
    };
    const question = (title: string, text: string, label: string, id: string) => (
        <Dialog key={opened} title={title} isNarrow onClose={close}>
            <div class="stack">
                <p>{text}</p>
                <div class="row">
                    <button
                        type="button"
                        class="primary"
                        onClick={() => {
                            run(id);
                        }}
                    >
                        {label}
                    </button>
                    <button type="button" onClick={close}>
                        Cancel
                    </button>
                </div>
            </div>
        </Dialog>
    );
    const dialogs: Partial<Record<string, VNode>> = {
        keys: (
            <Dialog title="Keyboard shortcuts" onClose={close}>
                <KeyList groups={groups} />
            </Dialog>
        ),
        slides: (
            <Dialog title="Go to slide" onClose={close}>
                <SlideChooser show={show} onChoose={close} />
            </Dialog>
        ),
        export: <ExportMenu show={show} onClose={close} />,
        more: (
            <Dialog title="More tools" isPopup onClose={close}>
                {menuEntries.map(({ id, label }) => (
                    <MenuEntry
                        key={id}
                        label={label}
                        onClick={() => {
                            run(id);
                        }}
                    />
                ))}
            </Dialog>
        ),
        confirmStartOver: question(
            'Start over?',
            'This goes to the first slide, and clears the votes and the timer.',
            'Start over',
            'startOver',
        ),
        blocked: question(
            'Your browser blocked the presenter view',
            'The presenter view opens in a second window. Allow pop-ups for this page, usually with the icon in the address bar, and try again.',
            'Try again',
            'notes',
        ),
    };
    useKeys(show, run);
    return [run, dialogs[opened]];
}
