// SPDX-License-Identifier: GPL-3.0-or-later
// Rules for the mouse and the keyboard that hold on every screen.
import { isPageChanging } from './history';

const CONTROLS = 'button, a, label, summary';
/** These create a document, a part of one or a download. Steppers and toggles can be repeated. */
const SINGLE_CLICK_CONTROLS = `[type=submit], .compare-button, .figure-save,
    :is(dialog, .page, .figure-footer) button:not([aria-label], [aria-pressed], [aria-expanded])`;
const ACTION_AREAS = 'main.sandbox, .first-scenario, .lesson .stage, .what-if-panel';
/** A keyboard user keeps their place among a goal's controls. */
const POINTER_AREAS = `${ACTION_AREAS}, .sandbox-bar, [aria-label=Goal] .task-controls`;

const closest = (target: EventTarget | null, selector: string) =>
    target instanceof Element ? target.closest(selector) : null;

/**
 * Drops the second click of a double click if the first one has changed what is under the pointer,
 * or has created something. Otherwise a double click on Continue would also press the button that
 * takes its place, and one on Start exam would make two exams.
 */
function guardDoubleClicks() {
    let first: { control: Element | null; label: string | null | undefined } | undefined;
    let isMouse = true;
    addEventListener('pointerdown', ({ pointerType }) => (isMouse = pointerType === 'mouse'), true);
    const onClick = (event: MouseEvent) => {
        // A label passes its click on to its input.
        if (event.detail === 0 || event.target instanceof HTMLInputElement) return;
        // The next blank's options appear in the same place, so that quick taps fill in a column.
        if (closest(event.target, '.blank .chips') && first?.control?.closest('.blank .chips'))
            return;
        const control = closest(event.target, CONTROLS);
        const label = control?.textContent;
        if (event.detail % 2 === 1) {
            first = { control, label };
        } else if (control && first) {
            const leadsOn = isMouse && control.matches('.lesson-footer button:not([aria-label])');
            const isRepeatable = !leadsOn && !control.matches(SINGLE_CLICK_CONTROLS);
            if (control === first.control && label === first.label && isRepeatable) return;
            event.preventDefault();
            event.stopPropagation();
        }
    };
    addEventListener('click', onClick, true);
    // A form stays on screen for a moment after it has opened the next page.
    const onSubmit = (event: Event) => {
        if (!isPageChanging()) return;
        event.preventDefault();
        event.stopPropagation();
    };
    addEventListener('submit', onSubmit, true);
    // Holding Enter would go on to press whichever button comes next.
    addEventListener('keydown', (event) => {
        if (event.repeat && event.key === 'Enter' && closest(event.target, '.lesson'))
            event.preventDefault();
    });
}

/** Gives the keyboard back to the diagram after an action, so that Space plays. */
function returnFocusAfterActions() {
    // Escape after the pointer still counts as the pointer.
    let usesPointer = false;
    const returnFocus = (from: string, isByPointer = usesPointer) => {
        // The action comes first. It may open a dialog, or close one and focus its opener.
        setTimeout(() => {
            const focused = document.activeElement;
            if (document.querySelector('dialog') || !(focused instanceof HTMLElement)) return;
            const area = focused.closest(isByPointer ? POINTER_AREAS : ACTION_AREAS);
            if (!area || !focused.matches(from)) return;
            focused.blur();
            document
                .querySelector<HTMLElement>('.canvas[tabindex]')
                ?.focus({ preventScroll: true });
        });
    };
    const buttons = 'button, input[type=checkbox]';
    let clickedField: EventTarget | null = null;
    const onPointerDown = ({ target }: PointerEvent) => {
        usesPointer = true;
        clickedField = target;
    };
    const onKeyDown = ({ key, target }: KeyboardEvent) => {
        if (key !== 'Escape') usesPointer = false;
        if (key === 'Enter' && closest(target, '.setting-head input'))
            returnFocus('input', target === clickedField);
    };
    const onClick = ({ target }: MouseEvent) => {
        if (usesPointer || closest(target, 'dialog, .main-action')) returnFocus(buttons);
    };
    const onSubmit = () => {
        returnFocus(buttons);
    };
    const onChangeOrCancel = () => {
        if (usesPointer) returnFocus(`${buttons}, select, .cue-progress input`);
    };
    addEventListener('pointerdown', onPointerDown, true);
    addEventListener('keydown', onKeyDown, true);
    addEventListener('click', onClick, true);
    addEventListener('submit', onSubmit, true);
    for (const type of ['change', 'cancel']) addEventListener(type, onChangeOrCancel, true);
}

export function installInputRules(): void {
    guardDoubleClicks();
    returnFocusAfterActions();
}
