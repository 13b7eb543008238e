// SPDX-License-Identifier: 0BSD
// Animates Lockstep's diagrams, in exported pages and in the browser version. It is part of every
// exported page, which belongs to whoever exported it, so it has its own license. It is JavaScript
// with checked types, because the desktop program is built without Node.js.
//
// A diagram is a list of marks, as app/svg/animated_mark.h writes them. Messages fly and timers run
// down with simulated time. What changes from one diagram to the next slides or fades in real time.

/** @typedef {[number, number]} Point */
/** @typedef {(share: number) => void} Change */
/**
 * @typedef {object} Flight
 * @property {Point} from
 * @property {Point} to
 * @property {number} sent
 * @property {number} due
 */
/**
 * @typedef {object} ShownMark
 * @property {SVGElement} template
 * @property {SVGElement} element
 * @property {string} id
 * @property {Flight} flight A mark that stands still has a flight of no length.
 * @property {SVGElement[]} timedParts Its trails and timers.
 * @property {Point} place
 * @property {Point | null} slidesFrom
 */

const SLIDE_MS = 220;
const JUMP_MS = 900; // for a message that takes no simulated time

/** @param {number} share */
const clamp = (share) => Math.min(1, Math.max(0, share));
/** @type {(from: number, to: number, share: number) => number} */
const mix = (from, to, share) => from + (to - from) * share;
/** @type {(from: Point, to: Point, share: number) => Point} */
const between = (from, to, share) => [mix(from[0], to[0], share), mix(from[1], to[1], share)];
/** @param {string | undefined} text */
const numbersIn = (text) => (text ?? '').split(' ').map(Number);
/** @param {Element} element */
const partsOf = (element) => [...element.children].filter((part) => part instanceof SVGElement);

/** @type {(flight: Flight, time: number) => Point} */
function placeAt({ from, to, sent, due }, time) {
    return between(from, to, due > sent ? clamp((time - sent) / (due - sent)) : 1);
}

/** @type {(mark: ShownMark, time: number, slid: number) => void} */
function draw(mark, time, slid) {
    const place = placeAt(mark.flight, time);
    for (const part of mark.timedParts) {
        let share;
        if (part.dataset.t) {
            // A trail reaches back along the message's way, but not past its sender.
            const [dx, dy] = [place[0] - mark.flight.from[0], place[1] - mark.flight.from[1]];
            const length = Math.hypot(dx, dy);
            share = length > 0 ? Math.min(Number(part.dataset.t), length) / length : 0;
            part.setAttribute('x1', String(-dx * share));
            part.setAttribute('y1', String(-dy * share));
        } else {
            const [from = 0, until = 0] = numbersIn(part.dataset.c);
            share = until > from ? clamp((until - time) / (until - from)) : 0;
            part.setAttribute('stroke-dasharray', `${360 * share} 360`);
        }
        part.setAttribute('visibility', share > 0 ? 'visible' : 'hidden');
    }
    mark.place = mark.slidesFrom ? between(mark.slidesFrom, place, slid) : place;
    const transform = `translate(${mark.place.join(' ')})`;
    if (mark.element.getAttribute('transform') !== transform) {
        mark.element.setAttribute('transform', transform);
    }
}

/** @type {(template: SVGElement, time: number) => ShownMark} */
function instantiate(template, time) {
    const element = /** @type {SVGElement} */ (template.cloneNode(true));
    const numbers = numbersIn(element.dataset.f ?? element.dataset.p);
    const [x = 0, y = 0, toX = x, toY = y, sent = 0, due = 0] = numbers;
    /** @type {ShownMark} */
    const mark = {
        template,
        element,
        id: element.dataset.i ?? '',
        flight: { from: [x, y], to: [toX, toY], sent, due },
        timedParts: partsOf(element).filter((part) => part.dataset.t ?? part.dataset.c),
        place: [x, y],
        slidesFrom: null,
    };
    draw(mark, time, 1);
    return mark;
}

/**
 * Interpolates an attribute. Returns null if the two values differ in more than their numbers.
 * @type {(from: string, to: string) => ((share: number) => string) | null}
 */
function interpolate(from, to) {
    const color = /^#[0-9a-f]{6}$/;
    if (color.test(from) && color.test(to)) {
        /** @type {(hex: string, at: number) => number} */
        const channel = (hex, at) => parseInt(hex.slice(at, at + 2), 16);
        return (share) =>
            `rgb(${[1, 3, 5].map((at) => Math.round(mix(channel(from, at), channel(to, at), share))).join()})`;
    }
    const number = /-?\d+(\.\d+)?/g;
    if (from.replace(number, '#') !== to.replace(number, '#')) return null;
    const start = (from.match(number) ?? []).map(Number);
    return (share) => {
        let i = 0;
        return to.replace(number, (end) => String(mix(start[i++] ?? 0, Number(end), share)));
    };
}

/**
 * Returns null if the part has become something else.
 * @type {(before: SVGElement, after: SVGElement) => Change[] | null}
 */
function slideAttributes(before, after) {
    if (before.tagName !== after.tagName || before.textContent !== after.textContent) return null;
    /** @type {Change[]} */
    const changes = [];
    if (after.dataset.t ?? after.dataset.c) return changes;
    for (const { name, value } of [...after.attributes]) {
        const was = before.getAttribute(name);
        if (was === value || name.startsWith('data-')) continue;
        const valueAt = was === null ? null : interpolate(was, value);
        if (!valueAt) return null;
        changes.push((share) => {
            after.setAttribute(name, share < 1 ? valueAt(share) : value);
        });
    }
    return changes;
}

