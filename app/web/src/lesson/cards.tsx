// SPDX-License-Identifier: GPL-3.0-or-later
// The task on a lesson screen: a question, its feedback, or a goal.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { CommandButton } from '../components/command_button';
import { Dialog } from '../components/dialog';
import { ForfeitDialog } from '../components/forfeit_dialog';
import { Icon } from '../components/icon';
import { RichText } from '../components/rich_text';
import { SettingEditor } from '../components/setting';
import { useReference } from '../components/use_reference';
import { MisconceptionText } from '../library/reference';
import type { Feedback, Goal, Question, TextNode } from '../protocol';
import { useStore } from '../store';
import { AnswerResult, DecisionField } from './answer';

/** Scrolls a new message into view. */
function useReveal<T extends HTMLElement>(change: unknown) {
    const ref = useRef<T>(null);
    useLayoutEffect(() => {
        if (change) ref.current?.scrollIntoView({ block: 'nearest' });
    }, [change]);
    return ref;
}

function Hint({ nodes }: { nodes: TextNode[] }) {
    const ref = useReveal<HTMLDivElement>(nodes.length > 0 && JSON.stringify(nodes));
    return (
        <div ref={ref} role="status">
            <RichText nodes={nodes} className="hint" />
        </div>
    );
}

function ShowAnswer({ forfeit }: { forfeit: Question['forfeit'] }) {
    const { send } = useStore();
    const [isAsking, setAsking] = useState(false);
    const ask = () => {
        setAsking(true);
    };
    const close = () => {
        setAsking(false);
    };
    const reveal = () => {
        close();
        send({ call: 'reveal' });
    };
    return (
        <>
            <button type="button" class="link" onClick={forfeit ? ask : reveal}>
                I’m not sure, show me
            </button>
            {isAsking && forfeit && (
                <ForfeitDialog warning={forfeit} onConfirm={reveal} onCancel={close} />
            )}
        </>
    );
}

const MANY_CHOICES = 6;
const MAX_BRIEF_LENGTH = 12;

/** Such choices can share rows on a small screen. */
const areManyAndBrief = (choices: Question['choices']) =>
    choices.length >= MANY_CHOICES && choices.every(({ text }) => text.length <= MAX_BRIEF_LENGTH);

export function QuestionCard({ question }: { question: Question }) {
    const { send } = useStore();
    const { kind, choices, groups, check, isLocked } = question;
    const firstHintLabel = groups ? 'Show the rules' : 'Hint';
    const result = useReveal<HTMLDivElement>(JSON.stringify(check));
    // The field keeps the text as it is typed, so the engine supplies only its first value.
    const [restoredNumber] = useState(question.typed);
    const controls = useRef<HTMLFieldSetElement>(null);
    // The student's answer stays in view while its outcome plays.
    useLayoutEffect(() => {
        if (!isLocked) return;
        const answer = controls.current?.querySelector('label:has(:checked), input.large');
        answer?.scrollIntoView({ block: 'nearest' });
    }, [isLocked]);
    const takesSeveral = kind === 'some' || kind === 'order';
    return (
        <form
            class="task"
            onSubmit={(event) => {
                event.preventDefault();
                send({ call: 'primary' });
            }}
        >
            <RichText nodes={question.text} className={groups ? '' : 'question'} id="question" />
            {question.instruction && <p class="muted small">{question.instruction}</p>}
            <fieldset
                ref={controls}
                aria-labelledby="question"
                disabled={isLocked}
                class={`task-controls ${kind === 'click' ? 'row targets' : 'choices'}`}
                data-brief={areManyAndBrief(choices) || undefined}
            >
                {kind === 'number' && (
                    <input
                        class="large"
                        aria-label="Your answer"
                        placeholder="Enter a number"
                        inputMode="decimal"
                        maxLength={12}
                        defaultValue={restoredNumber}
                        autoComplete="off"
                        onInput={(event) => {
                            send({ call: 'type', text: event.currentTarget.value });
                        }}
                    />
                )}
                {groups?.map((group) => [
                    <h2 key={group.question} class="question">
                        {group.question}
                    </h2>,
                    group.decisions.map((decision) => (
                        <DecisionField key={decision.item} decision={decision} />
                    )),
                ])}
                {choices.map(({ index, text, rank }) => (
                    <label key={index} class={`choice ${kind === 'order' ? 'ranked' : ''}`}>
                        <input
                            type={takesSeveral ? 'checkbox' : 'radio'}
                            name="answer"
                            checked={rank > 0}
                            onChange={() => {
                                send({ call: 'pick', index });
                            }}
                        />
                        {kind === 'order' && <span class="rank">{rank > 0 && rank}</span>}
                        <span>{text}</span>
                    </label>
                ))}
                {question.none && (
                    <label class="choice">
                        <input
                            type="radio"
                            name="none"
                            class="no-choice"
                            checked={question.none.isChosen}
                            disabled={!question.none.isEnabled}
                            onChange={() => {
                                send({ call: 'pickNone' });
                            }}
                        />
                        <span>None of them</span>
                    </label>
                )}
            </fieldset>
            <div ref={result} role="status" class="task check">
                {check && <AnswerResult answer={check} />}
            </div>
            {/* With a submit button, Enter checks the answer. */}
            <button hidden disabled={isLocked} />
            {!isLocked && question.offersHelp && (
                <div class="row links">
                    {!check && <ShowAnswer forfeit={question.forfeit} />}
                    {question.hasHint && (
                        <button
                            type="button"
                            class="link"
                            onClick={() => {
                                send({ call: 'hint' });
                            }}
                        >
                            {question.hasNextHint ? 'Next hint' : firstHintLabel}
                        </button>
                    )}
                </div>
            )}
            <Hint nodes={question.hint} />
        </form>
    );
}

