// SPDX-License-Identifier: GPL-3.0-or-later
// One screen of a lesson or a problem: the text and its task beside the diagram.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { CommandButton } from '../components/command_button';
import { Diagram } from '../components/diagram';
import { Icon, IconButton } from '../components/icon';
import { RichText } from '../components/rich_text';
import { Title } from '../components/shell';
import { Narration, Transport } from '../components/transport';
import { pushEntry } from '../history';
import { revealInPlatformFrame } from '../platform_frame';
import type { Page } from '../protocol';
import { FROM_LESSON, links, navigate, packScript, runLink } from '../routes';
import { SetUpPage } from '../sandbox/set_up';
import { prefersStill, useStore } from '../store';
import { FeedbackCard, GoalCard, QuestionCard } from './cards';
import { ComparisonView } from './comparison';
import { useTaskFit, withoutTask } from './task_fit';

function Experiment({ page }: { page: Page }) {
    const store = useStore();
    const openSandbox = async () => {
        const link = await runLink(store.query('script', {}));
        if (link) navigate(link);
        else store.complain('This run is too large to open in the sandbox.');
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

function OpenInCompare({ source }: { source: string }) {
    const open = async () => {
        const link = links.compare(await packScript(source));
        await pushEntry(FROM_LESSON, link);
        navigate(link);
    };
    if (!useStore().canTeach) return null;
    return (
        <p>
            <button type="button" onClick={() => void open()}>
                Open in Compare
            </button>
        </p>
    );
}

interface PageProps {
    page: Page;
    /** What a practice problem tests. */
    skill?: string | undefined;
    /** About the exam or practice set as a whole. */
    note?: string | undefined;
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

function Reading({ page, skill, note }: PageProps) {
    // False for a question that was answered on an earlier visit.
    const wasAsked = useRef(false);
    if (page.question && !page.question.isLocked) wasAsked.current = true;
    return (
        <div class="reading">
            <Title>{page.heading}</Title>
            {skill && <p class="muted small">{skill}</p>}
            {note && <p class="hint">{note}</p>}
            {page.errors.map((error) => (
                <p key={error} class="hint wrong">
                    This page has an error. {error}
                </p>
            ))}
            <RichText nodes={page.text} />
            {page.hasLeft && <Experiment page={page} />}
            {page.question && <QuestionCard question={page.question} />}
            {page.feedback && (
                <FeedbackCard
                    feedback={page.feedback}
                    isNew={wasAsked.current}
                    isProblem={skill !== undefined}
                />
            )}
            {page.goal && !page.hasLeft && <GoalCard goal={page.goal} />}
            {page.chartSource && <OpenInCompare source={page.chartSource} />}
            {page.canSetUp && (
                <p>
                    <CommandButton kind="link" command={{ call: 'openSetUp' }}>
                        Set up your own starting state
                    </CommandButton>
                </p>
            )}
        </div>
    );
}

/** The reading pane, if it has text, choices or controls below the fold. */
function paneWithMore(): Element | null {
    const pane = document.querySelector('.reading');
    const content =
        pane?.querySelectorAll('.prose, .choices, .condition, form .links, .task-controls') ?? [];
    const fold = (pane?.getBoundingClientRect().bottom ?? 0) + 4;
    return [...content].some((part) => part.getBoundingClientRect().bottom > fold) ? pane : null;
}

/** Scrolls down by one screen. */
function showMore() {
    const pane = paneWithMore();
    pane?.scrollBy({
        top: pane.clientHeight * 0.9,
        behavior: prefersStill.matches ? 'auto' : 'smooth',
    });
}

function useHasMore(page: Page): boolean {
    const [hasMore, setHasMore] = useState(false);
    const { visit, hasLeft } = page;
    const hasTask = (page.question ?? page.goal) !== undefined;
    const isSettingUp = page.setUp !== undefined;
    const hasFeedback = page.feedback !== undefined;
    useLayoutEffect(() => {
        setHasMore(false);
        const pane = document.querySelector('.reading');
        if (!pane) return;
        let frame = 0;
        // The button resizes the pane, which must not happen inside the observer's callback.
        const update = () => {
            cancelAnimationFrame(frame);
            frame = requestAnimationFrame(() => {
                setHasMore(paneWithMore() !== null);
            });
        };
        const observer = new ResizeObserver(update);
        for (const part of [pane, ...pane.children]) observer.observe(part);
        pane.addEventListener('scroll', update);
        return () => {
            cancelAnimationFrame(frame);
            observer.disconnect();
            pane.removeEventListener('scroll', update);
        };
    }, [visit, hasLeft, hasTask, hasFeedback, isSettingUp, page.isWatching]);
    return hasMore && !page.question?.isLocked;
}

function MoreBelow() {
    return (
        <button type="button" class="more-below accent" tabIndex={-1} onClick={showMore}>
            More below
            <Icon name="down" />
        </button>
    );
}

export function LessonPage({ page: wholePage, skill, note }: PageProps) {
    const fit = useTaskFit(wholePage);
    const page = fit.showsOnlyText ? withoutTask(wholePage) : wholePage;
    const { send } = useStore();
    const hasMore = useHasMore(page);
    const isText = !page.question && !page.feedback && !page.goal;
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
    // A bar would take the row of "I’m not sure", and this footer has room to spare.
    const hasFooterRoom = page.question !== undefined && !page.secondary && !page.canSkip;
    const isInteractive = page.goal !== undefined || page.hasLeft;
    if (page.setUp) return <SetUpPage setUp={page.setUp} />;
    return (
        <>
            {comparison && <ComparisonView comparison={comparison} />}
            <main
                ref={fit.ref}
                class={`lesson ${isFolded ? 'folded' : ''} ${stage ? '' : 'text-only'}`}
                hidden={isComparing}
                data-sheet={stage?.showsSheet}
                data-watching={page.isWatching || undefined}
            >
                <Reading key={page.visit} page={page} skill={skill} note={note} />
                {hasMore && !hasFooterRoom && <MoreBelow />}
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
                    <span class="grow muted small" aria-live="polite">
                        {page.isWatching && 'Watch the diagram.'}
                    </span>
                    {hasMore && hasFooterRoom && <MoreBelow />}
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
                            if (isText && paneWithMore()) showMore();
                            else if (fit.showsOnlyText) fit.showTask();
                            else send({ call: 'primary' });
                        }}
                    >
                        {isText && hasMore ? 'Read more' : page.primary}
                    </button>
                </div>
                {stage && (
                    <section class="stage" aria-label="Simulation">
                        <Diagram hasActions={isInteractive} takesAnswers={stage.takesAnswers}>
                            <p class="grow small">{page.chartResult}</p>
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
                        <Narration stage={stage} />
                        {isInteractive && !isComparing && <Transport stage={stage} />}
                    </section>
                )}
            </main>
        </>
    );
}
