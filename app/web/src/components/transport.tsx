// SPDX-License-Identifier: GPL-3.0-or-later
// The narration and the playback controls below a diagram.
import type { Command, Stage } from '../protocol';
import { useStore } from '../store';
import { Cached, Contained } from './cached';
import { HistoryButton } from './command_button';
import { IconTool, Tool, useShortcuts } from './commands';
import { Icon, IconButton } from './icon';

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

export const PACE_HELP = 'Guided pauses at milestones. Steady runs the clock evenly.';

/** The requests behind the command table's ids, in lessons and in the sandbox. */
export const playbackRequests: Record<string, Command> = {
    play: { call: 'play' },
    step: { call: 'step' },
    back: { call: 'stepBack' },
    start: { call: 'seek', step: 0 },
    faster: { call: 'faster' },
    slower: { call: 'slower' },
    pace: { call: 'pace' },
};

export const positionOf = (stage: Stage) => `Step ${stage.step} · ${stage.time}`;

export function StepSlider({ stage }: { stage: Stage }) {
    const { send } = useStore();
    return (
        <input
            type="range"
            aria-label="Timeline"
            aria-valuetext={positionOf(stage)}
            min={0}
            max={stage.steps}
            value={stage.step}
            onInput={(event) => {
                send({ call: 'seek', step: event.currentTarget.valueAsNumber });
            }}
        />
    );
}

/** A lesson's controls, which have less room than the sandbox's footer. */
export function Transport({ stage }: { stage: Stage }) {
    const store = useStore();
    const { send } = store;
    const workOf = (id: string) => {
        const request = playbackRequests[id];
        return request && send.bind(null, request);
    };
    const run = (id: string) => workOf(id)?.();
    useShortcuts(workOf);
    return (
        <div class="transport" role="group" aria-label="Playback">
            <Cached by={[stage.step === 0, stage.isPlaying, stage.canUndo]}>
                <IconTool id="start" icon="start" run={run} isDisabled={stage.step === 0} />
                <IconTool id="back" icon="back" run={run} isDisabled={stage.step === 0} />
                <IconButton
                    icon={stage.isPlaying ? 'pause' : 'play'}
                    label={stage.isPlaying ? 'Pause' : store.command('play').button}
                    onClick={() => run('play')}
                />
                <Tool id="step" kind="accent" run={run}>
                    <Icon name="forward" />
                </Tool>
                <HistoryButton call="undo" isEnabled={stage.canUndo} />
            </Cached>
            <Contained class="timeline">
                <div class="track">
                    <StepSlider stage={stage} />
                    {stage.flawedSteps.map((step) => (
                        <span
                            key={step}
                            class="flaw-mark"
                            style={{ '--at': String(step / stage.steps) }}
                        />
                    ))}
                </div>
                <span class="position">{positionOf(stage)}</span>
            </Contained>
            <Cached by={[stage.speed, stage.pace]}>
                <div class="speed" role="group" aria-label="Speed" title={stage.speedMeaning}>
                    <IconTool id="slower" icon="minus" run={run} />
                    <button
                        type="button"
                        class="pace"
                        title={PACE_HELP}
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
                    <IconTool id="faster" icon="plus" run={run} />
                </div>
            </Cached>
        </div>
    );
}
