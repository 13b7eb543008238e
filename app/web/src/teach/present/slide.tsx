// SPDX-License-Identifier: GPL-3.0-or-later
// A slide: its page, the live diagram, and whatever the presenter draws over them.
import { useLayoutEffect } from 'preact/hooks';
import { DiagramCanvas, useMarks } from '../../components/diagram';
import type { DiagramUpdate } from '../../protocol';
import { useGestures } from './gestures';
import { PredictionCard } from './prediction';
import type { Area, Picture, Point, PresentView, Show } from './protocol';

const SPOTLIGHT_RADIUS = 115;
// The strips at the top and the bottom in which app/slides/placement.cpp draws no diagram.
const DECK_STRIPS = { title: 68, footer: 54 };
const RUN_STRIPS = { title: 58, footer: 44 };

export const letterOf = (choice: number) => String.fromCharCode('A'.charCodeAt(0) + choice);

/** WebKitGTK rounds each glyph's width, so text can run into the bold word that follows it. */
function fitTextRuns(svg: SVGSVGElement) {
    for (const next of svg.querySelectorAll('[data-i^="slide-"] > text + text')) {
        const run = next.previousElementSibling as SVGTextElement;
        if (run.getAttribute('y') !== next.getAttribute('y') || run.hasAttribute('text-anchor'))
            continue;
        const space = Number(next.getAttribute('x')) - Number(run.getAttribute('x'));
        if (space <= 0 || run.getComputedTextLength() <= space + 1) continue;
        run.setAttribute('textLength', String(space));
        run.setAttribute('lengthAdjust', 'spacingAndGlyphs');
    }
}

export function SlidePicture({ picture, view }: { picture: Picture; view: PresentView }) {
    const ref = useMarks(picture.marks, picture.time);
    useLayoutEffect(() => {
        void document.fonts.ready.then(() => {
            if (ref.current) fitTextRuns(ref.current);
        });
    }, [ref, picture]);
    return (
        <svg
            ref={ref}
            class="slide-page"
            viewBox={`0 0 ${view.size.join(' ')}`}
            style={{ background: view.ground }}
            aria-hidden="true"
        />
    );
}

interface SlideProps {
    show: Show;
    /** Set in the audience's window, where the keyboard can also reach the diagram's items. */
    onUpdate?: (update: DiagramUpdate) => void;
}

function Ink({
    view: {
        size: [width, height],
    },
    tools,
}: Pick<Show, 'view' | 'tools'>) {
    return (
        <svg
            class={`slide-ink ${tools.hasPen ? 'has-pen' : ''}`}
            viewBox={`0 0 ${width} ${height}`}
            aria-hidden="true"
        >
            {tools.strokes.map((stroke, index) => (
                <polyline key={index} points={stroke.join(' ')} />
            ))}
            {tools.spotlight && (
                <circle
                    cx={tools.spotlight[0]}
                    cy={tools.spotlight[1]}
                    r={SPOTLIGHT_RADIUS + width}
                    stroke-width={2 * width}
                />
            )}
        </svg>
    );
}

/** Shows a slide number while it is typed. */
export function SlidePrompt({ view }: { view: PresentView }) {
    return view.prompt ? (
        <p class="slide-prompt" role="status">
            {view.prompt}
        </p>
    ) : null;
}

export function Slide({ show, onUpdate }: SlideProps) {
    const { view, page, tools, act } = show;
    const [width, height] = view.size;
    const { scale, origin } = tools.zoom ?? { scale: 1, origin: [0, 0] };
    const gestures = useGestures(show);
    const percent = (part: number, whole: number) => `${(100 * part) / whole}%`;
    const placed = (area: Area) => ({
        left: percent(area[0], width),
        top: percent(area[1], height),
        width: percent(area[2], width),
        height: percent(area[3], height),
    });
    const pointOf = (event: PointerEvent & { currentTarget: Element }): Point => {
        const box = event.currentTarget.getBoundingClientRect();
        const ratio = width / box.width;
        return [Math.round((event.x - box.x) * ratio), Math.round((event.y - box.y) * ratio)];
    };
    const strips = view.count > 0 ? DECK_STRIPS : RUN_STRIPS;
    const shape = {
        '--slide-ratio': String(width / height),
        '--title-share': String(strips.title / height),
        '--footer-share': String(strips.footer / height),
    };
    return (
        <div class={`slide-frame ${tools.zoom ? 'zoomed' : ''}`} {...gestures}>
            <div class="slide-area" style={shape}>
                <div
                    class="live-slide"
                    style={placed([
                        origin[0] * (1 - scale),
                        origin[1] * (1 - scale),
                        width * scale,
                        height * scale,
                    ])}
                    onPointerLeave={() => {
                        act({ kind: 'leave' });
                    }}
                    onPointerDown={(event) => {
                        if (!tools.hasPen || !event.isPrimary || event.button !== 0) return;
                        event.currentTarget.setPointerCapture(event.pointerId);
                        act({ kind: 'startStroke', at: pointOf(event) });
                    }}
                    onPointerMove={(event) => {
                        if (!event.isPrimary) return;
                        const isDrawing =
                            tools.hasPen && event.currentTarget.hasPointerCapture(event.pointerId);
                        act({ kind: isDrawing ? 'draw' : 'point', at: pointOf(event) });
                    }}
                >
                    <SlidePicture picture={page} view={view} />
                    <p
                        class="unseen slide-text"
                        aria-live={view.isPlaying && !view.isLive ? 'off' : 'polite'}
                    >
                        {view.text}
                    </p>
                    <div
                        class="slide-diagram"
                        hidden={!view.diagram}
                        style={placed(view.diagram ?? [0, 0, width, height])}
                    >
                        <DiagramCanvas hasActions={onUpdate !== undefined} onUpdate={onUpdate} />
                    </div>
                    {view.choices.map(({ index, area, isSelected }) => (
                        <button
                            key={index}
                            type="button"
                            class="slide-choice"
                            tabIndex={-1}
                            aria-label={`Select choice ${letterOf(index)}`}
                            aria-pressed={isSelected}
                            style={placed(area)}
                            onClick={() => {
                                const command = { call: 'selectVotes', choice: index } as const;
                                act({ kind: 'engine', command });
                            }}
                        />
                    ))}
                    {view.prediction && (
                        <div class="slide-column" style={placed(view.prediction.area)}>
                            <PredictionCard prediction={view.prediction} act={act} />
                        </div>
                    )}
                    <Ink view={view} tools={tools} />
                </div>
            </div>
        </div>
    );
}
