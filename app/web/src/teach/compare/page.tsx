// SPDX-License-Identifier: GPL-3.0-or-later
// The Compare mode's screen.
import { useLayoutEffect, useReducer, useState } from 'preact/hooks';
import { IconTool, type RunCommand, Tool, useShortcuts } from '../../components/commands';
import { FormPopup } from '../../components/form';
import { Icon, IconButton } from '../../components/icon';
import { NoticeRows } from '../../components/notice';
import { entryState, goToPreviousPage, useOverlay } from '../../history';
import { FROM_LESSON, links, navigate } from '../../routes';
import { ModeSwitch } from '../../sandbox/set_up';
import { useStore } from '../../store';
import { nameOf } from '../present/keys';
import { keepScreenAwake, setFullScreen } from '../present/windows';
import { bindCompareCommands, type CompareHost } from './commands';
import { Control } from './controls';
import { CompareDialog } from './dialogs';
import { Lanes, Playback, Results, SharedSettings } from './panels';
import { usePictureSizes } from './picture';
import { CompareSession } from './session';

/** Where the browser refuses full screen, the presentation fills the window. */
function usePresenting() {
    const state = useState(false);
    const [isPresenting, setPresenting] = state;
    useOverlay(setPresenting.bind(null, false), isPresenting);
    useLayoutEffect(() => {
        if (!isPresenting) return;
        const onFullScreenChange = () => {
            if (!document.fullscreenElement) setPresenting(false);
        };
        const onKeyDown = ({ key }: KeyboardEvent) => {
            if (key === 'Escape' && !document.querySelector('dialog')) setPresenting(false);
        };
        addEventListener('fullscreenchange', onFullScreenChange);
        addEventListener('keydown', onKeyDown);
        document.documentElement.classList.add('presents-comparison');
        setFullScreen(true).catch(() => undefined);
        const allowSleep = keepScreenAwake();
        return () => {
            removeEventListener('fullscreenchange', onFullScreenChange);
            removeEventListener('keydown', onKeyDown);
            document.documentElement.classList.remove('presents-comparison');
            setFullScreen(false).catch(() => undefined);
            allowSleep();
        };
    }, [isPresenting]);
    return state;
}

/** While presenting, a clicker's keys play the comparison or rewind it. */
function useClicker(session: CompareSession, isPresenting: boolean) {
    const store = useStore();
    useLayoutEffect(() => {
        if (!isPresenting) return;
        const onKeyDown = (event: KeyboardEvent) => {
            const command = store.query('presentationKey', { key: nameOf(event) });
            if (!command?.isClicker || event.altKey || document.querySelector('dialog')) return;
            // Space and Enter still press a button that the presenter has moved to.
            const isOnButton = event.target instanceof HTMLButtonElement;
            if (isOnButton && [' ', 'Enter'].includes(event.key)) return;
            event.preventDefault();
            event.stopPropagation();
            if (event.repeat) return;
            const isForward = command.id === 'forward' || command.id === 'enter';
            session.sends(
                isForward ? { call: 'perform', id: 'play' } : { call: 'seekLanes', position: 0 },
            )();
        };
        addEventListener('keydown', onKeyDown, true);
        return () => {
            removeEventListener('keydown', onKeyDown, true);
        };
    }, [store, session, isPresenting]);
}

function CompareHeader({ host, run }: { host: CompareHost; run: RunCommand }) {
    const { session } = host;
    const { store } = session;
    const { topic, layout, status } = session.view;
    return (
        <header class="bar sandbox-bar edits">
            <a class="button square" href={links.learn} title={store.command('home').label}>
                <Icon name="home" />
            </a>
            <strong class="compare-topic">{topic.title}</strong>
            <Control session={session} control={layout.chooser} />
            {entryState() === FROM_LESSON ? (
                <button type="button" class="primary" onClick={goToPreviousPage}>
                    Back to the lesson
                </button>
            ) : (
                <ModeSwitch
                    current="compare"
                    canSetUp={store.view.kind !== 'sandbox' || store.view.canSetUp}
                    canCompare
                    onChoose={(mode) => {
                        host.leave(mode === 'setUp');
                    }}
                />
            )}
            <div class="bar-middle">
                <IconTool id="undo" icon="undo" run={run} />
                <p
                    class={`status ${status.isViolated ? 'wrong' : 'right'}`}
                    title={status.invariants}
                >
                    <span class="badge">
                        <Icon name={status.isViolated ? 'cross' : 'check'} />
                    </span>
                    <span>{status.invariants}</span>
                </p>
            </div>
            <Tool id="present" kind="accent" run={run} />
            <button
                type="button"
                class="export-button"
                aria-haspopup="dialog"
                onClick={host.open.bind(null, 'export')}
            >
                <Icon name="share" />
                <span>{store.command('export').button}</span>
            </button>
            <IconButton icon="menu" label="Menu" onClick={host.open.bind(null, 'mainMenu')} />
        </header>
    );
}

/** `onReturn` shows the sandbox again, if it is open behind this page. */
export function ComparePage({ onReturn }: { onReturn?: () => void }) {
    const store = useStore();
    const [session] = useState(() => new CompareSession(store));
    const [, redraw] = useReducer((count: number) => count + 1, 0);
    const [dialog, open] = useState('');
    const [isPresenting, setPresenting] = usePresenting();
    useClicker(session, isPresenting);
    const { topic, popup } = session.view;
    const title = session.view.title || `${topic.title} comparison`;
    const host: CompareHost = {
        session,
        open,
        leave: (isSetUp) => {
            if (onReturn && isSetUp) store.send({ call: 'openSetUp' });
            if (onReturn) onReturn();
            else if (entryState() === FROM_LESSON) goToPreviousPage();
            else navigate(links.resume(topic.id) + (isSetUp ? '&setup' : ''));
        },
        togglePresenting: () => {
            setPresenting(!isPresenting);
        },
    };
    session.onChange = redraw.bind(null, undefined);
    session.onExit = host.leave.bind(null, false);
    useLayoutEffect(() => session.close.bind(session), [session]);
    useLayoutEffect(() => {
        document.title = `${title} · Lockstep`;
    }, [title]);
    const main = usePictureSizes({ session });
    // The button that led here is gone, so the keyboard needs a new place.
    useLayoutEffect(() => main.current?.focus(), [isPresenting]);
    const workOf = (id: string) => bindCompareCommands(host).get(id)?.run;
    const run = (id: string) => workOf(id)?.();
    useShortcuts(workOf);
    return (
        <>
            {onReturn && <NoticeRows />}
            <div class="screen sandbox-screen compare-screen">
                <CompareHeader host={host} run={run} />
                <div class={isPresenting ? 'compare-title' : 'unseen'}>
                    <h1>{title}</h1>
                    {isPresenting && (
                        <IconButton
                            icon="cross"
                            label="End the presentation"
                            onClick={host.togglePresenting}
                        />
                    )}
                </div>
                <main ref={main} tabIndex={-1}>
                    <Lanes session={session} />
                    <SharedSettings session={session} />
                    <Results session={session} run={run} />
                </main>
                <Playback session={session} run={run} />
            </div>
            {popup && <FormPopup key={popup.id} form={popup} send={session.send} />}
            {dialog && <CompareDialog key={dialog} id={dialog} host={host} />}
        </>
    );
}
