// SPDX-License-Identifier: GPL-3.0-or-later
// The presenter view, in a second window.
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { CommandButton } from '../../components/command_button';
import { FormView } from '../../components/form';
import { RichText } from '../../components/rich_text';
import { StoreContext, useStore } from '../../store';
import {
    IconTool,
    CommonTools,
    SlideChooser,
    Tool,
    VoteEntry,
    WhatIfBar,
    WhatIfPanel,
} from './controls';
import { useCommands } from './dialogs';
import type { PresenterDetails, PresenterState, Show, Timer } from './protocol';
import { Remote } from './remote';
import { Slide, SlidePicture, SlidePrompt } from './slide';
import { keepScreenAwake } from './windows';

function Times({ timer }: { timer: Timer }) {
    const now = new Date().toLocaleTimeString([], { hour: 'numeric', minute: '2-digit' });
    return (
        <div class="present-times">
            <p>
                <strong role="timer" aria-label="Elapsed">
                    {timer.elapsed}
                </strong>{' '}
                elapsed
            </p>
            <p>
                <strong class={timer.isOver ? 'bad' : ''}>{timer.remaining}</strong> remaining
            </p>
            <CommandButton kind="link" command={{ call: 'changeMinutes', by: -1 }}>
                − 1 min
            </CommandButton>
            <CommandButton kind="link" command={{ call: 'changeMinutes', by: 1 }}>
                + 1 min
            </CommandButton>
            <strong>{now}</strong>
        </div>
    );
}

function Notes({ details, isFirst }: { details: PresenterDetails; isFirst: boolean }) {
    return (
        <section class="speaker-notes stack" aria-label="Speaker notes" tabIndex={0}>
            {details.answer && (
                <p class="present-answer lines">
                    <strong>Answer:</strong> {details.answer}
                </p>
            )}
            <RichText nodes={details.notes} />
            {details.notes.length === 0 && <p class="muted">{details.placeholder}</p>}
            {isFirst && (
                <p class="muted small">
                    Drag the window with the slides to the projector, and press F there for full
                    screen. Your clicker works in both windows.
                </p>
            )}
            {details.text.length > 0 && <hr />}
            <RichText nodes={details.text} className="muted small" />
        </section>
    );
}

function PresenterView({ show }: { show: PresenterState & Show }) {
    const { view, tools, details, form } = show;
    const [run, dialog] = useCommands(show, () => true);
    useLayoutEffect(keepScreenAwake, []);
    const isSetUp = view.sandbox?.setUp !== undefined;
    const panel = tools.isPanelPrivate && !isSetUp ? view.sandbox : undefined;
    return (
        <main class="presenter">
            <div class="presenter-head">
                <h1 class="grow">{view.title}</h1>
                <Times timer={show.timer} />
            </div>
            <div class="presenter-column">
                <h2 class={`caps ${view.isBlack || tools.isFrozen ? 'warning' : ''}`}>
                    {view.position + view.state + (tools.isFrozen ? ' · Screen is frozen' : '')}
                </h2>
                <Slide show={show} />
                <SlidePrompt view={view} />
                {!isSetUp && view.mode === 'whatIf' && <WhatIfBar show={show} run={run} />}
                {view.votes && !panel && (
                    <VoteEntry key={`votes ${view.slideVersion}`} votes={view.votes} />
                )}
                <Notes
                    key={view.number}
                    details={details}
                    isFirst={view.count > 0 && show.slides[0]?.isCurrent === true}
                />
            </div>
            {panel ? (
                <WhatIfPanel sandbox={panel} run={run} />
            ) : (
                <section class="presenter-column" aria-label="Next">
                    <h2 class="caps">Next</h2>
                    {details.next && <SlidePicture picture={details.next} view={view} />}
                    <p class="next-text">{details.nextText}</p>
                    <SlideChooser show={show} />
                </section>
            )}
            <div class="present-tools" role="group" aria-label="Presentation">
                {isSetUp ? (
                    <>
                        <Tool id="setUp" label="Run from here" run={run} />
                        <Tool id="escape" label="Cancel Set up" run={run} />
                    </>
                ) : (
                    <CommonTools show={show} run={run} />
                )}
                <Tool id="freeze" label="Freeze" run={run} isOn={tools.isFrozen} />
                <span class="grow" />
                <Tool id="confirmStartOver" label="Start over…" run={run} />
                <IconTool id="more" icon="menu" label="More tools" isDisabled={isSetUp} run={run} />
                <IconTool id="keys" icon="question" label="Keyboard shortcuts" run={run} />
            </div>
            {dialog}
            {form && tools.isPrivate && <FormView key={form.id} form={form} />}
        </main>
    );
}

export function PresenterPage() {
    const store = useStore();
    const remote = useMemo(() => new Remote(store), [store]);
    useLayoutEffect(() => {
        document.title = 'Presenter view · Lockstep';
        return remote.connect();
    }, [remote]);
    return remote.state ? (
        <StoreContext.Provider value={remote.store}>
            <PresenterView
                show={{ ...remote.state, act: remote.act, takePicture: remote.takePicture }}
            />
        </StoreContext.Provider>
    ) : (
        <main class="page narrow stack">
            <h1>Waiting for the slides…</h1>
            <p>
                This window reconnects by itself. If you have closed the window with the slides,
                open your presentation again and choose Presenter view there.
            </p>
        </main>
    );
}
