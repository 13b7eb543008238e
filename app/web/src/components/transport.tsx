// SPDX-License-Identifier: GPL-3.0-or-later
// The controls below a diagram, and its sentence for screen readers.
import type { CueControls, Stage } from '../protocol';
import { useStore } from '../store';
import { Cached, Contained } from './cached';
import { HistoryButton } from './command_button';
import { IconTool, type RunCommand, Tool, useShortcuts } from './commands';
import { Icon, IconButton } from './icon';

/** The callout is part of the picture. A screen reader speaks each paragraph when it is added. */
export function Narration({ stage: { sentence, reason } }: { stage: Stage }) {
    return (
        <div class="narration unseen" role="log" aria-label="Narration">
            {[sentence, reason].map((text) => text && <p key={text}>{text}</p>)}
        </div>
    );
}

/** Dots or a bar. An invisible slider on top of them takes all input. */
function CueProgress({ bar: { reached, cues }, hasDots }: CueControls) {
    const { send } = useStore();
    const share = cues > 1 ? Math.max(0, reached - 1) / (cues - 1) : reached;
    return (
        <div class="cue-progress">
            <div class={hasDots ? 'dots' : 'meter'} style={{ '--share': String(share) }}>
                {Array.from({ length: hasDots ? cues : 0 }, (_, index) => (
                    <i key={index} class={index < reached ? 'reached' : ''} />
                ))}
                <input
                    type="range"
                    aria-label="Progress"
                    aria-valuetext={`${reached} of ${cues}`}
                    min={1}
                    max={cues}
                    value={reached}
                    disabled={cues === 0}
                    onInput={(event) => {
                        send({ call: 'goToCue', index: event.currentTarget.valueAsNumber - 1 });
                    }}
                />
            </div>
        </div>
    );
}

/** Back, the progress, Next and Play. */
export function CueButtons({ cues, run }: { cues: CueControls; run: RunCommand }) {
    const { nextLabel, canGoBack, canGoOn, isPlaying } = cues.bar;
    return (
        <Cached by={cues}>
            <Tool id="previous" run={run} isDisabled={!canGoBack}>
                <Icon name="back" />
            </Tool>
            <CueProgress {...cues} />
            <Tool id="next" kind="primary" run={run} label={nextLabel} isDisabled={!canGoOn}>
                <Icon name="forward" />
            </Tool>
            <Tool
                id="play"
                kind={isPlaying ? 'quiet pause' : 'quiet'}
                run={run}
                label={isPlaying ? 'Pause' : undefined}
            >
                <Icon name={isPlaying ? 'pause' : 'play'} />
            </Tool>
        </Cached>
    );
}

/** Gives the keys of the commands that need only the simulation, while `isActive` holds. */
export function usePlaybackShortcuts(isActive = () => true): void {
    const store = useStore();
    useShortcuts((id) =>
        store.command(id).hasAction && isActive() ? store.perform.bind(null, id) : undefined,
    );
}

export const PACE_HELP = 'Guided pauses at milestones. Steady runs the clock evenly.';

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

/** The controls for a lesson's goal, in which the learner moves by step. */
export function Transport({ stage }: { stage: Stage }) {
    const store = useStore();
    const run = store.perform;
    usePlaybackShortcuts();
    return (
        <div class="transport" role="group" aria-label="Playback">
            <Cached by={[stage.step === 0, stage.isPlaying, stage.canUndo]}>
                <IconTool id="start" icon="start" run={run} isDisabled={stage.step === 0} />
                <IconTool id="back" icon="back" run={run} isDisabled={stage.step === 0} />
                <IconButton
                    icon={stage.isPlaying ? 'pause' : 'play'}
                    label={stage.isPlaying ? 'Pause' : store.command('play').button}
                    onClick={() => {
                        run('play');
                    }}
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
                            run('pace');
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
