// SPDX-License-Identifier: GPL-3.0-or-later
// Forwards the mouse and touch to the engine, which decides what they hit and what they do.
import type { Pointer } from '../protocol';
import type { Store } from '../store';

// How far from a mark still counts, in CSS pixels.
const MOUSE_SLOP = 5;
const TOUCH_SLOP = 14;
const LONG_PRESS_MS = 550;
// In CSS pixels.
const LARGEST_ITEM = 240;
const HINT_HALF_WIDTH = 160;

const isTouch = (event: MouseEvent) =>
    event instanceof PointerEvent && event.pointerType === 'touch';

const preventDefault = (event: Event) => {
    if (event.cancelable) event.preventDefault();
};

export function pointerAt(picture: SVGSVGElement, event: MouseEvent): Pointer {
    const toFigure = picture.getScreenCTM()?.inverse();
    const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(toFigure);
    return { x, y, slop: (isTouch(event) ? TOUCH_SLOP : MOUSE_SLOP) * (toFigure?.a ?? 1) };
}

export function toScreen(
    picture: SVGSVGElement,
    [x, y, width, height]: [number, number, number, number],
): DOMRect {
    const { a: scale, e: left, f: top } = picture.getScreenCTM() ?? new DOMMatrix();
    return new DOMRect(left + x * scale, top + y * scale, width * scale, height * scale);
}

const NODE_PREFIX = 'server/';

/** The diagram's nodes, from front to back. */
export const nodesIn = (picture: SVGSVGElement) =>
    [...picture.querySelectorAll<SVGElement>(`[data-i^="${NODE_PREFIX}"]`)].reverse();

/** A node's name in scripts, and then the texts on it, which include its label. */
export const namesOfNode = (node: SVGElement) => [
    node.dataset.i?.slice(NODE_PREFIX.length),
    ...[...node.querySelectorAll('text')].map((text) => text.textContent),
];

/** Asking the engine with `press` would close the open form. */
export function isPointerOn(mark: SVGElement, { x, y }: MouseEvent): boolean {
    const { left, right, top, bottom } = mark.getBoundingClientRect();
    return x >= left && x <= right && y >= top && y <= bottom;
}

/** What a click or a drag would do. Without a point, it goes to the diagram's lower edge. */
export interface Hint {
    text: string;
    above?: { x: number; y: number } | undefined;
}

/** The middle of an item's upper edge, unless it is as large as a link or a whole panel. */
function topOf(picture: SVGSVGElement, item: string): Hint['above'] {
    const box = picture.querySelector(`[data-i="${CSS.escape(item)}"]`)?.getBoundingClientRect();
    if (!box || Math.max(box.width, box.height) > LARGEST_ITEM) return undefined;
    const margin = Math.min(HINT_HALF_WIDTH, innerWidth / 2);
    const x = Math.min(Math.max(box.x + box.width / 2, margin), innerWidth - margin);
    return { x: Math.round(x), y: Math.round(box.y) };
}

export class DiagramPointer {
    private readonly listeners = new AbortController();
    private pressed: PointerEvent | null = null;
    /** The latest move, until the next frame sends it. */
    private moved: PointerEvent | null = null;
    private wasTouched = false;
    private holdsTouch = false;
    private longPress: ReturnType<typeof setTimeout> | undefined;

    constructor(
        private readonly store: Store,
        private readonly picture: SVGSVGElement,
        private readonly slot: number,
        private readonly onHint: (hint: Hint | null) => void,
        private readonly onPress: (item: string) => void,
    ) {
        const options = { signal: this.listeners.signal, passive: false };
        picture.addEventListener('pointermove', this.onMove, options);
        picture.addEventListener('pointerleave', this.onLeave, options);
        // The runs of a comparison can only be watched.
        if (slot !== 0) return;
        picture.addEventListener('pointerdown', this.onDown, options);
        picture.addEventListener('pointerup', this.onUp, options);
        picture.addEventListener('pointercancel', this.cancel, options);
        picture.addEventListener('contextmenu', this.onContextMenu, options);
        picture.addEventListener('touchstart', this.onTouchStart, options);
        addEventListener('keydown', this.onKeyDown, options);
        addEventListener('blur', this.cancel, options);
    }

