// SPDX-License-Identifier: GPL-3.0-or-later
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { FigurePlayer } from '../../../../resources/web/figure_player.js';
import type { Figure } from '../protocol';
import { type DiagramListener, prefersStill, useStore } from '../store';
import { Dialog, MenuEntry } from './dialog';
import { IconButton } from './icon';

type Point = [number, number];

// How far a finger may land from a node or message, and how far it moves before it is dragging.
const TOUCH_RADIUS = 22;
const DRAG_DISTANCE = 12;

/** The markup comes from the engine's SVG writer, which escapes all text. */
function parseMarks(markup: string[]): SVGElement[] {
    const parser = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    parser.innerHTML = markup.join('');
    return [...parser.children].filter((mark) => mark instanceof SVGElement);
}

/** In a changed mark, an empty group stands for the previous version's part with the same key. */
function updateMarks(previous: SVGElement[], marks: Figure['marks']): SVGElement[] {
    const fresh = parseMarks(marks.flat().filter((mark) => typeof mark === 'string')).reverse();
    return marks.flatMap((mark) => {
        const element = typeof mark === 'number' ? previous[mark] : fresh.pop();
        if (typeof mark !== 'object' || !element) return element ?? [];
        const parts = new Map<string | null, Element>();
        for (let part = previous[mark[0]]?.firstElementChild; part; part = part.nextElementSibling)
            parts.set(part.getAttribute('data-k'), part);
        for (const group of element.querySelectorAll('g'))
            group.replaceWith(parts.get(group.getAttribute('data-k')) ?? '');
        return element;
    });
}

export function Emblem({ marks }: { marks: string[] }) {
    const ref = useRef<SVGSVGElement>(null);
    useLayoutEffect(() => {
        ref.current?.replaceChildren();
        if (ref.current) new FigurePlayer(ref.current).show(parseMarks(marks), 0, false);
    }, [marks]);
    return <svg ref={ref} class="emblem" viewBox="-68 -45 136 90" aria-hidden="true" />;
}

function connect(picture: SVGSVGElement, onFigure: (figure: Figure) => void): DiagramListener {
    const player = new FigurePlayer(picture);
    let templates: SVGElement[] = [];
    let shownTime = 0;
    return {
        update({ time, figure }) {
            if (figure ?? !prefersStill.matches) shownTime = time;
            if (!figure) return;
            templates = updateMarks(templates, figure.marks);
            const viewBox = `0 0 ${figure.width} ${figure.height}`;
            const animates =
                figure.slides &&
                picture.getAttribute('viewBox') === viewBox &&
                !prefersStill.matches;
            if (picture.getAttribute('viewBox') !== viewBox)
                picture.setAttribute('viewBox', viewBox);
            player.show(templates, time, animates);
            onFigure(figure);
        },
        paint: (now) => player.paint(shownTime, now),
    };
}

/** The mark under the pointer, unless a node or message is close enough to be what was meant. */
function markAt(
    picture: SVGSVGElement,
    figure: Figure | null,
    { clientX: x, clientY: y }: MouseEvent,
): string {
    const items = new Set(figure?.items.map((item) => item.id));
    const direct =
        document.elementFromPoint(x, y)?.closest('[data-i]')?.getAttribute('data-i') ?? '';
    if (items.has(direct)) return direct;
    let nearest = { id: direct, distance: TOUCH_RADIUS };
    for (const mark of picture.children) {
        const id = mark.getAttribute('data-i') ?? '';
        const origin =
            items.has(id) && mark instanceof SVGGraphicsElement ? mark.getScreenCTM() : null;
        const distance = origin ? Math.hypot(origin.e - x, origin.f - y) : Infinity;
        if (distance < nearest.distance) nearest = { id, distance };
    }
    return nearest.id;
}

interface DiagramProps {
    slot?: number;
    /** The learner can act on its nodes and messages. */
    hasActions?: boolean;
    /** The caption, which shares a row with the diagram's buttons. */
    children: ComponentChildren;
}

