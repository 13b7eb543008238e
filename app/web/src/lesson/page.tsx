// SPDX-License-Identifier: GPL-3.0-or-later
// One screen of a lesson or a review: the text and its task beside the diagram.
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { CommandButton } from '../components/command_button';
import { Diagram } from '../components/diagram';
import { Icon, IconButton } from '../components/icon';
import { RichText } from '../components/rich_text';
import { Title } from '../components/shell';
import { Narration, Transport } from '../components/transport';
import { revealInPlatformFrame } from '../platform_frame';
import type { Page } from '../protocol';
import { navigate, runLink } from '../routes';
import { SetUpPage } from '../sandbox/set_up';
import { prefersStill, useStore } from '../store';
import { FeedbackCard, GoalCard, QuestionCard } from './cards';
import { ComparisonView } from './comparison';

function Experiment({ page }: { page: Page }) {
    const store = useStore();
    const openSandbox = async () => {
        const link = await runLink(store.query('script', {}));
        if (link) navigate(link);
        else store.tell('This run is too large to open in the sandbox.');
    };
    return (
        <p class="hint row">
            <span class="full-row">You are experimenting outside the lesson.</span>
            <CommandButton command={{ call: 'return' }}>Return</CommandButton>
            {page.goal && (
                <button type="button" onClick={() => void openSandbox()}>
                    Open in the sandbox
                </button>
            )}
        </p>
    );
}

interface PageProps {
    page: Page;
    /** Shown below the task. */
    children?: ComponentChildren;
}

function SecondaryButton({ page: { secondary, busyLabel } }: { page: Page }) {
    const { send } = useStore();
    const [isBusy, setBusy] = useState(false);
    // The engine blocks the page, so it is called after the busy label has been painted.
    useEffect(() => {
        if (!isBusy) return;
        send({ call: 'secondary' });
        setBusy(false);
    }, [send, isBusy]);
    return (
        <button
            type="button"
            aria-busy={isBusy}
            onClick={() => {
                if (busyLabel) setBusy(true);
                else send({ call: 'secondary' });
            }}
        >
            {isBusy ? busyLabel : secondary}
        </button>
    );
}

function Reading({ page, children }: PageProps) {
    // False for a question that was answered on an earlier visit.
    const wasAsked = useRef(false);
    if (page.question && !page.question.isLocked) wasAsked.current = true;
    return (
        <div class="reading">
            <Title>{page.heading}</Title>
            {page.origin && <p class="muted small">{page.origin}</p>}
            {page.errors.map((error) => (
                <p key={error} class="hint wrong">
                    This page has an error. {error}
                </p>
            ))}
            <RichText nodes={page.text} />
            {page.hasLeft && <Experiment page={page} />}
            {page.question && <QuestionCard question={page.question} />}
            {page.feedback && <FeedbackCard feedback={page.feedback} isNew={wasAsked.current} />}
            {page.goal && !page.hasLeft && <GoalCard goal={page.goal} />}
            {page.canSetUp && (
                <p>
                    <CommandButton kind="link" command={{ call: 'openSetUp' }}>
                        Set up your own starting state
                    </CommandButton>
                </p>
            )}
            <p class="muted small" role="status">
                {page.isWatching && 'Watch the diagram.'}
            </p>
            {children}
        </div>
    );
}

/** Appears while any choice or goal control is below the fold, and scrolls to the last one. */
function MoreBelow({ page: { visit, question, goal, hasLeft } }: { page: Page }) {
    const [below, setBelow] = useState<Element | null>(null);
    const hasTask = question !== undefined || (goal !== undefined && !hasLeft);
    useEffect(() => {
        setBelow(null);
        const controls = document.querySelector('.task [data-controls]');
        if (!hasTask || !controls) return;
        const observer = new IntersectionObserver(
            (entries) => {
                setBelow((entries.at(-1)?.intersectionRatio ?? 0) < 0.98 ? controls : null);
            },
            // The top margin makes what has scrolled past count as seen.
            { root: controls.closest('.reading'), rootMargin: '10000px 0px 0px', threshold: 0.98 },
        );
        observer.observe(controls);
        return () => {
            observer.disconnect();
        };
    }, [visit, hasTask]);
    return (
        below && (
            <button
                type="button"
                class="more-below accent"
                tabIndex={-1}
                onClick={() => {
                    below.scrollIntoView({
                        block: 'end',
                        behavior: prefersStill.matches ? 'auto' : 'smooth',
                    });
                }}
            >
                {goal ? 'Controls below' : 'More below'}
                <Icon name="down" />
            </button>
        )
    );
}

export function LessonPage({ page, children }: PageProps) {
    const { send } = useStore();
    const { stage, comparison } = page;
    const primary = useRef<HTMLButtonElement>(null);
    const isComparing = comparison !== undefined;
    const wasComparing = useRef(false);
    useLayoutEffect(() => {
        if (wasComparing.current && !isComparing) primary.current?.focus();
        wasComparing.current = isComparing;
    }, [isComparing]);
    // On a phone, the diagram can be folded away until the next screen or animation.
    const [isFolded, setFolded] = useState(false);
    useEffect(() => {
        setFolded(false);
    }, [page.visit, page.isWatching]);
    useEffect(revealInPlatformFrame, [page.visit]);
    const isInteractive = page.goal !== undefined || page.hasLeft;
    if (page.setUp) return <SetUpPage setUp={page.setUp} />;
    return (
        <>
            {comparison && <ComparisonView comparison={comparison} />}
            <main
                class={`lesson ${isFolded ? 'folded' : ''} ${stage ? '' : 'text-only'}`}
                hidden={isComparing}
                data-sheet={stage?.showsSheet}
                data-watching={page.isWatching || undefined}
            >
                <Reading key={page.visit} page={page}>
                    {children}
                </Reading>
                <MoreBelow page={page} />
                <div class="lesson-footer">
                    {page.canGoBack && (
                        <button
                            type="button"
                            class="quiet"
                            aria-label="Back"
                            onClick={() => {
                                send({ call: 'back' });
                            }}
                        >
                            <Icon name="back" />
                            <span class="wide-only">Back</span>
                        </button>
                    )}
                    <span class="grow" />
                    {page.canSkip && (
                        <button
                            type="button"
                            class="quiet"
                            onClick={() => {
                                send({ call: 'skip' });
                            }}
                        >
                            Skip
                        </button>
                    )}
                    {page.secondary && !(page.goal && page.hasLeft) && (
                        <SecondaryButton page={page} />
                    )}
                    <button
                        ref={primary}
                        type="button"
                        class="primary"
                        aria-disabled={!page.isPrimaryEnabled}
                        onClick={() => {
                            send({ call: 'primary' });
                        }}
                    >
                        {page.primary}
                    </button>
                </div>
                {stage && (
                    <section class="stage" aria-label="Simulation">
                        <Diagram hasActions={isInteractive} takesAnswers={stage.takesAnswers}>
                            <Narration stage={stage} />
                            <span class="narrow-only">
                                <IconButton
                                    icon={isFolded ? 'down' : 'up'}
                                    label={isFolded ? 'Show the diagram' : 'Hide the diagram'}
                                    onClick={() => {
                                        setFolded(!isFolded);
                                    }}
                                />
                            </span>
                            {page.canReplay && (
                                <IconButton
                                    icon="replay"
                                    label="Replay"
                                    onClick={() => {
                                        send({ call: 'replay' });
                                    }}
                                />
                            )}
                        </Diagram>
                        {isInteractive && <Transport stage={stage} />}
                    </section>
                )}
            </main>
        </>
    );
}
