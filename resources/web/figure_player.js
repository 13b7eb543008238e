// SPDX-License-Identifier: 0BSD
// Animates Lockstep's diagrams, in exported pages and in the browser version. It is part of every
// exported page, which belongs to whoever exported it, so it has its own license. It is JavaScript
// with checked types, because the desktop program is built without Node.js.
//
// A diagram is a list of marks, as app/diagrams/svg/animated_mark.h writes them. Messages fly and timers run
// down with simulated time. What changes from one diagram to the next slides or fades in real time.

/** @typedef {[number, number]} Point */
/** @typedef {(share: number) => void} Change */
/**
 * @typedef {object} Flight
 * @property {Point} from
 * @property {Point} to
 * @property {number} sent
 * @property {number} due
 * @property {{place: Point, time: number}[]} turns The waypoints between its ends.
 */
/**
 * @typedef {object} PartSource
 * @property {string} markup
 * @property {string} tag
 * @property {string[]} fields Each attribute's ` name=` and its value, in turn.
 * @property {string} content
 * @property {string | undefined} key
 */
/**
 * @typedef {object} MarkSource
 * @property {string} shell The markup of its group, without the parts.
 * @property {string[]} fields
 * @property {string} id
 * @property {PartSource[]} parts
 */
/**
 * @typedef {object} ShownMark
 * @property {MarkSource} source
 * @property {SVGElement} element
 * @property {Flight} flight A mark that stands still has a flight of no length.
 * @property {SVGElement[]} parts The element of each of the source's parts.
 * @property {SVGElement[]} timedParts Its trails and timers.
 * @property {number} time The time that it was last drawn for.
 * @property {Point} place
 * @property {Point | null} slidesFrom
 */

const SLIDE_MS = 220;
const JUMP_MS = 900; // for a message that takes no simulated time, or anything that moves far
const FAR_PIXELS = 100;

/** @param {number} share */
const clamp = (share) => Math.min(1, Math.max(0, share));
/** @param {number} share */
const easeOut = (share) => 1 - (1 - share) ** 3;
/** @type {(from: number, to: number, share: number) => number} */
const mix = (from, to, share) => from + (to - from) * share;
/** @type {(from: Point, to: Point, share: number) => Point} */
const between = (from, to, share) => [mix(from[0], to[0], share), mix(from[1], to[1], share)];
/** @param {Element} part */
const isTimed = (part) => part.hasAttribute('data-t') || part.hasAttribute('data-c');

/** @param {string | null | undefined} text */
const numbersIn = (text) => (text ?? '').split(' ').map(Number);