/** @type {(element: SVGElement, appears: boolean) => Change} */
function fade(element, appears) {
    const full = Number(element.getAttribute('opacity') ?? 1);
    return (share) => {
        element.style.opacity = share < 1 ? String(full * (appears ? share : 1 - share)) : '';
    };
}

class Transition {
    /** @type {Change[]} */
    changes = [];
    /** @type {SVGElement[]} What fades out, and is removed at the end. */
    ghosts = [];
    duration = SLIDE_MS;
    start = performance.now();

    /** @param {SVGElement} element */
    fadeOut(element) {
        this.ghosts.push(element);
        this.changes.push(fade(element, false));
    }

    /**
     * Text is replaced at once, because two half-faded copies look like a double image.
     * @type {(was: ShownMark, mark: ShownMark) => void}
     */
    morph(was, mark) {
        mark.slidesFrom = was.place;
        const before = new Map(partsOf(was.element).map((part) => [part.dataset.k, part]));
        const first = mark.element.firstChild;
        for (const part of partsOf(mark.element)) {
            const old = before.get(part.dataset.k);
            const changes = old && slideAttributes(old, part);
            if (changes) {
                before.delete(part.dataset.k);
                this.changes.push(...changes);
            } else if (part.tagName !== 'text') {
                this.changes.push(fade(part, true));
            }
        }
        for (const old of before.values()) {
            if (old.tagName === 'title' || old.tagName === 'text') continue;
            mark.element.insertBefore(old, first);
            this.fadeOut(old);
        }
    }

    /** @param {ShownMark} mark */
    appear(mark) {
        if (mark.element.dataset.f && mark.flight.sent === mark.flight.due) {
            mark.slidesFrom = mark.flight.from;
            this.duration = JUMP_MS;
        } else {
            this.changes.push(fade(mark.element, true));
        }
    }
}

/**
 * Whether a label moves to another side of its owner. It must not slide across the owner.
 * @type {(id: string, before: Map<string, ShownMark>, after: Map<string, ShownMark>) => boolean}
 */
function changesSides(id, before, after) {
    const owner = after.get(id)?.element.dataset.o ?? '';
    const [was, now] = [before, after].map((marks) => {
        const [label, item] = [marks.get(id)?.place, marks.get(owner)?.place];
        return label && item && { x: label[0] - item[0], y: label[1] - item[1] };
    });
    return was && now ? Math.hypot(now.x - was.x, now.y - was.y) > 8 : false;
}

export class FigurePlayer {
    /** @type {Map<string, ShownMark>} In painting order. */
    #marks = new Map();
    /** @type {Transition | null} */
    #transition = null;
    #picture;

    /** @param {Element} picture The <svg> element, whose children the player owns. */
    constructor(picture) {
        this.#picture = picture;
    }

    /**
     * A mark with the same template as before is left as it is.
     * @type {(templates: SVGElement[], time: number, animates: boolean) => void}
     */
    show(templates, time, animates) {
        this.#endTransition();
        const before = this.#marks;
        this.#marks = new Map();
        for (const template of templates) {
            let id = template.dataset.i ?? '';
            while (this.#marks.has(id)) id += '+';
            const was = before.get(id);
            this.#marks.set(id, was?.template === template ? was : instantiate(template, time));
        }
        const transition = animates ? new Transition() : null;
        for (const [id, mark] of this.#marks) {
            const was = before.get(id);
            if (was === mark) continue;
            if (!was) transition?.appear(mark);
            else if (!changesSides(id, before, this.#marks)) transition?.morph(was, mark);
            was?.element.remove();
        }
        for (const [id, { element }] of before) {
            if (this.#marks.has(id)) continue;
            if (transition && !element.dataset.o) {
                for (const text of element.querySelectorAll('text')) text.remove();
                transition.fadeOut(element);
            } else {
                element.remove();
            }
        }
        this.#arrange(new Set(transition?.ghosts));
        this.#transition = transition;
        this.paint(time, performance.now());
    }

    /**
     * Returns true while a transition is running.
     * @type {(time: number, now: number) => boolean}
     */
    paint(time, now) {
        const transition = this.#transition;
        const share = transition ? clamp((now - transition.start) / transition.duration) : 1;
        const eased = 1 - (1 - share) ** 3;
        for (const mark of this.#marks.values()) {
            const moves = mark.slidesFrom ?? mark.element.dataset.f ?? mark.timedParts[0];
            if (moves) draw(mark, time, eased);
        }
        for (const change of transition?.changes ?? []) change(eased);
        if (share === 1) this.#endTransition();
        return share < 1;
    }

    /**
     * Moves only the elements that are out of place, so that the others need no new layout.
     * @param {Set<Element>} ghosts
     */
    #arrange(ghosts) {
        let next = this.#picture.firstElementChild;
        for (const { element } of this.#marks.values()) {
            while (next && ghosts.has(next)) next = next.nextElementSibling;
            if (element === next) next = next.nextElementSibling;
            else this.#picture.insertBefore(element, next);
        }
    }

    #endTransition() {
        if (!this.#transition) return;
        for (const change of this.#transition.changes) change(1);
        for (const ghost of this.#transition.ghosts) ghost.remove();
        for (const mark of this.#marks.values()) {
            if (!mark.slidesFrom) continue;
            mark.slidesFrom = null;
            if (!mark.element.dataset.f) draw(mark, mark.flight.due, 1);
        }
        this.#transition = null;
    }
}
