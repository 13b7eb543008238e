// SPDX-License-Identifier: GPL-3.0-or-later
// The controls that the audience's window and the presenter view have in common.
import type { ComponentProps } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { Icon, IconButton, type IconName } from '../../components/icon';
import { useOverlay } from '../../history';
import type { SandboxUpdate, SandboxView } from '../../protocol';
import { SidePanel } from '../../sandbox/panels';
import { MainActions, MoreActions } from '../../sandbox/actions';
import { completeView, useStore } from '../../store';
import type { Run } from './keys';
import type { Show, Votes } from './protocol';
import { letterOf } from './slide';

export interface ControlProps {
    show: Show;
    run: Run;
}

export function Tool({
    id,
    label,
    run,
    isOn,
    icon,
}: {
    id: string;
    label: string;
    run: Run;
    isOn?: boolean;
    icon?: IconName;
}) {
    return (
        <button
            type="button"
            aria-pressed={isOn}
            {...(icon && { class: 'square', title: label, 'aria-label': label })}
            onClick={() => {
                run(id);
            }}
        >
            {icon ? <Icon name={icon} /> : label}
        </button>
    );
}

function PlayButton({ show: { view }, run }: ControlProps) {
    return (
        <IconTool
            id="play"
            icon={view.isPlaying ? 'pause' : 'play'}
            label={view.isPlaying ? 'Pause' : 'Play'}
            run={run}
        />
    );
}

export function CommonTools({ show, run }: ControlProps) {
    const { view, tools } = show;
    const unit = view.mode === 'slide' ? 'slide' : 'milestone';
    return (
        <>
            <IconTool id="back" icon="back" label={`Previous ${unit}`} run={run} />
            <button
                type="button"
                class="slide-position"
                title="Go to slide"
                aria-haspopup="dialog"
                disabled={show.slides.length === 0}
                onClick={() => {
                    run('slides');
                }}
            >
                {view.position}
            </button>
            <IconTool id="forward" icon="forward" label={`Next ${unit}`} run={run} />
            {view.isLive && <PlayButton show={show} run={run} />}
            {view.actions.map(({ command, label, tooltip, isEnabled }) => (
                <button
                    key={command}
                    type="button"
                    class="present-action"
                    title={tooltip}
                    disabled={!isEnabled}
                    onClick={() => {
                        run(command);
                    }}
                >
                    {label}
                </button>
            ))}
            <Tool
                id="whatIf"
                label={view.mode === 'slide' ? 'What if' : 'Settings'}
                run={run}
                isOn={view.sandbox !== undefined}
            />
            <Tool id="pen" icon="pen" label="Pen" run={run} isOn={tools.hasPen} />
            {tools.strokes.length > 0 && <Tool id="clearPen" label="Erase" run={run} />}
            {tools.zoom && <Tool id="fit" label="Zoom to fit" run={run} />}
            <Tool id="black" icon="screenOff" label="Black screen" run={run} isOn={view.isBlack} />
        </>
    );
}

export function WhatIfBar({ show, run }: ControlProps) {
    return (
        <div class="what-if-bar" role="group" aria-label="What if">
            <p class="grow">
                <strong>What if?</strong> {show.view.whatIfHint}
            </p>
            <IconTool id="stepBack" icon="back" label="Step back" run={run} />
            <PlayButton show={show} run={run} />
            <Tool id="step" label="Step" run={run} />
            <IconTool id="undo" icon="undo" label="Undo" run={run} />
            <button
                type="button"
                class="primary"
                onClick={() => {
                    run('return');
                }}
            >
                Return to the slide
            </button>
        </div>
    );
}

export function WhatIfPanel({ sandbox, run }: { sandbox: SandboxUpdate; run: Run }) {
    const view = completeView(sandbox) as SandboxView;
    useOverlay(() => {
        run('whatIf');
    });
    return (
        <aside class="what-if-panel" aria-label="Actions, flaws and settings">
            <div class="row nowrap">
                <p class="grow muted small">Click or drag in the diagram, or choose an action.</p>
                <IconTool id="whatIf" icon="cross" label="Close the panel" run={run} />
            </div>
            <div class="actions" role="group" aria-label="Actions">
                <MainActions view={view} />
                <MoreActions view={view} />
                {sandbox.canSetUp && <Tool id="setUp" label="Set up" run={run} />}
            </div>
            {sandbox.status.isViolated && <p class="bad small">{sandbox.status.text}</p>}
            <SidePanel view={view} isOpen onOpenChange={() => undefined} />
        </aside>
    );
}