    disconnect(): void {
        this.listeners.abort();
        this.endPress();
    }

    private endPress() {
        clearTimeout(this.longPress);
        this.pressed = this.moved = null;
    }

    private readonly cancel = () => {
        if (!this.pressed) return;
        this.endPress();
        this.store.send({ call: 'cancelDrag' });
        this.hover();
    };

    private hover(at?: Pointer) {
        const hover = this.store.query('hover', { slot: this.slot, ...(at && { at }) });
        this.picture.style.cursor = hover?.cursor ?? '';
        this.onHint(
            hover?.hint ? { text: hover.hint, above: topOf(this.picture, hover.item) } : null,
        );
    }

    private openMenu(event: MouseEvent) {
        this.endPress();
        this.onHint(null);
        this.store.send({ call: 'menuAt', ...pointerAt(this.picture, event) });
    }

    private readonly onDown = (event: PointerEvent) => {
        this.cancel();
        this.wasTouched = isTouch(event);
        this.holdsTouch = false;
        if (!event.isPrimary || event.button !== 0) return;
        const { canDrag, item } = this.store.query('press', pointerAt(this.picture, event));
        this.onPress(item);
        this.pressed = event;
        this.moved = null;
        this.picture.setPointerCapture(event.pointerId);
        if (!this.wasTouched) return;
        // An enlarged diagram that does not fit is scrolled by its background.
        const { width, height } = this.picture.getBoundingClientRect();
        this.holdsTouch =
            canDrag && (item !== '' || (width <= innerWidth && height <= innerHeight));
        this.longPress = setTimeout(() => {
            this.openMenu(event);
        }, LONG_PRESS_MS);
        // The click that follows a tap would land on the form that the tap has opened. The
        // listener is on the target, because that may have left the diagram by then.
        event.target?.addEventListener('touchend', preventDefault, { once: true });
    };

    /** Unlike the touch-action property, this lets the page scroll wherever no drag can start. */
    private readonly onTouchStart = (event: TouchEvent) => {
        if (this.holdsTouch) preventDefault(event);
    };

    private readonly onMove = (event: PointerEvent) => {
        const { pressed } = this;
        if (pressed ? event.pointerId !== pressed.pointerId : isTouch(event)) return;
        if (pressed && Math.hypot(event.x - pressed.x, event.y - pressed.y) > TOUCH_SLOP)
            clearTimeout(this.longPress);
        if (!this.moved) requestAnimationFrame(this.sendMove);
        this.moved = event;
    };

    private readonly sendMove = () => {
        if (!this.moved) return;
        const at = pointerAt(this.picture, this.moved);
        this.moved = null;
        if (!this.pressed) {
            this.hover(at);
        } else if (this.store.query('move', at)) {
            clearTimeout(this.longPress);
            this.onHint(null);
            const { style } = this.picture;
            if (style.cursor === 'grab' || style.cursor === 'pointer') style.cursor = 'grabbing';
        }
    };

    private readonly onUp = (event: PointerEvent) => {
        if (event.pointerId !== this.pressed?.pointerId) return;
        this.sendMove();
        this.endPress();
        const at = pointerAt(this.picture, event);
        this.store.send({ call: 'release', ...at });
        if (!isTouch(event)) this.hover(this.store.form ? undefined : at);
        // The hint is about to be out of date. The next move brings it back.
        this.onHint(null);
    };

    private readonly onLeave = (event: PointerEvent) => {
        if (this.pressed || isTouch(event)) return;
        this.moved = null;
        this.hover();
    };

    private readonly onContextMenu = (event: MouseEvent) => {
        event.preventDefault();
        // A long press has its own timer, because iOS sends no such event.
        if (!this.wasTouched) this.openMenu(event);
    };

    private readonly onKeyDown = (event: KeyboardEvent) => {
        if (event.key === 'Escape') this.cancel();
    };
}
