// SPDX-License-Identifier: GPL-3.0-or-later
// "Test my answer": two runs side by side.
import { Diagram } from '../components/diagram';
import { IconButton } from '../components/icon';
import { Title } from '../components/shell';
import type { Comparison } from '../protocol';
import { useStore } from '../store';

export function ComparisonView({ comparison }: { comparison: Comparison }) {
    const { send } = useStore();
    const { frame, frames, isPlaying } = comparison;
    const seek = (to: number) => {
        send({ call: 'seekComparison', frame: to });
    };
    const close = () => {
        send({ call: 'closeComparison' });
    };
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
                {comparison.sides.map(({ title, heading, settings }, index) => (
                    <section key={title} class="side" aria-label={title}>
                        <Diagram slot={index + 1}>
                            <div class="grow">
                                <p class="caps">
                                    {title}
                                    <span class="stacked-only">
                                        {' '}
                                        ({index === 0 ? 'left' : 'right'})
                                    </span>
                                </p>
                                <h2>{heading}</h2>
                                <p class="muted small">{settings}</p>
                            </div>
                        </Diagram>
                    </section>
                ))}
            </div>
            <div
                class="difference"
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