function VoteField({ votes, round, choice }: { votes: Votes; round: number; choice: number }) {
    const { send } = useStore();
    const input = useRef<HTMLInputElement>(null);
    const count = votes.counts[round]?.[choice] ?? null;
    const letter = letterOf(choice);
    const name = `${letter}, round ${round + 1}`;
    const set = (value: number | null) => {
        send({ call: 'setVotes', round, choice, count: value });
    };
    // A late reply from the other window must not disturb the typing.
    useLayoutEffect(() => {
        const field = input.current;
        if (field && !(field === document.activeElement && document.hasFocus()))
            field.value = String(count ?? '');
    });
    return (
        <span class={`vote ${votes.round === round && votes.choice === choice ? 'current' : ''}`}>
            <strong onClick={() => input.current?.focus()}>{letter}</strong>
            <button
                type="button"
                tabIndex={-1}
                aria-label={`Remove a vote for ${name}`}
                onClick={() => {
                    set(count ? count - 1 : null);
                }}
            >
                <Icon name="minus" />
            </button>
            <input
                ref={input}
                aria-label={`Votes for ${name}`}
                inputMode="numeric"
                maxLength={3}
                autoComplete="off"
                onFocus={(event) => {
                    event.currentTarget.select();
                    send({ call: 'selectVotes', choice, round });
                }}
                onInput={({ currentTarget: field }) => {
                    field.value = field.value.replace(/\D/g, '');
                    set(field.value ? Number(field.value) : null);
                }}
            />
            <button
                type="button"
                tabIndex={-1}
                aria-label={`Add a vote for ${name}`}
                onClick={() => {
                    set((count ?? 0) + 1);
                }}
            >
                <Icon name="plus" />
            </button>
        </span>
    );
}

export function VoteEntry({ votes }: { votes: Votes }) {
    return (
        <div
            class="votes"
            role="group"
            aria-label="Votes"
            onKeyDown={({ key, target, currentTarget }) => {
                if (key !== 'Enter') return;
                const fields = [...currentTarget.querySelectorAll('input')];
                fields[fields.findIndex((field) => field === target) + 1]?.focus();
            }}
        >
            {votes.counts.map((counts, round) => (
                <div key={round} class="row">
                    <span class="muted small">Round {round + 1}</span>
                    {counts.map((_, choice) => (
                        <VoteField key={choice} votes={votes} round={round} choice={choice} />
                    ))}
                </div>
            ))}
        </div>
    );
}

export function SlideChooser({
    show: { slides },
    onChoose,
}: {
    show: Show;
    onChoose?: () => void;
}) {
    const { send } = useStore();
    const list = useRef<HTMLOListElement>(null);
    const current = slides.findIndex(({ isCurrent }) => isCurrent);
    useEffect(() => {
        const entry = list.current?.querySelector<HTMLElement>('[aria-current=true]');
        entry?.scrollIntoView({ block: 'center' });
        if (entry?.closest('dialog')) entry.focus();
    }, [current]);
    return (
        <ol ref={list} class="plain slide-list" aria-label="Slides">
            {slides.map(({ number, title, isScenario, isCurrent }, index) => (
                <li key={index}>
                    <button
                        type="button"
                        class="entry"
                        aria-current={isCurrent}
                        onClick={() => {
                            onChoose?.();
                            send({ call: 'openSlideEntry', index });
                        }}
                    >
                        <span>{number}</span> {isScenario ? `Scenario: ${title}` : title}
                    </button>
                </li>
            ))}
        </ol>
    );
}

type IconToolProps = Omit<ComponentProps<typeof IconButton>, 'onClick'> &
    Pick<ComponentProps<typeof Tool>, 'id' | 'run'>;

export function IconTool({ id, run, ...button }: IconToolProps) {
    return (
        <IconButton
            {...button}
            onClick={() => {
                run(id);
            }}
        />
    );
}