export function Diagram({ slot = 0, hasActions = false, children }: DiagramProps) {
    const store = useStore();
    const picture = useRef<SVGSVGElement>(null);
    const canvas = useRef<HTMLDivElement>(null);
    const gesture = useRef<{ from: string; path: Point[] } | null>(null);
    const [figure, setFigure] = useState<Figure | null>(null);
    const [trace, setTrace] = useState<Point[]>([]);
    const [isEnlarged, setEnlarged] = useState(false);
    const [isListOpen, setListOpen] = useState(false);

    useLayoutEffect(() => {
        if (!picture.current || !canvas.current) return;
        const listener = connect(picture.current, setFigure);
        store.diagrams.set(slot, listener);
        const observer = new ResizeObserver(([entry]) => {
            if (entry)
                store.query('resize', {
                    slot,
                    width: entry.contentRect.width,
                    height: entry.contentRect.height,
                });
        });
        observer.observe(canvas.current);
        return () => {
            observer.disconnect();
            if (store.diagrams.get(slot) === listener) store.diagrams.delete(slot);
        };
    }, [store, slot]);

    useEffect(() => {
        const shrink = (event: KeyboardEvent) => {
            if (event.key === 'Escape') setEnlarged(false);
        };
        addEventListener('keydown', shrink);
        return () => {
            removeEventListener('keydown', shrink);
        };
    }, []);

    const idAt = (event: MouseEvent) =>
        picture.current ? markAt(picture.current, figure, event) : '';
    const pointOf = (event: MouseEvent): Point => {
        const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(
            picture.current?.getScreenCTM()?.inverse(),
        );
        return [x, y];
    };
    const takesDrags = hasActions && figure?.takesGestures;
    const onPointerDown = (event: PointerEvent) => {
        // A moving message is picked where it was when the finger came down.
        gesture.current = { from: idAt(event), path: [pointOf(event)] };
    };
    const onPointerMove = (event: PointerEvent) => {
        const path = gesture.current?.path;
        if (takesDrags && path?.[0] && event.buttons) {
            const point = pointOf(event);
            path.push(point);
            if (Math.hypot(point[0] - path[0][0], point[1] - path[0][1]) > DRAG_DISTANCE)
                setTrace([...path]);
        } else if (figure?.takesGestures) {
            store.query('hover', { id: idAt(event) });
        }
    };
    const onPointerUp = (event: PointerEvent) => {
        if (trace.length === 0 || !gesture.current) return;
        store.send({ call: 'drag', ...gesture.current, to: idAt(event) });
        gesture.current = null;
        setTrace([]);
    };
    const onClick = () => {
        const id = gesture.current?.from;
        gesture.current = null;
        if (!id || slot !== 0) return;
        store.query('hover', { id });
        store.send({ call: 'clickItem', id });
    };

    const hidesPanels = figure?.panels.some((panel) => !panel.isShown);
    return (
        <div class={`diagram ${isEnlarged ? 'enlarged' : ''}`}>
            {hidesPanels && (
                <div class="panel-tabs" role="group" aria-label="Diagram panels">
                    {figure?.panels.map(({ name, label, isShown }) => (
                        <button
                            type="button"
                            key={name}
                            class="chip"
                            aria-pressed={isShown}
                            onClick={() => store.query('panel', { name })}
                        >
                            {label}
                        </button>
                    ))}
                </div>
            )}
            <div class="viewport" tabIndex={isEnlarged ? 0 : undefined}>
                <div
                    ref={canvas}
                    class={`canvas ${takesDrags ? 'takes-drags' : ''} ${hasActions ? 'has-actions' : ''}`}
                >
                    <svg
                        ref={picture}
                        role="img"
                        aria-label={figure?.description ?? 'Diagram'}
                        onPointerDown={onPointerDown}
                        onPointerMove={onPointerMove}
                        onPointerUp={onPointerUp}
                        onPointerLeave={() => {
                            setTrace([]);
                        }}
                        onClick={onClick}
                    />
                    {figure && trace.length > 0 && (
                        <svg
                            class="trace"
                            viewBox={`0 0 ${figure.width} ${figure.height}`}
                            aria-hidden="true"
                        >
                            <polyline points={trace.join(' ')} />
                        </svg>
                    )}
                </div>
            </div>
            <div class="caption">
                {children}
                {hasActions && (
                    <IconButton
                        icon="list"
                        label="Choose a node or message"
                        onClick={() => {
                            setListOpen(true);
                        }}
                    />
                )}
                <IconButton
                    icon={isEnlarged ? 'cross' : 'enlarge'}
                    label={isEnlarged ? 'Close the large diagram' : 'Enlarge the diagram'}
                    onClick={() => {
                        setEnlarged(!isEnlarged);
                    }}
                />
            </div>
            {isListOpen && (
                <Dialog
                    title="Choose a node or message"
                    isPopup
                    onClose={() => {
                        setListOpen(false);
                    }}
                >
                    {figure?.items.map(({ id, label }) => (
                        <MenuEntry
                            key={id}
                            label={label}
                            onClick={() => {
                                setListOpen(false);
                                store.send({ call: 'clickItem', id });
                            }}
                        />
                    ))}
                </Dialog>
            )}
        </div>
    );
}
