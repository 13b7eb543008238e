// SPDX-License-Identifier: GPL-3.0-or-later
// The form that the engine has open: a menu, a popup with fields, or one field on top of its item.
import { Fragment } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useOverlay } from '../history';
import type { Command, Form, FormField } from '../protocol';
import { type Store, uprightPhone, useStore } from '../store';
import { isPointerOn, namesOfNode, nodesIn, pointerAt, toScreen } from './diagram_pointer';
import { Dialog, MenuEntry } from './dialog';
import { ChoiceButtons, Field, StepButton, TextInput } from './form_field';
import { IconButton } from './icon';
import { caseClass } from './letter_case';

const MARGIN = 6;
const MAX_SHORT_MENU = 9;
const FIELD = {
    shortLength: 3,
    shortWidth: 52,
    textWidth: 132,
    maxWidth: 260,
    height: 36,
    maxHeight: 60,
};

const clamp = (value: number, min: number, max: number) => Math.max(min, Math.min(value, max));

const isStacked = ({ fields }: Form) =>
    fields.length === 1 || fields.some(({ kind }) => kind === 'paragraph');

function FormError({ error }: { error: string }) {
    return error ? (
        <p class={`bad small ${caseClass(error)}`} role="alert">
            {error}
        </p>
    ) : null;
}

/** Centers the field on its item, and puts the buttons below it, or above it if they do not fit. */
function placeOver(anchor: DOMRect, input: HTMLElement, tools: HTMLElement, isShort: boolean) {
    const width = clamp(anchor.width, isShort ? FIELD.shortWidth : FIELD.textWidth, FIELD.maxWidth);
    const height = clamp(anchor.height, FIELD.height, FIELD.maxHeight);
    const leftFor = (size: number) =>
        `${clamp(anchor.x + (anchor.width - size) / 2, MARGIN, innerWidth - size - MARGIN)}px`;
    const top = clamp(anchor.y + (anchor.height - height) / 2, MARGIN, innerHeight - height);
    Object.assign(input.style, {
        left: leftFor(width),
        top: `${top}px`,
        width: `${width}px`,
        height: `${height}px`,
    });
    // On a phone, a blank's options go below the diagram, because the answer depends on its values.
    // A typed blank keeps its button nearby, clear of the on-screen keyboard.
    const sheet =
        tools.matches('.blank > :has(button ~ .stepper)') &&
        document.querySelector('.lesson .diagram:not(.enlarged) .viewport');
    const below =
        MARGIN +
        (sheet && uprightPhone.matches ? sheet.getBoundingClientRect().bottom : top + height);
    tools.style.left = leftFor(tools.offsetWidth);
    tools.style.top = `${below + tools.offsetHeight < innerHeight ? below : top - MARGIN - tools.offsetHeight}px`;
}

/** As in a spreadsheet, a click that leaves a form also opens the cell or name that it is on. */
function editTextAt(store: Store, event: MouseEvent): boolean {
    const picture = store.diagrams.get(0)?.picture;
    const at = picture && pointerAt(picture, event);
    if (!at) return false;
    const isText = store.query('hover', { slot: 0, at })?.cursor === 'text';
    if (isText) {
        store.query('press', at);
        store.send({ call: 'release', ...at });
    }
    store.query('hover', { slot: 0 });
    return isText;
}

/**
 * While a menu lists nodes, a click on a node in the diagram chooses its entry. The menu stays open
 * if that node cannot be chosen.
 */
function chooseNodeAt(store: Store, form: Form, event: MouseEvent): boolean {
    const picture = store.diagrams.get(0)?.picture;
    if (!picture || form.anchor) return false;
    const entryOf = (node: SVGElement) =>
        namesOfNode(node)
            .map((name) => form.buttons.findIndex(({ label }) => label === name))
            .find((index) => index >= 0);
    const nodes = nodesIn(picture);
    const pressed = nodes.find((node) => isPointerOn(node, event));
    if (!pressed) return false;
    const index = entryOf(pressed);
    if (index !== undefined && form.buttons[index]?.isEnabled)
        store.send({ call: 'pressButton', index });
    return nodes.some((node) => entryOf(node) !== undefined);
}

interface InPlaceProps extends Pick<PopupProps, 'form' | 'send'> {
    field: FormField;
    anchor: DOMRect;
}

