// SPDX-License-Identifier: 0BSD
// Steps through an exported run. This script is part of every exported page, which belongs to
// whoever exported it, so it has its own license. It follows figure_player.js in the same module.
//
// The page has each mark of the run once, in a template, and a list of moments that refer to them.
(() => {
    'use strict';

    const get = (id) => document.getElementById(id);
    const run = JSON.parse(get('run').textContent);
    const groups = get('marks').content.querySelectorAll('svg > g');
    const marks = []; // read when they are first shown
    const picture = get('picture');
    const stops = run.moments.flatMap((moment, i) => (moment.title === undefined ? [] : [i]));
    const still = matchMedia('(prefers-reduced-motion: reduce)');

    const player = new FigurePlayer(picture);
    const longestWay = 32000; // from one stop to the next

    let current = -1; // the moment
    let target = -1; // where it is going
    let began = 0; // when the moment's time began to pass
    let pace = 1;
    let waiting = 0;

    const numbersOf = (moment) =>
        moment.marks.split(' ').flatMap((range) => {
            const [first, last = first] = range.split('-').map(Number);
            return Array.from({ length: last - first + 1 }, (_, i) => first + i);
        });

    const marksOf = (moment) =>
        numbersOf(moment).map((number) => (marks[number] ??= readMark(groups[number].outerHTML)));

    function enter(index, slides, start = performance.now()) {
        const moment = run.moments[index];
        player.show(marksOf(moment), moment.time, slides && !moment.sample);
        current = index;
        began = start;
        if (moment.title !== undefined) tell(index);
        paint(began);
    }

    // True while there is more to come.
    function paint(now) {
        const moment = run.moments[current];
        const length = moment.seconds * 1000 * pace;
        const passed = current === target ? 0 : length > 0 ? clamp((now - began) / length) : 1;
        const isSliding = player.paint(mix(moment.time, moment.until, passed), now);
        if (current === target) return isSliding;
        // Samples last only a frame or two, so each starts when the last one was due to end.
        if (passed === 1) enter(current + 1, true, moment.sample ? began + length : now);
        return true;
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

    // On a black screen, going forward or back only shows the slide again.
    function wake() {
        const wasBlack = document.body.classList.contains('black');
        document.body.classList.remove('black');
        return wasBlack;
    }

    function next() {
        if (wake()) return;
        const stop = stopAt(target);
        if (current !== target) enter(target, false); // no need to wait for the rest
        else if (stop + 1 < stops.length) goTo(stop + 1, true);
        else leave('next');
    }

    function previous() {
        if (wake()) return;
        const stop = stopAt(target);
        if (stop > 0) goTo(stop - 1, false);
        else leave('prev');
    }

    function linkTo({ text, href }) {
        const link = document.createElement('a');
        return Object.assign(link, { text, href, target: '_blank', rel: 'noopener noreferrer' });
    }

    function tell(index) {
        const moment = run.moments[index];
        const stop = stops.indexOf(index);
        get('spoken').textContent = moment.description;
        get('notes').textContent = moment.notes;
        get('links').replaceChildren(...(moment.links ?? []).map(linkTo));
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
        '.': () => document.body.classList.toggle('black'),
        n: () => (get('notes').hidden = !get('notes').hidden),
        s: openSpeaker,
        f: () => (document.fullscreenElement ? document.exitFullscreen()
                                             : document.documentElement.requestFullscreen()),
    };

    function press(event) {
        const action = keys[event.key.length === 1 ? event.key.toLowerCase() : event.key];
        if (!action || event.ctrlKey || event.altKey || event.metaKey) return;
        if (event.key === 'Enter' && event.target.href) return;
        event.preventDefault();
        // A key that is held down must not rush through the polls.
        if (!event.repeat) (event.key === ' ' && event.shiftKey ? previous : action)();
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
            new FigurePlayer(figure).show(marksOf(moment), moment.time, false);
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
    addEventListener('click', ({ target }) => target.closest('a, button, #notes') || next());

    const asked = Number(location.hash.slice(1)) - 1;
    goTo(stops[asked] === undefined ? 0 : asked, false);
})();
