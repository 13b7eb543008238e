// SPDX-License-Identifier: GPL-3.0-or-later
// A click or a swipe changes slides. On a magnified slide, a finger or the wheel moves the slide instead.
import { useRef } from 'preact/hooks';
import type { Show } from './protocol';

// In CSS pixels.
const SWIPE_START = 10;
const SWIPE_LENGTH = 60;

type FrameEvent<E> = E & { currentTarget: Element };

/** Returns handlers for the element around the slide. */
export function useGestures({ view, tools, act }: Show) {
    const touch = useRef<{ start: PointerEvent; last: PointerEvent; isSwipe: boolean } | null>(
        null,
    );
    const pan = (frame: Element, x: number, y: number) => {
        const scale = Math.max(view.size[0] / frame.clientWidth, view.size[1] / frame.clientHeight);
        if (tools.zoom) act({ kind: 'pan', by: [x * scale, y * scale] });
    };
    return {
        onClick({ target }: MouseEvent) {
            // The engine decides what a click in the diagram means.
            const isTaken =
                target instanceof Element && !!target.closest('.canvas, button, .prediction');
            if (!isTaken && !tools.hasPen && !view.sandbox?.setUp)
                act({ kind: 'command', id: 'forward' });
        },
        onWheel(event: FrameEvent<WheelEvent>) {
            // A sideways scroll would otherwise go back in the browser's history.
            if (tools.zoom) event.preventDefault();
            pan(event.currentTarget, event.deltaX, event.deltaY);
        },
        onPointerDownCapture(event: PointerEvent) {
            const isInDiagram =
                event.target instanceof Element && !!event.target.closest('.canvas');
            const isEditing =
                !!view.sandbox?.setUp || (isInDiagram && (view.mode !== 'slide' || !!view.sandbox));
            const canSwipe =
                event.pointerType === 'touch' && event.isPrimary && !tools.hasPen && !isEditing;
            touch.current = canSwipe ? { start: event, last: event, isSwipe: false } : null;
        },
        onPointerMoveCapture(event: FrameEvent<PointerEvent>) {
            const { current } = touch;
            if (current?.start.pointerId !== event.pointerId) return;
            const { start, last } = current;
            const [x, y] = [Math.abs(event.x - start.x), Math.abs(event.y - start.y)];
            current.last = event;
            if (!current.isSwipe && Math.hypot(x, y) > SWIPE_START) {
                current.isSwipe = x > y || tools.zoom !== null;
                // The diagram must not take the swipe for a partition.
                if (current.isSwipe) event.target?.dispatchEvent(new PointerEvent('pointercancel'));
                else touch.current = null;
            }
            if (current.isSwipe) pan(event.currentTarget, last.x - event.x, last.y - event.y);
        },
        onPointerUpCapture(event: PointerEvent) {
            const { current } = touch;
            if (current?.start.pointerId !== event.pointerId) return;
            touch.current = null;
            const distance = event.x - current.start.x;
            if (current.isSwipe && !tools.zoom && Math.abs(distance) >= SWIPE_LENGTH)
                act({ kind: 'command', id: distance < 0 ? 'forward' : 'back' });
        },
    };
}
