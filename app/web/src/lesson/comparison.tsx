// SPDX-License-Identifier: GPL-3.0-or-later
// "Test my answer": two runs side by side.
import { useState } from 'preact/hooks';
import { Diagram } from '../components/diagram';
import { IconButton } from '../components/icon';
import { Title } from '../components/shell';
import { useOverlay } from '../history';
import type { Comparison } from '../protocol';
import { useStore } from '../store';

export function ComparisonView({ comparison }: { comparison: Comparison }) {
    const { send } = useStore();
    const { frame, frames, isPlaying } = comparison;
    // A phone shows one run at a time.
    const [shownSide, setShownSide] = useState(1);
    const seek = (to: number) => {
        send({ call: 'seekComparison', frame: to });
    };
    const close = () => {
        send({ call: 'closeComparison' });
    };
    useOverlay(close);
    const isAtEnd = frame + 1 === frames;
    return (
        <main
            class="comparison"
            onKeyDown={(event) => {
                if (event.key === 'Escape') close();
            }}
        >
            <div class="comparison-body">
                <Title>{comparison.question}</Title>
                <div class="side-switch narrow-only" role="group" aria-label="Run to show">
                    {comparison.sides.map(({ title }, index) => (
                        <button
                            type="button"
                            key={title}
                            class="chip"
                            aria-pressed={index === shownSide}
                            onClick={() => {
                                setShownSide(index);
                            }}
                        >
                            {title}
                        </button>
                    ))}
                </div>
                {comparison.sides.map(({ title, heading, settings, narration }, index) => (
                    <section
                        key={title}
                        class={`side ${index === shownSide ? '' : 'wide-only'}`}
                        aria-label={title}
                    >
                        <Diagram slot={index + 1}>
                            <div class="grow">
                                <p class="caps wide-only">{title}</p>
                                <h2>{heading}</h2>
                                <p class="muted small">{settings}</p>
                                <p class="small side-step">{narration}</p>
                            </div>
                        </Diagram>
                    </section>
                ))}
            </div>
            <div
                class={`difference ${isAtEnd ? 'final' : ''}`}
                tabIndex={0}
                role="log"
                aria-label="Differences"
                aria-live={isPlaying ? 'off' : 'polite'}
            >
                <strong>{comparison.difference}</strong>
                <p class="muted">{comparison.remark}</p>
            </div>
            <div class="lesson-footer">
                <IconButton
                    icon="back"
                    label="Step back"
                    isDisabled={frame === 0}
                    onClick={() => {
                        seek(frame - 1);
                    }}
                />
                <IconButton
                    icon={isPlaying ? 'pause' : isAtEnd ? 'replay' : 'play'}
                    label={isPlaying ? 'Pause' : isAtEnd ? 'Replay' : 'Play'}
                    onClick={() => {
                        send({ call: 'playComparison' });
                    }}
                />
                <IconButton
                    icon="forward"
                    label="Step"
                    isDisabled={isAtEnd}
                    onClick={() => {
                        seek(frame + 1);
                    }}
                />
                <span class="muted small grow">
                    {frame + 1} of {frames}
                </span>
                <button type="button" class="primary" onClick={close}>
                    Continue
                </button>
            </div>
        </main>
    );
}
