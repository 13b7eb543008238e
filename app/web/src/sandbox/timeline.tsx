// SPDX-License-Identifier: GPL-3.0-or-later
// Draws the engine's timeline. An invisible slider serves the keyboard and screen readers.
import { Fragment } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Cached, Contained } from '../components/cached';
import { IconButton } from '../components/icon';
import { positionOf, StepSlider } from '../components/transport';
import type { Command, Stage, Track } from '../protocol';
import { useStore } from '../store';

// The engine's pixels grow with the text.
const PIXELS_PER_REM = 16;
const rem = (x: number) => `${x / PIXELS_PER_REM}rem`;
const textScale = () =>
    parseFloat(getComputedStyle(document.documentElement).fontSize) / PIXELS_PER_REM;

function Marks({ track, reached }: { track: Track; reached: number }) {
    const { send } = useStore();
    const sends = (command: Command) => () => {
        send(command);
    };
    return (
        <div aria-hidden="true">
            {track.ticks.map(({ x, label }) => (
                <span key={x} class="tick" style={{ left: rem(x) }}>
                    {label}
                </span>
            ))}
            {track.flaws.map((x, index) => (
                <span key={index} class="flaw-mark" style={{ left: rem(x) }} />
            ))}
            {track.lanes.map(({ branch, from, to, name }) => (
                <span
                    key={branch}
                    class="lane"
                    title={name}
                    style={{ left: rem(from), width: rem(to - from) }}
                    onClick={sends({ call: 'branch', index: branch })}
                />
            ))}
            {track.milestones.map(({ step, x, ink, label, labelCenter }, index) => (
                <Fragment key={step}>
                    <span
                        class={index < reached ? 'diamond reached' : 'diamond'}
                        data-x={x}
                        style={{ left: rem(x), color: `var(--${ink})` }}
                    />
                    {label && (
                        <span
                            class={index === reached - 1 ? 'milestone latest' : 'milestone'}
                            style={{ left: rem(labelCenter) }}
                            onClick={sends({ call: 'seekTrack', step })}
                        >
                            {label}
                        </span>
                    )}
                </Fragment>
            ))}
        </div>
    );
}

export function Timeline({ stage, track }: { stage: Stage; track?: Track }) {
    const store = useStore();
    const handle = useRef<HTMLDivElement>(null);
    useLayoutEffect(() => {
        const element = handle.current;
        if (!element) return;
        const observer = new ResizeObserver(() => {
            if (store.view.kind === 'sandbox')
                store.send({ call: 'resizeTrack', width: element.clientWidth / textScale() });
        });
        observer.observe(element);
        // The handle also moves between steps, when no view arrives.
        const move = (x: number) => {
            element.style.setProperty('--x', rem(Math.round(x)));
        };
        store.onTimelineHandle = move;
        return () => {
            observer.disconnect();
            if (store.onTimelineHandle === move) store.onTimelineHandle = null;
        };
    }, [store]);
    const onPointer = (event: PointerEvent & { currentTarget: HTMLElement }) => {
        const { currentTarget: scale, target, pointerId } = event;
        if (!track || !(target instanceof HTMLElement) || target.matches('.milestone, .lane'))
            return;
        if (event.type === 'pointerdown' && event.button === 0) scale.setPointerCapture(pointerId);
        const x = (event.clientX - scale.getBoundingClientRect().left) / textScale();
        const { step, description } = store.query('trackPoint', {
            x: Number(target.dataset.x ?? x),
        });
        scale.title = description;
        if (scale.hasPointerCapture(pointerId)) store.send({ call: 'seekTrack', step });
    };
    const pageButton = (icon: 'back' | 'forward', label: string, step?: number) => (
        <span class="page-turn">
            {step !== undefined && (
                <IconButton
                    icon={icon}
                    label={label}
                    onClick={() => {
                        store.send({ call: 'seekTrack', step });
                    }}
                />
            )}
        </span>
    );
    const reached = track?.reached ?? 0;
    return (
        <Contained class="run-timeline">
            {pageButton('back', 'Earlier steps', track?.previousPage)}
            <div class="scale" onPointerDown={onPointer} onPointerMove={onPointer}>
                <StepSlider stage={stage} />
                <div ref={handle} class="rail" />
                <Cached by={[track, reached]}>
                    {track && <Marks track={track} reached={reached} />}
                </Cached>
            </div>
            {pageButton('forward', 'Later steps', track?.nextPage)}
            <span class="position">{positionOf(stage)}</span>
        </Contained>
    );
}