// Most frames change only a few attributes, so the writer's markup is compared as text, and only
// new parts become elements.
const ELEMENT = /<(\w+)((?: [\w:-]+="[^"]*")*)(?:\/>|>(.*?)<\/\1>)/gs;
const MARK = /^<g((?: [\w:-]+="[^"]*")*)>/;
/** @type {Partial<Record<string, string>>} */
const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"', nbsp: '\u00a0' };

/** @param {string} text */
const unescaped = (text) =>
    text.replace(/&(\w+);/g, (all, /** @type {string} */ name) => ENTITIES[name] ?? all);

/** @type {(source: {fields: string[]}, field: string) => string | undefined} */
function valueOf({ fields }, field) {
    for (let at = 0; at < fields.length; at += 2) if (fields[at] === field) return fields[at + 1];
    return undefined;
}

/**
 * An empty group stands for the part of `previous` that has the same key.
 * @type {(markup: string, previous?: MarkSource) => MarkSource}
 */
export function readMark(markup, previous) {
    const [opening = '', attributes = ''] = MARK.exec(markup) ?? [];
    const fields = attributes.split('"');
    const known = new Map(previous?.parts.map((part) => [part.key, part]));
    /** @type {PartSource[]} */
    const parts = [];
    for (const match of markup.slice(opening.length).matchAll(ELEMENT)) {
        const [tag = '', content = ''] = [match[1], match[3]];
        const own = (match[2] ?? '').split('"');
        const key = valueOf({ fields: own }, ' data-k=');
        const isSame = tag === 'g' && content === '';
        const part = isSame ? known.get(key) : { markup: match[0], tag, fields: own, content, key };
        if (part) parts.push(part);
    }
    return { shell: `${opening}</g>`, fields, id: valueOf({ fields }, ' data-i=') ?? '', parts };
}

/**
 * Returns a function that hands out the elements in turn. The writer has escaped all text.
 * @type {(markup: string) => () => SVGElement}
 */
function createElements(markup) {
    /** @type {Element | null} */
    let next = null;
    if (markup) {
        const parser = document.createElement('div');
        parser.innerHTML = `<svg>${markup}</svg>`;
        next = parser.querySelector('svg > *');
    }
    return () => {
        const element = /** @type {SVGElement} */ (next);
        next = element.nextElementSibling;
        return element;
    };
}

/** @type {(element: Element, name: string, value: string) => void} */
function setIfChanged(element, name, value) {
    if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/**
 * Moves only the elements that are out of place, so that the others need no new layout. Children
 * that are fading out stay where they are.
 * @type {(parent: Element, elements: Element[]) => void}
 */
function arrange(parent, elements) {
    const wanted = new Set(elements);
    /** @param {Element | null} child */
    const nextWanted = (child) => {
        while (child && !wanted.has(child)) child = child.nextElementSibling;
        return child;
    };
    let next = nextWanted(parent.firstElementChild);
    for (const element of elements) {
        // A child that belongs further on is passed over, and moves when its turn comes.
        const isInPlace =
            element === next || (next && element === nextWanted(next.nextElementSibling));
        if (isInPlace) next = nextWanted(element.nextElementSibling);
        else parent.insertBefore(element, next);
    }
}

/** @type {(flight: Flight, time: number) => Point} */
function placeAt({ from, to, sent, due, turns }, time) {
    for (const turn of turns) {
        if (time < turn.time) {
            [to, due] = [turn.place, turn.time];
            break;
        }
        [from, sent] = [turn.place, turn.time];
    }
    return between(from, to, due > sent ? clamp((time - sent) / (due - sent)) : 1);
}

/**
 * A jump takes no time, so each leg gets an equal share of it.
 * @type {(from: Point, flight: Flight, share: number) => Point}
 */
function placeInJump(from, { to, turns }, share) {
    const legs = share * (turns.length + 1);
    const leg = Math.min(Math.floor(legs), turns.length);
    return between(turns[leg - 1]?.place ?? from, turns[leg]?.place ?? to, legs - leg);
}

/** @type {(mark: ShownMark, time: number, slid: number) => void} */
function draw(mark, time, slid) {
    const place = placeAt(mark.flight, time);
    for (const part of time === mark.time ? [] : mark.timedParts) {
        let share;
        if (part.getAttribute('data-t')) {
            // A trail reaches back along the message's way, but not past its sender.
            const [dx, dy] = [place[0] - mark.flight.from[0], place[1] - mark.flight.from[1]];
            const length = Math.hypot(dx, dy);
            share = length > 0 ? Math.min(Number(part.getAttribute('data-t')), length) / length : 0;
            setIfChanged(part, 'x1', (-dx * share).toFixed(2));
            setIfChanged(part, 'y1', (-dy * share).toFixed(2));
        } else {
            const [from = 0, until = 0] = numbersIn(part.getAttribute('data-c'));
            share = until > from ? clamp((until - time) / (until - from)) : 0;
            setIfChanged(part, 'stroke-dasharray', `${Math.round(720 * share) / 2} 360`);
        }
        setIfChanged(part, 'visibility', share > 0 ? 'visible' : 'hidden');
    }
    if (!mark.slidesFrom) mark.place = place;
    else if (jumps(mark)) mark.place = placeInJump(mark.slidesFrom, mark.flight, slid);
    else mark.place = between(mark.slidesFrom, place, slid);
    mark.time = time;
    // The browser paints each transformed element as a separate chunk, even if it has not moved.
    if (mark.place[0] === 0 && mark.place[1] === 0) mark.element.removeAttribute('transform');
    else setIfChanged(mark.element, 'transform', `translate(${mark.place.join(' ')})`);
}

/**
 * Turns the element of one part into that of another. Returns false if they are too different.
 * @type {(element: SVGElement, from: PartSource, to: PartSource) => boolean}
 */
function patch(element, from, to) {
    const isAlike =
        from.tag === to.tag &&
        from.fields.length === to.fields.length &&
        to.fields.every((field, at) => at % 2 === 1 || field === from.fields[at]) &&
        !(from.content + to.content).includes('<');
    if (!isAlike) return false;
    for (let at = 1; at < to.fields.length; at += 2) {
        const [name = '', value = ''] = [to.fields[at - 1], to.fields[at]];
        if (value !== from.fields[at]) element.setAttribute(name.slice(1, -1), unescaped(value));
    }
    if (from.content === to.content) return true;
    if (element.firstChild) element.firstChild.nodeValue = unescaped(to.content);
    else element.textContent = unescaped(to.content);
    return true;
}

/**
 * For each part, the index of its previous version, or -1. Most parts have not moved or changed.
 * @type {(parts: PartSource[], earlier: PartSource[]) => number[]}
 */
function earlierPlaces(parts, earlier) {
    /** @type {Map<string | undefined, number>} */
    const unused = new Map();
    earlier.forEach((part, at) => {
        if (part !== parts[at]) unused.set(part.key, at);
    });
    return parts.map((part, index) => {
        if (part === earlier[index]) return index;
        const at = unused.get(part.key) ?? -1;
        unused.delete(part.key);
        return at;
    });
}

/**
 * The elements that the parts take over from the mark's previous version, because styling and
 * laying out new elements is most of the cost of a step. Changed parts are also updated in place,
 * unless a transition needs both versions.
 * @type {(source: MarkSource, was: ShownMark | undefined, slides: boolean) => (SVGElement | undefined)[]}
 */
function reuseParts(source, was, slides) {
    const places = earlierPlaces(source.parts, was?.source.parts ?? []);
    return source.parts.map((part, index) => {
        const at = places[index] ?? -1;
        const [old, element] = [was?.source.parts[at], was?.parts[at]];
        if (!old || !element) return undefined;
        const isReused = old.markup === part.markup || (!slides && patch(element, old, part));
        return isReused ? element : undefined;
    });
}

/** @type {(was: ShownMark, source: MarkSource) => SVGElement} */
function reuseGroup({ element, source: earlier }, source) {
    for (const field of [' data-f=', ' data-p=', ' data-o=']) {
        const value = valueOf(source, field);
        if (value === valueOf(earlier, field)) continue;
        if (value === undefined) element.removeAttribute(field.slice(1, -1));
        else element.setAttribute(field.slice(1, -1), unescaped(value));
    }
    return element;
}

/** @type {(source: MarkSource, time: number, element: SVGElement, parts: SVGElement[]) => ShownMark} */
function instantiate(source, time, element, parts) {
    const numbers = numbersIn(valueOf(source, ' data-f=') ?? valueOf(source, ' data-p='));
    const [x = 0, y = 0, toX = x, toY = y, sent = 0, due = 0, ...rest] = numbers;
    /** @type {Flight} */
    const flight = { from: [x, y], to: [toX, toY], sent, due, turns: [] };
    while (rest.length > 0) {
        const [turnX = 0, turnY = 0, turnTime = 0] = rest.splice(0, 3);
        flight.turns.push({ place: [turnX, turnY], time: turnTime });
    }
    return {
        source,
        element,
        flight,
        parts,
        timedParts: parts.filter(isTimed),
        time: NaN,
        place: placeAt(flight, time),
        slidesFrom: null,
    };
}

/**
 * The marks that follow `before`, by id and in painting order. Their new elements are not yet in place.
 * @type {(sources: MarkSource[], before: Map<string, ShownMark>, time: number, slides: boolean) => Map<string, ShownMark>}
 */
function nextMarks(sources, before, time, slides) {
    /** @type {Map<string, {source: MarkSource, reused: (SVGElement | undefined)[] | null}>} */
    const plans = new Map();
    let missing = '';
    for (const source of sources) {
        let id = source.id;
        while (plans.has(id)) id += '+';
        const was = before.get(id);
        const isSame = was?.source === source;
        const reused = isSame ? null : reuseParts(source, was, slides && !isCallout(id));
        plans.set(id, { source, reused });
        if (!was) missing += source.shell;
        reused?.forEach((element, at) => {
            if (!element) missing += source.parts[at]?.markup ?? '';
        });
    }
    const create = createElements(missing);
    /** @type {Map<string, ShownMark>} */
    const marks = new Map();
    for (const [id, { source, reused }] of plans) {
        const was = before.get(id);
        if (reused) {
            const group = was ? reuseGroup(was, source) : create();
            const parts = reused.map((element) => element ?? create());
            marks.set(id, instantiate(source, time, group, parts));
        } else if (was) {
            marks.set(id, was);
        }
    }
    return marks;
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
    if (isTimed(after)) return changes;
    for (const name of after.getAttributeNames()) {
        const value = after.getAttribute(name) ?? '';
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

/** @param {ShownMark} mark */
const jumps = ({ source, flight }) =>
    flight.sent === flight.due && valueOf(source, ' data-f=') !== undefined;

/** @param {string} id */
const isCallout = (id) => id === 'cue' || id.startsWith('cue/');

class Transition {
    /** @type {Change[]} */
    changes = [];
    /** @type {Set<SVGElement>} What fades out, and is removed at the end. */
    ghosts = new Set();
    duration = SLIDE_MS;
    /** Changes repaint much of the picture, so they do not wait for a single mark that jumps. */
    changeDuration = SLIDE_MS;
    start = performance.now();

    /** @param {SVGElement} element */
    fadeOut(element) {
        this.ghosts.add(element);
        this.changes.push(fade(element, false));
    }

    /**
     * Text is replaced at once, because two half-faded copies look like a double image.
     * @type {(removed: SVGElement[], added: SVGElement[]) => void}
     */
    morph(removed, added) {
        const before = new Map(removed.map((part) => [part.getAttribute('data-k'), part]));
        for (const part of added) {
            const old = before.get(part.getAttribute('data-k'));
            const changes = old && slideAttributes(old, part);
            if (changes) {
                before.delete(part.getAttribute('data-k'));
                this.changes.push(...changes);
            } else if (part.tagName !== 'text') {
                this.changes.push(fade(part, true));
            }
        }
        for (const old of before.values()) {
            if (old.tagName !== 'title' && old.tagName !== 'text') this.fadeOut(old);
        }
    }

    /** @param {ShownMark} mark */
    appear(mark) {
        if (jumps(mark)) {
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
    const source = after.get(id)?.source;
    const owner = (source && valueOf(source, ' data-o=')) ?? '';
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
    #shownAt = -Infinity;
    #rapidSteps = 0;
    #picture;

    /** @param {Element} picture The <svg> element, whose children the player owns. */
    constructor(picture) {
        this.#picture = picture;
    }

    /**
     * A mark with the same source as before is left as it is.
     * @type {(sources: MarkSource[], time: number, animates: boolean) => void}
     */
    show(sources, time, animates) {
        this.#endTransition();
        // In fast playback, marks would stay half faded, so after a few steps each is shown at once.
        this.#rapidSteps =
            performance.now() - this.#shownAt < SLIDE_MS / 2 ? this.#rapidSteps + 1 : 0;
        this.#shownAt = performance.now();
        const transition = animates && this.#rapidSteps <= 4 ? new Transition() : null;
        const before = this.#marks;
        this.#marks = nextMarks(sources, before, time, !!transition);
        for (const [id, mark] of this.#marks) {
            const was = before.get(id);
            if (was === mark) continue;
            const kept = new Set(mark.parts);
            const removed = was?.parts.filter((part) => !kept.has(part)) ?? [];
            if (isCallout(id)) {
                // It appears in its place, so that it can be read at once.
            } else if (
                !was ||
                (jumps(mark) && !(jumps(was) && was.flight.due === mark.flight.due))
            ) {
                transition?.appear(mark);
            } else if (transition && !changesSides(id, before, this.#marks)) {
                if (was.place.join() !== mark.place.join()) mark.slidesFrom = was.place;
                const moved = Math.hypot(
                    was.place[0] - mark.place[0],
                    was.place[1] - mark.place[1],
                );
                if (moved > FAR_PIXELS && !mark.element.hasAttribute('data-f'))
                    transition.duration = transition.changeDuration = JUMP_MS;
                transition.morph(
                    removed,
                    mark.parts.filter((part) => part.parentNode !== mark.element),
                );
            }
            for (const part of removed) if (!transition?.ghosts.has(part)) part.remove();
            if (mark.parts.some((part, at) => part !== was?.parts[at]))
                arrange(mark.element, mark.parts);
        }
        for (const [id, { element }] of before) {
            if (this.#marks.has(id)) continue;
            if (transition && !element.getAttribute('data-o') && !isCallout(id)) {
                for (const text of element.querySelectorAll('text')) text.remove();
                transition.fadeOut(element);
            } else {
                element.remove();
            }
        }
        arrange(
            this.#picture,
            Array.from(this.#marks.values(), (mark) => mark.element),
        );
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
        for (const mark of this.#marks.values()) {
            const moves = mark.flight.due > mark.flight.sent || mark.timedParts.length > 0;
            const isStale = moves ? time !== mark.time : Number.isNaN(mark.time);
            if (mark.slidesFrom ?? isStale) draw(mark, time, easeOut(share));
        }
        if (transition) {
            const changed = clamp((now - transition.start) / transition.changeDuration);
            for (const change of transition.changes) change(easeOut(changed));
            if (changed === 1) {
                transition.changes = [];
                for (const ghost of transition.ghosts) ghost.remove();
            }
        }
        if (share === 1) this.#endTransition();
        return share < 1;
    }

    #endTransition() {
        if (!this.#transition) return;
        for (const change of this.#transition.changes) change(1);
        for (const ghost of this.#transition.ghosts) ghost.remove();
        for (const mark of this.#marks.values()) {
            if (!mark.slidesFrom) continue;
            mark.slidesFrom = null;
            mark.time = NaN;
        }
        this.#transition = null;
    }
}
