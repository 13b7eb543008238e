// SPDX-License-Identifier: GPL-3.0-or-later
// The window with the slides. It never shows speaker notes, or an answer ahead of its slide.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { FormView } from '../../components/form';
import { useOverlay } from '../../history';
import { SetUpFooter, SetUpTools } from '../../sandbox/set_up';
import { useStore } from '../../store';
import { useBookmark } from './bookmark';
import {
    IconTool,
    CommonTools,
    type ControlProps,
    Tool,
    VoteEntry,
    WhatIfBar,
    WhatIfPanel,
} from './controls';
import { useCommands } from './dialogs';
import { Host } from './host';
import type { PresentView, Source } from './protocol';
import { Slide, SlidePrompt } from './slide';
import { keepScreenAwake, post, setFullScreen } from './windows';

const IDLE_MS = 2000;
const PRESENTER_CHECK_MS = 1000;

/** The toolbar stays until the first slide change, and then returns whenever the pointer moves. */
function useIdle(position: string): boolean {
    const [isActive, setActive] = useState(false);
    const opening = useRef<string | null>(position);
    if (opening.current !== position || document.fullscreenElement) opening.current = null;
    useLayoutEffect(() => {
        let timer: ReturnType<typeof setTimeout> | undefined;
        const wake = () => {
            setActive(true);
            clearTimeout(timer);
            timer = setTimeout(() => {
                setActive(false);
            }, IDLE_MS);
        };
        const listeners = new AbortController();
        for (const type of ['pointermove', 'pointerdown', 'fullscreenchange'])
            addEventListener(type, wake, { signal: listeners.signal });
        return () => {
            clearTimeout(timer);
            listeners.abort();
        };
    }, []);
    return !isActive && opening.current === null;
}

function Toolbar({ show, run, onExit }: ControlProps & { onExit: () => void }) {
    const { votes, slideVersion } = show.view;
    const [votingOn, setVotingOn] = useState<number | null>(null);
    const isVoting = votingOn === slideVersion;
    useOverlay(setVotingOn.bind(null, null), isVoting && !!votes);
    return (
        <div class="present-dock">
            {votes && isVoting && <VoteEntry votes={votes} />}
            <div class="present-tools" role="group" aria-label="Presentation">
                <CommonTools show={show} run={run} />
                <button
                    type="button"
                    hidden={show.view.count === 0}
                    disabled={!votes}
                    aria-pressed={isVoting}
                    title="Enter the audience’s votes on a question"
                    onClick={() => {
                        setVotingOn(isVoting ? null : slideVersion);
                    }}
                >
                    Votes
                </button>
                {show.tools.isFrozen && <Tool id="freeze" label="Unfreeze" run={run} />}
                <Tool id="notes" label="Presenter view" run={run} />
                <IconTool id="fullScreen" icon="enlarge" label="Full screen" run={run} />
                <IconTool id="more" icon="menu" label="More tools" run={run} />
                <IconTool id="keys" icon="question" label="Keyboard shortcuts" run={run} />
                <button type="button" onClick={onExit}>
                    Exit
                </button>
            </div>
        </div>
    );
}

function FrozenSlide() {
    const cover = useRef<HTMLDivElement>(null);
    useLayoutEffect(() => {
        cover.current?.append(document.querySelector('.slide-frame')?.cloneNode(true) ?? '');
    }, []);
    return <div ref={cover} class="frozen-slide" aria-hidden="true" />;
}

function useHost(view: PresentView, source: Source): Host {
    const store = useStore();
    const host = useMemo(() => new Host(store, source), [store, source]);
    useLayoutEffect(() => {
        const end = () => {
            post(host.presenter, { kind: 'ended' });
        };
        const timer = setInterval(() => {
            host.checkPresenter();
        }, PRESENTER_CHECK_MS);
        addEventListener('message', host.onMessage);
        addEventListener('pagehide', end);
        return () => {
            clearInterval(timer);
            removeEventListener('message', host.onMessage);
            removeEventListener('pagehide', end);
            end();
            setFullScreen(false).catch(() => undefined);
        };
    }, [host]);
    useLayoutEffect(() => {
        for (const id of ['clearPen', 'fit']) host.act({ kind: 'command', id });
    }, [host, view.slideVersion, ...view.size]);
    useLayoutEffect(() => {
        // A slide keeps its layout when a panel opens.
        const area = document.querySelector('.app');
        const observer = new ResizeObserver(([entry]) => {
            if (!entry || store.view.kind !== 'present') return;
            const { width, height } = entry.contentRect;
            store.send({ call: 'resizePresentation', width, height });
        });
        if (area) observer.observe(area);
        return () => {
            observer.disconnect();
        };
    }, [store, source]);
    useLayoutEffect(() => {
        host.publish();
    });
    return host;
}

export function Audience({
    view,
    source,
    onExit,
}: {
    view: PresentView;
    source: Source;
    onExit: () => void;
}) {
    const host = useHost(view, source);
    const show = { ...host.stateOf(view), act: host.act, takePicture: host.takePicture };
    const [run, dialog] = useCommands(show, () => host.showPresenter());
    const isIdle = useIdle(view.position);
    useBookmark(view);
    useOverlay(() => {
        run('black');
    }, view.isBlack);
    useLayoutEffect(keepScreenAwake, []);
    useLayoutEffect(() => {
        document.title = `${view.title} · Lockstep`;
    }, [view.title]);
    const { tools, form } = show;
    const setUp = view.sandbox?.setUp;
    const panel = setUp || tools.isPanelPrivate ? undefined : view.sandbox;
    return (
        <main
            class={`presentation ${isIdle ? 'idle' : ''} ${tools.isPrivate ? 'private' : ''}`}
            style={{ '--slide-ground': view.ground }}
            aria-busy={view.isAnimating}
        >
            <h1 class="unseen">{view.title}</h1>
            {setUp && (
                <div class="what-if-bar set-up">
                    <SetUpTools setUp={setUp} />
                </div>
            )}
            <div class="present-body">
                <div class="present-column">
                    <div class="present-bars">
                        {!setUp && view.mode === 'whatIf' && <WhatIfBar show={show} run={run} />}
                        <SlidePrompt view={view} />
                    </div>
                    <Slide show={show} onUpdate={host.forwardDiagram} />
                    {!setUp && (
                        <Toolbar
                            show={show}
                            run={run}
                            onExit={() => {
                                host.presenter?.close();
                                onExit();
                            }}
                        />
                    )}
                </div>
                {panel && <WhatIfPanel sandbox={panel} run={run} />}
            </div>
            {tools.isFrozen && <FrozenSlide />}
            {setUp && <SetUpFooter setUp={setUp} />}
            {view.isBlack && (
                <div
                    class="black-screen"
                    role="button"
                    tabIndex={-1}
                    aria-label="Show the slide again"
                    onClick={() => {
                        run('black');
                    }}
                />
            )}
            {dialog}
            {form && !tools.isPrivate && <FormView key={form.id} form={form} />}
        </main>
    );
}
