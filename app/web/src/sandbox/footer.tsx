// SPDX-License-Identifier: GPL-3.0-or-later
// The headline, the playback controls and the timeline.
import { Cached } from '../components/cached';
import { IconTool, type RunCommand, Tool } from '../components/commands';
import { Icon } from '../components/icon';
import { Narration, PACE_HELP } from '../components/transport';
import type { SandboxView } from '../protocol';
import { useStore } from '../store';
import { Timeline } from './timeline';

export function SandboxFooter({ view, run }: { view: SandboxView; run: RunCommand }) {
    const { send } = useStore();
    const { stage, speeds } = view;
    return (
        <section class="sandbox-footer" aria-label="Playback">
            <div class="headline">
                <Narration stage={stage} />
                <Cached by={stage.canExplain}>
                    <Tool id="why" kind="why link" run={run} isDisabled={!stage.canExplain} />
                    <span class="touch-tools">
                        <IconTool id="items" icon="pointer" run={run} />
                        <IconTool id="enlarge" icon="enlarge" run={run} />
                    </span>
                </Cached>
            </div>
            <Cached by={[stage.step === 0, stage.isPlaying, stage.canUndo]}>
                <div class="play-buttons">
                    <Tool id="back" run={run} isDisabled={stage.step === 0}>
                        <Icon name="back" />
                    </Tool>
                    <Tool
                        id="play"
                        kind="primary"
                        run={run}
                        label={stage.isPlaying ? 'Pause' : undefined}
                    >
                        <Icon name={stage.isPlaying ? 'pause' : 'play'} />
                    </Tool>
                    <Tool id="step" run={run}>
                        <Icon name="forward" />
                    </Tool>
                    <Tool id="next" run={run}>
                        <Icon name="diamond" />
                    </Tool>
                    <IconTool id="undo" icon="undo" run={run} isDisabled={!stage.canUndo} />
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
