// SPDX-License-Identifier: GPL-3.0-or-later
// The chart, with its pointer and keyboard input and the card of the selected point.
import { useRef } from 'preact/hooks';
import { IconTool, type RunCommand } from '../../components/commands';
import type { Command, Point, PointCard } from '../../protocol';
import { pointIn } from '../figures/picture';
import { Picture } from './picture';
import type { SessionProps } from './session';

const SHOW_CARD_MS = 150;
const HIDE_CARD_MS = 300;
const WHEEL_PIXELS_TO_DOUBLE = 300;

const keyCommands: Partial<Record<string, Command>> = {
    ArrowLeft: { call: 'selectNeighbor', points: -1, series: 0 },
    ArrowRight: { call: 'selectNeighbor', points: 1, series: 0 },
    ArrowUp: { call: 'selectNeighbor', points: 0, series: -1 },
    ArrowDown: { call: 'selectNeighbor', points: 0, series: 1 },
    Enter: { call: 'openPoint' },
    Escape: { call: 'selectPoint' },
};

function Card({ session, card }: SessionProps & { card: PointCard }) {
    const { at, style, title, detail, hasRun } = card;
    return (
        <div
            style={{
                ...session.colorsOf(style),
                '--left': `${100 * at.x}%`,
                '--top': `${100 * at.y}%`,
            }}
        >
            <span class="point-ring" />
            {hasRun && <span class="point-guide" />}
            <div class={`point-card ${at.y < 0.2 ? 'below' : ''}`}>
                <p>
                    <strong>{title}</strong> <span class="muted">{detail}</span>
                </p>
                {hasRun && (
                    <button
                        type="button"
                        class="primary"
                        tabIndex={-1}
                        onClick={session.sends({ call: 'openPoint' })}
                    >
                        Open this run
                    </button>
                )}
            </div>
        </div>
    );
}

export function Chart({ session, run }: SessionProps & { run: RunCommand }) {
    const { send, store, view } = session;
    const { showsSweep } = view.layout;
    const plot = useRef<HTMLDivElement>(null);
    const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
    const pointOf = (event: MouseEvent) =>
        pointIn(plot.current?.querySelector('svg') ?? null, event);
    const keepCard = () => {
        clearTimeout(timer.current);
    };
    const selectSoon = (at?: Point) => {
        keepCard();
        timer.current = setTimeout(
            session.sends({ call: 'selectPoint', at }),
            at ? SHOW_CARD_MS : HIDE_CARD_MS,
        );
    };
    const onPointerDown = (event: PointerEvent) => {
        if (event.button !== 0) return;
        keepCard();
        plot.current?.setPointerCapture(event.pointerId);
        // A touch may be the start of scrolling.
        if (!showsSweep && event.pointerType !== 'touch')
            send({ call: 'seekInChart', ...pointOf(event) });
    };
    const onPointerMove = (event: PointerEvent) => {
        const at = pointOf(event);
        if (plot.current?.hasPointerCapture(event.pointerId)) {
            if (!showsSweep) send({ call: 'seekInChart', ...at });
            return;
        }
        const card = store.query('cardAt', at);
        plot.current?.toggleAttribute('data-over-run', card?.hasRun ?? false);
        selectSoon(card ? at : undefined);
    };
    const onPointerUp = (event: PointerEvent) => {
        if (!plot.current?.hasPointerCapture(event.pointerId)) return;
        const at = pointOf(event);
        send(showsSweep ? { call: 'selectPoint', at } : { call: 'seekInChart', ...at });
        // A finger cannot hover, so a tap only shows the card.
        if (showsSweep && event.pointerType !== 'touch') send({ call: 'openPoint' });
    };
    const onWheel = (event: WheelEvent) => {
        const page = plot.current?.closest('main');
        if (page && page.scrollHeight > page.clientHeight && !event.ctrlKey) return;
        event.preventDefault();
        const factor = 2 ** (-event.deltaY / WHEEL_PIXELS_TO_DOUBLE);
        send({ call: 'zoomChart', factor, at: pointOf(event) });
    };
    const onKeyDown = (event: KeyboardEvent) => {
        const command = keyCommands[event.key];
        if (!command || event.altKey || event.ctrlKey || event.metaKey) return;
        event.preventDefault();
        keepCard();
        send(command);
    };
    return (
        <div
            class="compare-chart"
            onWheel={onWheel}
            onPointerLeave={({ pointerType }) => {
                if (pointerType !== 'touch') selectSoon();
            }}
        >
            <div
                ref={plot}
                class={`compare-plot ${showsSweep ? '' : 'seeks'}`}
                role="application"
                tabIndex={0}
                aria-label={`Chart. The arrow keys choose a point, and Enter ${showsSweep ? 'opens its run' : 'goes to its time'}.`}
                onPointerDown={onPointerDown}
                onPointerMove={onPointerMove}
                onPointerUp={onPointerUp}
                onKeyDown={onKeyDown}
                onFocus={({ currentTarget }) => {
                    keepCard();
                    if (currentTarget.matches(':focus-visible') && !view.card)
                        send({ call: 'selectNeighbor', points: 1, series: 0 });
                }}
                onBlur={({ relatedTarget }) => {
                    const isInChart =
                        relatedTarget instanceof Element && relatedTarget.closest('.compare-chart');
                    if (!isInChart) selectSoon();
                }}
            >
                <Picture session={session} slot={0} />
            </div>
            <div class="compare-zoom">
                <IconTool id="zoomIn" icon="plus" run={run} />
                <IconTool id="zoomOut" icon="minus" run={run} isDisabled={!view.isZoomed} />
                <IconTool id="fit" icon="enlarge" run={run} isDisabled={!view.isZoomed} />
            </div>
            <div aria-live="polite" onPointerEnter={keepCard}>
                {view.card && <Card session={session} card={view.card} />}
            </div>
        </div>
    );
}
