// SPDX-License-Identifier: 0BSD
// Steps through a run as Lockstep's stage does. This script is part of every exported page, which
// belongs to who exported it: hence its own licence.
//
// The page has all marks of the run once, in a template, and a list of moments that name them by
// their numbers. Messages fly and timers run down with the simulated time of a moment; what changes
// from one moment to the next slides, or fades.
(() => {
    'use strict';

    const get = (id) => document.getElementById(id);
    const run = JSON.parse(get('run').textContent);
    const marks = [...get('marks').content.querySelectorAll('svg > g')];
    const picture = get('picture');
    const stops = run.moments.flatMap((moment, i) => (moment.title === undefined ? [] : [i]));
    const still = matchMedia('(prefers-reduced-motion: reduce)');

    const shortMilliseconds = 220;
    const longMilliseconds = 900; // where something jumps, one is to see where it goes
    const longestWay = 4000; // from one stop to the next

    const clamp = (share) => Math.min(1, Math.max(0, share));
    const mix = (from, to, share) => from + (to - from) * share;
    const numbersIn = (text) => text.split(' ').map(Number);

    // --- A mark at a simulated time --------------------------------------------------------------

    const flightOf = (element) => element.dataset.f && numbersIn(element.dataset.f);

    function placeAt(element, time) {
        const flight = flightOf(element);
        if (!flight) return numbersIn(element.dataset.p);
        const [fromX, fromY, toX, toY, sent, due] = flight;
        const share = due > sent ? clamp((time - sent) / (due - sent)) : 1;
        return [mix(fromX, toX, share), mix(fromY, toY, share)];
    }

    // A message's trail reaches back along its way, but not past where it was sent.
    function drawTrail(part, flight, [x, y]) {
        const way = [x - flight[0], y - flight[1]];
        const length = Math.hypot(...way);
        const share = length > 0 ? Math.min(Number(part.dataset.t), length) / length : 0;
        part.setAttribute('x1', -way[0] * share);
        part.setAttribute('y1', -way[1] * share);
        part.setAttribute('visibility', share > 0 ? 'visible' : 'hidden');
    }

    // An arc that runs out: whole at first, nothing left when its time has come.
    function drawTimer(part, time) {
        const [from, until] = numbersIn(part.dataset.c);
        const left = until > from ? clamp((until - time) / (until - from)) : 0;
        part.setAttribute('stroke-dasharray', `${360 * left} 360`);
        part.setAttribute('visibility', left > 0 ? 'visible' : 'hidden');
    }

    function draw(shown, time, share) {
        let place = placeAt(shown.element, time);
        for (const part of shown.moving) {
            if (part.dataset.t) drawTrail(part, flightOf(shown.element), place);
            if (part.dataset.c) drawTimer(part, time);
        }
        if (shown.from) place = place.map((to, i) => mix(shown.from[i], to, share));
        shown.place = place;
        shown.element.setAttribute('transform', `translate(${place.join(' ')})`);
    }

    function show(number) {
        const element = marks[number].cloneNode(true);
        const moving = [...element.querySelectorAll('[data-t], [data-c]')];
        return { number, element, moving, id: element.dataset.i, from: null, place: null };
    }

    // --- From one moment to the next -------------------------------------------------------------

    const isColour = (value) => /^#[0-9a-f]{6}$/.test(value);
    const channels = (colour) => [1, 3, 5].map((at) => parseInt(colour.slice(at, at + 2), 16));

    // A function from 0 to 1 that leads from one value of an attribute to another; null if they
    // have nothing in common but their name.
    function way(from, to) {
        if (isColour(from) && isColour(to)) {
            const start = channels(from);
            const end = channels(to);
            return (share) => `rgb(${start.map((c, i) => Math.round(mix(c, end[i], share)))})`;
        }
        const number = /-?\d+(\.\d+)?/g;
        if (from.replace(number, '#') !== to.replace(number, '#')) return null;
        const start = from.match(number).map(Number);
        return (share) => {
            let i = 0;
            return to.replace(number, (end) => mix(start[i++], Number(end), share));
        };
    }

    // How a part slides from what it was; null if it is another thing now, or says something else.
    function slidesOf(before, after) {
        if (before.tagName !== after.tagName || before.textContent !== after.textContent) return null;
        const slides = [];
        for (const { name, value } of [...after.attributes]) {
            const was = before.getAttribute(name);
            const isDrawn = after.dataset.t && (name === 'x1' || name === 'y1');
            if (was === value || name.startsWith('data-') || isDrawn) continue;
            const between = was === null ? null : way(was, value);
            if (!between) return null;
            slides.push((share) => after.setAttribute(name, share < 1 ? between(share) : value));
        }
        return slides;
    }

    const fade = (element, from, to) => (share) => {
        element.style.opacity = share < 1 ? mix(from, to, share) : '';
    };

    // What was there lies underneath while it fades, so that it does not hide what comes.
    function changeParts(was, shown, changes, ghosts) {
        const before = new Map([...was.element.children].map((part) => [part.dataset.k, part]));
        const first = shown.element.firstChild;
        for (const part of [...shown.element.children]) {
            const old = before.get(part.dataset.k);
            const slides = old && slidesOf(old, part);
            if (slides) {
                before.delete(part.dataset.k);
                changes.push(...slides);
            } else {
                changes.push(fade(part, 0, part.getAttribute('opacity') ?? 1));
            }
        }
        for (const old of before.values()) {
            if (old.tagName === 'title') continue;
            const ghost = old.cloneNode(true);
            shown.element.insertBefore(ghost, first);
            ghosts.push(ghost);
            changes.push(fade(ghost, ghost.getAttribute('opacity') ?? 1, 0));
        }
    }

    // Whether a label comes to lie on another side of what it speaks of: it does not slide over it.
    function changesSides(was, shown, time, places) {
        const owner = shown.element.dataset.o;
        const before = owner && places.get(owner);
        const after = owner && scene.find((other) => other.id === owner);
        if (!before || !after) return false;
        const now = placeAt(shown.element, time);
        const end = placeAt(after.element, time);
        const moved = now.map((to, i) => to - end[i] - (was.place[i] - before[i]));
        return Math.hypot(...moved) > 8;
    }

    let scene = []; // what is shown, from the lowest to the highest
    let current = -1; // the moment
    let target = -1; // where it is going
    let began = 0; // when the moment's time began to pass
    let pace = 1;
    let tween = null;
    let waiting = 0;

    const numbersOf = (moment) =>
        moment.marks.split(' ').flatMap((range) => {
            const [first, last = first] = range.split('-').map(Number);
            return Array.from({ length: last - first + 1 }, (_, i) => first + i);
        });

    function endTween() {
        if (!tween) return;
        tween.changes.forEach((change) => change(1));
        tween.ghosts.forEach((ghost) => ghost.remove());
        scene.forEach((shown) => (shown.from = null));
        tween = null;
    }

    function enter(index, slides) {
        endTween();
        const moment = run.moments[index];
        const earlier = new Map(scene.map((shown) => [shown.id, shown]));
        const places = new Map(scene.map((shown) => [shown.id, shown.place]));
        const order = scene.map((shown) => shown.id);
        const changes = [];
        const ghosts = [];
        let length = shortMilliseconds;
        scene = numbersOf(moment).map((number) => {
            const was = earlier.get(marks[number].dataset.i);
            return was && was.number === number ? was : show(number);
        });
        for (const shown of scene) {
            const was = earlier.get(shown.id);
            if (was === shown || !slides) {
                earlier.delete(shown.id);
            } else if (was && !changesSides(was, shown, moment.time, places)) {
                earlier.delete(shown.id);
                shown.from = was.place;
                changeParts(was, shown, changes, ghosts);
            } else {
                const flight = flightOf(shown.element);
                const jumps = flight && flight[4] === flight[5];
                if (jumps) shown.from = flight.slice(0, 2);
                if (jumps) length = longMilliseconds;
                else changes.push(fade(shown.element, 0, 1));
            }
        }
        const elements = scene.map((shown) => shown.element);
        if (slides) {
            for (const gone of earlier.values()) {
                elements.splice(order.indexOf(gone.id), 0, gone.element);
                ghosts.push(gone.element);
                changes.push(fade(gone.element, 1, 0));
            }
            tween = { changes, ghosts, length, start: performance.now() };
        }
        picture.replaceChildren(...elements);
        current = index;
        began = performance.now();
        if (moment.title !== undefined) tell(index);
        paint(began);
    }

    // True while there is more to come.
    function paint(now) {
        const moment = run.moments[current];
        const length = moment.seconds * 1000 * pace;
        const passed = current === target ? 0 : length > 0 ? clamp((now - began) / length) : 1;
        const time = mix(moment.time, moment.until, passed);
        const share = tween ? clamp((now - tween.start) / tween.length) : 1;
        const eased = 1 - (1 - share) ** 3;
        for (const shown of scene) draw(shown, time, eased);
        if (tween) tween.changes.forEach((change) => change(eased));
        if (share === 1) endTween();
        if (current !== target && passed === 1) enter(current + 1, true);
        return tween !== null || current !== target;
    }

    function tick(now) {
        waiting = paint(now) ? requestAnimationFrame(tick) : 0;
    }

    // --- Stops -----------------------------------------------------------------------------------

    const stopAt = (moment) => stops.findLastIndex((stop) => stop <= moment);

    function goTo(stop, plays) {
        const index = stops[stop];
        if (index === undefined) return;
        const isNext = plays && current >= 0 && index > current && !still.matches;
        target = index;
        if (isNext) {
            let length = 0;
            for (let i = current; i < index; ++i) length += run.moments[i].seconds * 1000;
            pace = Math.min(1, longestWay / Math.max(1, length));
            began = performance.now();
        } else {
            enter(index, current >= 0 && !still.matches);
        }
        if (!waiting) waiting = requestAnimationFrame(tick);
        if (location.hash !== `#${stop + 1}`) history.replaceState(null, '', `#${stop + 1}`);
    }

    // In a frame of reveal.js the next key after the end is for the slides around this page.
    function leave(method) {
        if (parent !== window) parent.postMessage(JSON.stringify({ method }), '*');
    }

    function next() {
        const stop = stopAt(target);
        if (current !== target) enter(target, false); // no need to wait for the rest
        else if (stop + 1 < stops.length) goTo(stop + 1, true);
        else leave('next');
    }

    function previous() {
        const stop = stopAt(target);
        if (stop > 0) goTo(stop - 1, false);
        else leave('prev');
    }

    function tell(index) {
        const moment = run.moments[index];
        const stop = stops.indexOf(index);
        get('spoken').textContent = moment.description;
        get('notes').textContent = moment.notes;
        get('place').textContent = `${stop + 1} / ${stops.length}`;
        picture.setAttribute('aria-label', moment.title);
        tellSpeaker(moment, run.moments[stops[stop + 1]]);
    }

    // --- Who speaks ------------------------------------------------------------------------------

    let speaker = null;

    function line(text, size, weight) {
        const element = speaker.document.createElement('p');
        element.textContent = text;
        element.style.cssText = `white-space: pre-line; font: ${weight} ${size}px/1.45 sans-serif`;
        return element;
    }

    function tellSpeaker(moment, following) {
        if (!speaker || speaker.closed) return;
        speaker.document.body.replaceChildren(
            line(get('place').textContent, 16, 400),
            line(moment.title, 22, 700),
            line(moment.notes, 22, 400),
            line(following ? `Next: ${following.title}` : 'The end', 16, 400),
        );
    }

    function openSpeaker() {
        speaker = open('', 'speaker', 'width=720,height=560');
        if (!speaker) return;
        speaker.document.title = 'Notes';
        speaker.document.body.style.margin = '24px';
        speaker.onkeydown = press;
        tell(stops[stopAt(target)]);
    }

    // --- Keys, mouse and paper -------------------------------------------------------------------

    const keys = {
        PageDown: next, ArrowRight: next, ArrowDown: next, ' ': next, Enter: next,
        PageUp: previous, ArrowLeft: previous, ArrowUp: previous, Backspace: previous,
        Home: () => goTo(0, false),
        End: () => goTo(stops.length - 1, false),
        b: () => document.body.classList.toggle('black'),
        n: () => (get('notes').hidden = !get('notes').hidden),
        s: openSpeaker,
        f: () => (document.fullscreenElement ? document.exitFullscreen()
                                             : document.documentElement.requestFullscreen()),
    };

    function press(event) {
        const action = keys[event.key.length === 1 ? event.key.toLowerCase() : event.key];
        if (!action || event.ctrlKey || event.altKey || event.metaKey) return;
        event.preventDefault();
        action();
    }

    // A page for each stop, with its words and notes.
    function fillPages() {
        const pages = stops.map((index) => {
            const moment = run.moments[index];
            const page = document.createElement('section');
            const notes = document.createElement('p');
            const figure = picture.cloneNode(false);
            notes.textContent = moment.notes;
            figure.removeAttribute('id');
            figure.setAttribute('aria-label', moment.description);
            for (const number of numbersOf(moment)) {
                const shown = show(number);
                draw(shown, moment.time, 1);
                figure.append(shown.element);
            }
            page.append(figure, notes);
            return page;
        });
        get('pages').replaceChildren(...pages);
    }

    addEventListener('keydown', press);
    addEventListener('beforeprint', fillPages);
    addEventListener('afterprint', () => get('pages').replaceChildren());
    addEventListener('hashchange', () => goTo(Number(location.hash.slice(1)) - 1, false));
    // So says reveal.js when the frame comes into sight.
    addEventListener('message', (event) => event.data === 'slide:start' && focus());
    get('next').addEventListener('click', next);
    get('previous').addEventListener('click', previous);
    picture.addEventListener('click', next);

    const asked = Number(location.hash.slice(1)) - 1;
    goTo(stops[asked] === undefined ? 0 : asked, false);
})();
