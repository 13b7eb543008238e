// SPDX-License-Identifier: GPL-3.0-or-later
// What Inspect adds below the diagram: single steps, the other actions, the timeline and the speed.
import { Cached } from '../components/cached';
import { IconTool, type RunCommand, Tool } from '../components/commands';
import { Icon } from '../components/icon';
import { PACE_HELP } from '../components/transport';
import type { SandboxView } from '../protocol';
import { useStore } from '../store';
import { MoreActions } from './actions';
import { Timeline } from './timeline';

interface InspectBarProps {
    view: SandboxView;
    run: RunCommand;
    offersSavedRuns: boolean;
}

export function InspectBar({ view, run, offersSavedRuns }: InspectBarProps) {
    const { send } = useStore();
    const { stage, speeds } = view;
    return (
        <section class="inspect-bar" aria-label="Steps">
            <Cached by={[stage.step === 0, stage.canUndo, view.actions, view.hasPreviousRun]}>
                <div class="step-buttons">
                    <Tool id="back" run={run} isDisabled={stage.step === 0}>
                        <Icon name="back" />
                    </Tool>
                    <Tool id="step" run={run}>
                        <Icon name="forward" />
                    </Tool>
                    <IconTool id="undo" icon="undo" run={run} isDisabled={!stage.canUndo} />
                    <MoreActions view={view} offersSavedRuns={offersSavedRuns} />
                    <span class="touch-tools">
                        <IconTool id="items" icon="pointer" run={run} />
                        <IconTool id="enlarge" icon="enlarge" run={run} />
                    </span>
                </div>
            </Cached>
            <Timeline stage={stage} track={view.track} />
            <Cached by={[stage.pace, stage.speed, speeds]}>
                <div class="pacing">
                    <div class="segments" role="group" aria-label="Pace" title={PACE_HELP}>
                        {['Guided', 'Steady'].map((pace) => (
                            <button
                                type="button"
                                key={pace}
                                aria-pressed={pace === stage.pace}
                                onClick={() => {
                                    if (pace !== stage.pace) run('pace');
                                }}
                            >
                                {pace}
                            </button>
                        ))}
                    </div>
                    <select
                        aria-label="Speed"
                        title={stage.speedMeaning}
                        value={speeds.indexOf(stage.speed)}
                        onChange={(event) => {
                            send({ call: 'chooseSpeed', index: Number(event.currentTarget.value) });
                        }}
                    >
                        {speeds.map((speed, index) => (
                            <option key={index} value={index}>
                                {speed}×
                            </option>
                        ))}
                        {!speeds.includes(stage.speed) && (
                            <option value={-1} disabled>
                                {stage.speed}×
                            </option>
                        )}
                    </select>
                </div>
            </Cached>
        </section>
    );
}