function InPlace({ form, field, anchor, send: sendToOwner }: InPlaceProps) {
    const store = useStore();
    const send: PopupProps['send'] = (command) => {
        sendToOwner(command);
        const movesOn =
            command.call === 'pressButton' ||
            (command.call === 'submitAndMove' && command.direction > 0);
        if (form.isBlank && movesOn && !store.form)
            setTimeout(() =>
                document.querySelector<HTMLElement>('.lesson-footer .primary')?.focus(),
            );
    };
    const finish = () => {
        send(form.isBlank ? { call: 'submitAndMove', direction: 1 } : { call: 'submitForm' });
    };
    const cancel = () => {
        send({ call: 'closeForm' });
    };
    useOverlay(cancel);
    const ref = useRef<HTMLDialogElement>(null);
    const tools = useRef<HTMLDivElement>(null);
    const isPressedOutside = useRef(false);
    const isNumber = field.kind === 'number';
    const suggestsNumbers = !form.isBlank && /^\d+$/.test(form.buttons[0]?.label ?? '');
    const hasButtons = isNumber || form.buttons.length > 0;
    useLayoutEffect(() => {
        const dialog = ref.current;
        dialog?.showModal();
        // The buttons are enough to set the value, and an on-screen keyboard would cover them.
        if (hasButtons && matchMedia('(pointer: coarse)').matches) tools.current?.focus();
        return () => dialog?.close();
    }, [hasButtons]);
    useLayoutEffect(() => {
        const input = ref.current?.querySelector('input');
        if (input && tools.current)
            placeOver(
                anchor,
                input,
                tools.current,
                form.isBlank || (hasButtons && field.value.length <= FIELD.shortLength),
            );
    });
    const props = {
        field: { ...field, label: field.label || form.title },
        onChange: (value: string) => {
            send({ call: 'setField', form: form.id, index: 0, value, isDragging: false });
        },
    };
    const onKeyDown = (event: KeyboardEvent) => {
        if (!(event.target instanceof HTMLInputElement) || event.isComposing) return;
        if (event.key === 'Enter') finish();
        // A log can be typed as "1 1 2".
        else if (event.key === 'Tab' || (event.key === ' ' && suggestsNumbers))
            send({ call: 'submitAndMove', direction: event.shiftKey ? -1 : 1 });
        else if (event.key === 'ArrowDown') tools.current?.querySelector('button')?.focus();
        else return;
        event.preventDefault();
    };
    const onClick = (event: MouseEvent) => {
        if (event.target !== ref.current || !isPressedOutside.current) return;
        send({ call: form.error ? 'closeForm' : 'submitForm' });
        if (store.form ?? editTextAt(store, event)) return;
        // One click is enough to leave a blank and check the answer.
        if (form.isBlank)
            setTimeout(() =>
                document.elementFromPoint(event.x, event.y)?.closest('button')?.click(),
            );
    };
    return (
        <dialog
            ref={ref}
            class={`in-place ${form.isBlank ? 'blank' : ''}`}
            aria-label={form.title || field.label}
            onKeyDown={onKeyDown}
            onClick={onClick}
            onPointerDown={(event) => {
                isPressedOutside.current = event.target === ref.current;
            }}
            onCancel={cancel}
        >
            <TextInput {...props} form={form} />
            <div ref={tools} class="chips" tabIndex={-1}>
                <FormError error={form.error} />
                {field.choices.length > 0 && <ChoiceButtons {...props} kind="chips" />}
                {form.buttons.map(({ label, refusal, isEnabled }, index) => (
                    <button
                        type="button"
                        key={index}
                        disabled={!isEnabled}
                        title={refusal}
                        onClick={() => {
                            send({ call: 'pressButton', index });
                        }}
                    >
                        {label}
                    </button>
                ))}
                <span class="stepper">
                    {isNumber && <StepButton {...props} by={-1} />}
                    {isNumber && <StepButton {...props} by={1} />}
                    <IconButton
                        icon="check"
                        label={form.isBlank ? 'Next blank' : 'Done'}
                        onClick={finish}
                    />
                </span>
            </div>
        </dialog>
    );
}

interface PopupProps {
    form: Form;
    /** Sends a command to the controller that has opened the form. */
    send: (
        command: Extract<
            Command,
            { call: 'setField' | 'submitForm' | 'submitAndMove' | 'pressButton' | 'closeForm' }
        >,
    ) => void;
    anchor?: DOMRect | undefined;
    takesPressOutside?: (event: MouseEvent) => boolean;
}

