// SPDX-License-Identifier: GPL-3.0-or-later
// One labeled control of a form.
import { useRef, useState } from 'preact/hooks';
import type { Form, FormField } from '../protocol';
import { IconButton } from './icon';
import { useUniqueId } from './unique_id';

// Choices are shown side by side if their labels have at most this many letters in all.
const MAX_SEGMENT_LETTERS = 22;
const MAX_SEGMENTS = 4;

interface FieldProps {
    field: FormField;
    form?: Form;
    /** Every change acts at once, so typed text is passed on only when it is complete. */
    isLive?: boolean;
    onChange: (value: string, isDragging?: boolean) => void;
}

export function StepButton({ field, onChange, by }: FieldProps & { by: 1 | -1 }) {
    const now = parseFloat(field.value.replace(',', '.'));
    const step = field.decimals > 0 && field.max <= 10 ? 0.1 : 1;
    const next = Math.min(field.max, Math.max(field.min, (now || 0) + by * step));
    return (
        <IconButton
            icon={by > 0 ? 'plus' : 'minus'}
            label={`${by > 0 ? 'Increase' : 'Decrease'}: ${field.label}`}
            isDisabled={next === now}
            onClick={() => {
                onChange(String(Number(next.toFixed(field.decimals))));
            }}
        />
    );
}

export function TextInput({ field, isLive, onChange, id, form }: FieldProps & { id?: string }) {
    // The engine tidies values, which must not disturb the typing.
    const [draft, setDraft] = useState<string | null>(null);
    // An editor holds prose, and reports text that is too long.
    const isEditor = form?.style === 'editor';
    return (
        <input
            id={id}
            aria-label={field.label}
            value={draft ?? field.value}
            inputMode={
                form?.takesOnlyDigits === true || (field.kind === 'number' && field.min >= 0)
                    ? 'decimal'
                    : 'text'
            }
            placeholder={field.placeholder || undefined}
            maxLength={isEditor ? undefined : 500}
            autoComplete="off"
            autoCapitalize="off"
            spellcheck={isEditor}
            enterKeyHint={form?.isBlank ? 'next' : 'done'}
            onFocus={(event) => {
                event.currentTarget.select();
            }}
            onInput={({ currentTarget: { value } }) => {
                setDraft(value);
                if (!isLive) onChange(value);
            }}
            onChange={({ currentTarget: { value } }) => {
                setDraft(null);
                if (isLive) onChange(value);
            }}
            onBlur={() => {
                setDraft(null);
            }}
        />
    );
}

export function ChoiceButtons({ field, onChange, kind }: FieldProps & { kind: string }) {
    return (
        <div class={kind} role="group" aria-label={field.label}>
            {field.choices.map(({ value, label }) => (
                <button
                    type="button"
                    key={value}
                    value={value}
                    aria-pressed={value === field.value}
                    onClick={() => {
                        onChange(value);
                    }}
                >
                    {label || value}
                </button>
            ))}
        </div>
    );
}

function Slider({ field: { choices, value }, onChange, id }: FieldProps & { id: string }) {
    const at = choices.findIndex((choice) => choice.value === value);
    const text = choices[at]?.label ?? value;
    const wasDragging = useRef(false);
    const slide = (input: HTMLInputElement, isDragging: boolean) => {
        if (!isDragging && !wasDragging.current) return;
        wasDragging.current = isDragging;
        onChange(choices[input.valueAsNumber]?.value ?? value, isDragging);
    };
    return (
        <>
            <strong>{text}</strong>
            <input
                id={id}
                type="range"
                max={choices.length - 1}
                value={at}
                aria-valuetext={text}
                onInput={(event) => {
                    slide(event.currentTarget, true);
                }}
                onChange={(event) => {
                    slide(event.currentTarget, false);
                }}
                // A drag that ends where it began has no change event.
                onPointerUp={(event) => {
                    slide(event.currentTarget, false);
                }}
            />
        </>
    );
}

function Control(props: FieldProps & { id: string }) {
    const { field, onChange, id } = props;
    const { value, choices } = field;
    switch (field.kind) {
        case 'text':
            return (
                <>
                    <TextInput {...props} />
                    {choices.length > 0 && <ChoiceButtons {...props} kind="chips" />}
                </>
            );
        case 'paragraph':
            return (
                <textarea
                    id={id}
                    aria-label={field.label}
                    rows={4}
                    value={value}
                    placeholder={field.placeholder}
                    onInput={(event) => {
                        onChange(event.currentTarget.value);
                    }}
                    onKeyDown={(event) => {
                        if (event.key !== 'Enter' || event.isComposing) return;
                        event.preventDefault();
                        event.currentTarget.form?.requestSubmit();
                    }}
                />
            );
        case 'number':
            // Half of a panel has no room for step buttons.
            if (field.isHalfWidth)
                return (
                    <input
                        id={id}
                        type="number"
                        min={field.min}
                        max={field.max}
                        value={value}
                        onChange={({ currentTarget: { valueAsNumber: typed } }) => {
                            onChange(Number.isNaN(typed) ? '' : typed.toFixed(field.decimals));
                        }}
                    />
                );
            return (
                <div class="stepper">
                    <StepButton {...props} by={-1} />
                    <TextInput {...props} />
                    <StepButton {...props} by={1} />
                </div>
            );
        case 'checkbox':
        case 'toggle':
            return (
                <input
                    id={id}
                    type="checkbox"
                    role={field.kind === 'toggle' ? 'switch' : undefined}
                    disabled={!field.isEnabled}
                    checked={value === 'on'}
                    onChange={() => {
                        onChange(value === 'on' ? 'off' : 'on');
                    }}
                />
            );
        case 'slider':
            return <Slider {...props} />;
        case 'pageSize':
            return <ChoiceButtons {...props} kind="page-sizes" />;
        case 'list':
        case 'choice':
            return field.kind === 'choice' &&
                choices.length <= MAX_SEGMENTS &&
                choices.map(({ label }) => label).join('').length <= MAX_SEGMENT_LETTERS ? (
                <ChoiceButtons {...props} kind="segments" />
            ) : (
                <select
                    disabled={!field.isEnabled}
                    id={id}
                    value={value}
                    onChange={(event) => {
                        onChange(event.currentTarget.value);
                    }}
                >
                    {choices.map((choice) => (
                        <option key={choice.value} value={choice.value}>
                            {choice.label}
                        </option>
                    ))}
                </select>
            );
    }
}

export function Field(props: FieldProps) {
    const id = useUniqueId();
    const { label, unit, kind, hint, isHalfWidth } = props.field;
    const isCheckbox = kind === 'checkbox';
    return (
        <div
            class={`form-field ${isHalfWidth ? 'is-half' : ''}`}
            data-kind={kind}
            title={isCheckbox ? hint : undefined}
        >
            {kind === 'pageSize' ? (
                <h2 class="caps">{label}</h2>
            ) : (
                <label for={id}>{unit ? `${label} (${unit})` : label}</label>
            )}
            <Control {...props} id={id} />
            {hint && !isCheckbox && <p class="muted lines">{hint}</p>}
        </div>
    );
}
