// SPDX-License-Identifier: GPL-3.0-or-later
// The narration and the playback controls below a diagram.
import { useEffect } from 'preact/hooks';
import type { Command, Stage } from '../protocol';
import { useStore } from '../store';
import { Cached, Contained } from './cached';
import { HistoryButton } from './command_button';
import { Icon, IconButton, type IconName } from './icon';

/** Long text is cut off until it has the focus. While the run plays, it is not read aloud. */
export function Narration({ stage }: { stage: Stage }) {
    return (
        <Contained class="narration-box">
            <div
                class="narration"
                style={{ '--ink': `var(--${stage.ink})` }}
                tabIndex={0}
                role="log"
                aria-label="Narration"
                aria-live={stage.isPlaying ? 'off' : 'polite'}
                aria-atomic="true"
            >
                <strong>{stage.what}</strong>{' '}
                {stage.why && (
                    <>
                        <span>{stage.why}</span>
                        <i aria-hidden="true">More</i>
                    </>
                )}
            </div>
        </Contained>
    );
}

/** Keeps its place while there is nothing to explain, so that the narration does not move. */
export function WhyButton({ stage }: { stage: Stage }) {
    const { send } = useStore();
    return (
        <button
            type="button"
            class="why"
            title="Replay the events that led to this"
            disabled={!stage.canExplain}
            onClick={() => {
                send({ call: 'explain' });
            }}
        >
            Why?
        </button>
    );
}

const shortcuts: Partial<Record<string, Command>> = {
    ArrowRight: { call: 'step' },
    ArrowLeft: { call: 'stepBack' },
    ' ': { call: 'play' },
};

export function Transport({ stage }: { stage: Stage }) {
    const { send } = useStore();
    useEffect(() => {
        const onKeyDown = (event: KeyboardEvent) => {
            const command = shortcuts[event.key];
            const controls =
                event.key === ' '
                    ? 'input:not([type=range]), button, summary, [role=button]'
                    : 'input';
            const owners = `${controls}, select, dialog, .enlarged, [role=tab]`;
            const isTaken = event.target instanceof Element && event.target.closest(owners);
            if (!command || isTaken || event.altKey || event.ctrlKey || event.metaKey) return;
            event.preventDefault();
            send(command);
        };
        addEventListener('keydown', onKeyDown);
        return () => {
            removeEventListener('keydown', onKeyDown);
        };
    }, [send]);
    const control = (icon: IconName, label: string, command: Command, isDisabled = false) => (
        <IconButton
            icon={icon}
            label={label}
            isDisabled={isDisabled}
            onClick={() => {
                send(command);
            }}
        />
    );
    const position = `Step ${stage.step} · ${stage.time}`;
    return (
        <div class="transport" role="group" aria-label="Playback">
            <Cached by={[stage.step === 0, stage.isPlaying, stage.canUndo]}>
                {control('start', 'Go to start', { call: 'seek', step: 0 }, stage.step === 0)}
                {control('back', 'Step back', { call: 'stepBack' }, stage.step === 0)}
                {control(stage.isPlaying ? 'pause' : 'play', stage.isPlaying ? 'Pause' : 'Play', {
                    call: 'play',
                })}
                <button
                    type="button"
                    class="accent"
                    onClick={() => {
                        send({ call: 'step' });
                    }}
                >
                    Step
                    <Icon name="forward" />
                </button>
                <HistoryButton call="undo" isEnabled={stage.canUndo} />
            </Cached>
            <Contained class="timeline">
                <div class="track">
                    <input
                        type="range"
                        aria-label="Timeline"
                        aria-valuetext={position}
                        min={0}
                        max={stage.steps}
                        value={stage.step}
                        onInput={(event) => {
                            send({ call: 'seek', step: event.currentTarget.valueAsNumber });
                        }}
                    />
                    {stage.flawedSteps.map((step) => (
                        <span
                            key={step}
                            class="flaw-mark"
                            style={{ '--at': String(step / stage.steps) }}
                        />
                    ))}
                </div>
                <span class="position">{position}</span>
            </Contained>
            <Cached by={[stage.speed, stage.pace]}>
                <div class="speed" role="group" aria-label="Speed" title={stage.speedMeaning}>
                    {control('minus', 'Slower', { call: 'slower' })}
                    <button
                        type="button"
                        class="pace"
                        title="Guided pauses at milestones. Steady runs the clock evenly."
                        onClick={() => {
                            send({ call: 'pace' });
                        }}
                    >
                        <span aria-live="polite">
                            {stage.pace}
                            <br />
                            {stage.speed}×
                        </span>
                    </button>
                    {control('plus', 'Faster', { call: 'faster' })}
                </div>
            </Cached>
        </div>
    );
}
