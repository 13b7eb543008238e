// SPDX-License-Identifier: GPL-3.0-or-later
// The one-click actions, "Break a rule", and More.
import { useState } from 'preact/hooks';
import { Icon } from '../components/icon';
import { type Entry, Menu } from '../components/menu';
import type { ActionButton, SandboxView } from '../protocol';
import { type Store, useStore } from '../store';
import { earlierRuns } from './earlier_runs';
import { FlawsDialog } from './flaws';

export const actionEntries = (store: Store, actions: ActionButton[]): Entry[] =>
    actions.map(({ index, label, help, refusal }) => ({
        label,
        detail: refusal || help,
        isDisabled: refusal !== '',
        run: () => {
            store.send({ call: 'action', index });
        },
    }));

const MAX_MAIN_ACTIONS = 3;

/** The engine lists them first. */
export const mainActions = ({ actions }: SandboxView) =>
    actions.filter(({ isMain }) => isMain).slice(0, MAX_MAIN_ACTIONS);

export function moreEntries(store: Store, view: SandboxView, offersSavedRuns: boolean): Entry[] {
    const entries = actionEntries(store, view.actions.slice(mainActions(view).length));
    const run = earlierRuns(store, view, offersSavedRuns).restorePrevious;
    return run ? [{ label: store.command('bringBack').label, run }, ...entries] : entries;
}

export const hasFlaws = ({ flaws }: SandboxView) => flaws.list.length > 0 || flaws.canSearch;

export function MenuButton(props: { label: string; kind?: string; onClick: () => void }) {
    return (
        <button type="button" class={props.kind} aria-haspopup="dialog" onClick={props.onClick}>
            {props.label}
            <Icon name="down" />
        </button>
    );
}

export function MainActions({ view }: { view: SandboxView }) {
    const { flaws } = view;
    const store = useStore();
    const [showsFlaws, showFlaws] = useState(false);
    return (
        <>
            {actionEntries(store, mainActions(view)).map(({ label, detail, run }, index) => (
                <button type="button" key={index} class="main-action" title={detail} onClick={run}>
                    {label}
                </button>
            ))}
            {hasFlaws(view) && (
                <MenuButton
                    label={flaws.label}
                    kind={flaws.list.some((flaw) => flaw.isOn) ? 'wrong' : ''}
                    onClick={showFlaws.bind(null, true)}
                />
            )}
            {showsFlaws && <FlawsDialog flaws={flaws} onClose={showFlaws.bind(null, false)} />}
        </>
    );
}

interface MoreActionsProps {
    view: SandboxView;
    /** False where following a link would leave an embedded page or a presentation. */
    offersSavedRuns?: boolean;
}

export function MoreActions({ view, offersSavedRuns = false }: MoreActionsProps) {
    const store = useStore();
    const [isOpen, setOpen] = useState(false);
    return (
        <>
            <MenuButton label="More" onClick={setOpen.bind(null, true)} />
            {isOpen && (
                <Menu
                    title={store.command('actions').label}
                    entries={moreEntries(store, view, offersSavedRuns)}
                    onClose={setOpen.bind(null, false)}
                />
            )}
        </>
    );
}