function MisconceptionDialog({ id, onClose }: { id: string; onClose: () => void }) {
    const store = useStore();
    const status = useReference();
    const found = useMemo(
        () => (status ? null : store.query('misconceptions', {}).find((one) => one.id === id)),
        [store, id, status],
    );
    if (!found && !status) return null;
    return (
        <Dialog
            title={found ? `Misconception: “${found.belief}”` : 'Misconception'}
            onClose={onClose}
        >
            {found ? <MisconceptionText misconception={found} /> : <p role="status">{status}</p>}
        </Dialog>
    );
}

interface FeedbackProps {
    feedback: Feedback;
    isNew: boolean;
    /** A practice or exam problem is reopened only for its explanation. */
    isProblem: boolean;
}

export function FeedbackCard({ feedback, isNew, isProblem }: FeedbackProps) {
    const { send } = useStore();
    const verdict = useRef<HTMLDivElement>(null);
    const [hasNote, setHasNote] = useState(feedback.note !== '');
    const [showsMisconception, setShowsMisconception] = useState(false);
    useLayoutEffect(() => {
        if (!isNew && !isProblem) return;
        verdict.current?.focus({ preventScroll: true });
        // The page first drops the compact layout that the question had.
        queueMicrotask(() => verdict.current?.scrollIntoView({ block: 'nearest' }));
    }, [isNew, isProblem]);
    return (
        <section class="task" aria-label="Feedback">
            <RichText nodes={feedback.text} className="question" />
            <div ref={verdict} tabIndex={-1} class="task">
                <AnswerResult answer={feedback} />
            </div>
            <div class="row links">
                {feedback.sheetToggle && (
                    <CommandButton kind="link" command={{ call: 'toggleSheet' }}>
                        {feedback.sheetToggle}
                    </CommandButton>
                )}
                {(!isNew || feedback.state === 'skipped') && (
                    <button
                        type="button"
                        class="link"
                        onClick={() => {
                            send({ call: 'tryAgain' });
                        }}
                    >
                        Try again
                    </button>
                )}
                {feedback.misconception && (
                    <button
                        type="button"
                        class="link"
                        onClick={() => {
                            setShowsMisconception(true);
                        }}
                    >
                        Common misconception
                    </button>
                )}
                {feedback.state === 'wrong' && !feedback.sheetToggle && (
                    <button
                        type="button"
                        class="link"
                        aria-expanded={hasNote}
                        onClick={() => {
                            setHasNote(true);
                        }}
                    >
                        Add a note
                    </button>
                )}
            </div>
            {hasNote && (
                <label class="field">
                    What did you miss?
                    <input
                        maxLength={300}
                        defaultValue={feedback.note}
                        onInput={(event) => {
                            send({ call: 'note', text: event.currentTarget.value });
                        }}
                    />
                </label>
            )}
            {showsMisconception && (
                <MisconceptionDialog
                    id={feedback.misconception}
                    onClose={() => {
                        setShowsMisconception(false);
                    }}
                />
            )}
        </section>
    );
}

const statusIcons = { met: 'check', failed: 'cross', pending: 'minus' } as const;
const statusNames = { met: 'Met', failed: 'Failed', pending: 'Not met yet' };

export function GoalCard({ goal }: { goal: Goal }) {
    const { send } = useStore();
    const result = useReveal<HTMLDivElement>(goal.result);
    return (
        <section class="task" aria-label="Goal">
            <RichText nodes={goal.text} className="question" />
            <div class="task-controls stack">
                <div class="row">
                    {goal.tools.map(({ index, label }) => (
                        <button
                            type="button"
                            class="accent"
                            key={index}
                            onClick={() => {
                                send({ call: 'tool', index });
                            }}
                        >
                            {label}
                        </button>
                    ))}
                </div>
                {goal.settings.map((setting) => (
                    <SettingEditor key={setting.dial} setting={setting} />
                ))}
            </div>
            <div class="row nowrap" data-goal-status>
                <p class="muted small grow" role="status">
                    {goal.summary}
                </p>
                <button
                    type="button"
                    class="link"
                    onClick={() => {
                        send({ call: 'rewind' });
                    }}
                >
                    Reset
                </button>
            </div>
            <ul class="plain">
                {goal.conditions.map(({ status, label, value, target }, index) => (
                    <li
                        key={index}
                        class={`condition ${status === 'met' ? 'right' : status === 'failed' ? 'wrong' : ''}`}
                    >
                        <span class="badge" role="img" aria-label={statusNames[status]}>
                            <Icon name={statusIcons[status]} />
                        </span>
                        <span class="grow">{label}</span>
                        <span class="measure">
                            {value && (
                                <span>
                                    <small>Now:</small> <strong>{value}</strong>
                                </span>
                            )}
                            {target && <small>Goal: {target}</small>}
                        </span>
                    </li>
                ))}
            </ul>
            <div ref={result} role="status">
                {goal.explanation.length > 0 && (
                    <RichText nodes={goal.explanation} className="hint right explained" />
                )}
                {goal.explanation.length === 0 && goal.result && (
                    <p class={`hint ${goal.isReached ? 'right' : 'wrong'}`}>{goal.result}</p>
                )}
            </div>
            <Hint nodes={goal.hint} />
        </section>
    );
}