/** A node's long menu has two columns, and folds away the actions that are not available. */
function Menu({ form, send }: PopupProps) {
    const buttons = form.buttons.filter(({ section }) => !section);
    const isLong = form.details.length > 0 && buttons.length > MAX_SHORT_MENU;
    const folded = buttons.filter(({ refusal }) => isLong && refusal !== '');
    const entry = (button: Form['buttons'][number]) => (
        <MenuEntry
            label={button.label}
            detail={button.refusal}
            isDisabled={!button.isEnabled}
            onClick={() => {
                send({ call: 'pressButton', index: form.buttons.indexOf(button) });
            }}
        />
    );
    return (
        <div class={isLong ? 'long-menu' : ''}>
            {buttons.map((button, index) => (
                <Fragment key={index}>
                    {(index > 0
                        ? button.startsGroup
                        : form.fields.length + form.details.length > 0) && <hr />}
                    {!folded.includes(button) && entry(button)}
                </Fragment>
            ))}
            {folded.length > 0 && (
                <details>
                    <summary>Unavailable actions ({folded.length})</summary>
                    {folded.map(entry)}
                </details>
            )}
        </div>
    );
}

/** The buttons that have a section come before the fields, each with a line that explains it. */
function LeadingEntries({ form, send }: PopupProps) {
    if (!form.buttons.some(({ section }) => section)) return null;
    return (
        <div>
            {form.buttons.map(
                ({ label, section, tooltip, isEnabled }, index) =>
                    section && (
                        <Fragment key={index}>
                            {section !== form.buttons[index - 1]?.section && (
                                <p class="small muted">{section}</p>
                            )}
                            <MenuEntry
                                label={label}
                                detail={tooltip}
                                isDisabled={!isEnabled}
                                onClick={() => {
                                    send({ call: 'pressButton', index });
                                }}
                            />
                        </Fragment>
                    ),
            )}
        </div>
    );
}

/** The diagram's form. */
export function FormView({ form }: { form: Form }) {
    const store = useStore();
    const picture = store.diagrams.get(0)?.picture;
    const anchor = picture && form.anchor && toScreen(picture, form.anchor);
    return (
        <FormPopup
            form={form}
            send={store.send}
            anchor={anchor}
            takesPressOutside={(event) =>
                chooseNodeAt(store, form, event) || editTextAt(store, event)
            }
        />
    );
}

export function FormPopup(props: PopupProps) {
    const { form, anchor } = props;
    const [first] = form.fields;
    if (form.style === 'inPlace' && anchor && (first?.kind === 'text' || first?.kind === 'number'))
        return <InPlace form={form} send={props.send} field={first} anchor={anchor} />;
    return <FormDialog {...props} />;
}

function FormDialog({ form, send, anchor, takesPressOutside = () => false }: PopupProps) {
    const isLive = form.style === 'live';
    const isEditor = form.style === 'editor';
    const ref = useRef<HTMLFormElement>(null);
    useLayoutEffect(() => {
        const first = ref.current?.elements[0];
        if (!(first instanceof HTMLTextAreaElement)) return;
        first.focus();
        first.select();
    }, []);
    const submit = (event: Event) => {
        event.preventDefault();
        if (!isLive) send({ call: 'submitForm' });
        return true;
    };
    const close = () => {
        // Leaving a field applies what was typed in it.
        if (document.activeElement instanceof HTMLInputElement) document.activeElement.blur();
        send({ call: 'closeForm' });
    };
    return (
        <Dialog
            title={form.title}
            isPopup
            anchor={anchor}
            coversAnchor={isEditor}
            onClose={close}
            // A click outside an editor never discards what was typed.
            takesPressOutside={isEditor ? submit : takesPressOutside}
        >
            <form
                ref={ref}
                class={`form stack ${isEditor ? 'form-editor' : form.fields.length > 0 ? '' : 'menu'} ${form.isWide ? 'is-wide' : ''} ${isStacked(form) ? 'is-stacked' : ''}`}
                onSubmit={submit}
            >
                {form.details.length > 0 && (
                    <dl>
                        {form.details.map(([name, value], index) => (
                            <Fragment key={index}>
                                <dt hidden={!name}>{name}</dt>
                                <dd>{value}</dd>
                            </Fragment>
                        ))}
                    </dl>
                )}
                <LeadingEntries form={form} send={send} />
                <div class="form-fields">
                    {form.fields.map((field, index) => (
                        <Field
                            key={index}
                            field={field}
                            form={form}
                            isLive={isLive}
                            onChange={(value, isDragging = false) => {
                                send({ call: 'setField', form: form.id, index, value, isDragging });
                            }}
                        />
                    ))}
                </div>
                <FormError error={form.error} />
                {!form.error && form.hint && <p class="small muted">{form.hint}</p>}
                {form.submitLabel && !isLive && (
                    <div class="form-buttons">
                        {isEditor && (
                            <button type="button" class="quiet" onClick={close}>
                                Cancel
                            </button>
                        )}
                        <button class="primary">{form.submitLabel}</button>
                    </div>
                )}
                {form.buttons.length > 0 && <Menu form={form} send={send} />}
            </form>
        </Dialog>
    );
}
