// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of the export dialog.
import { useId } from 'preact/hooks';
import type { Choices, ExportForm, Format, Option, Preview, Switch } from './protocol';

const FORMATS: Option<Format>[] = [
    { value: 'pptx', label: 'PowerPoint' },
    { value: 'pdf', label: 'PDF or paper' },
    { value: 'svg', label: 'SVG for the web' },
    { value: 'svg-office', label: 'SVG for office apps' },
    { value: 'png', label: 'PNG' },
];

const SWITCHES: Option<Switch>[] = [
    { value: 'text', label: 'Text and captions' },
    { value: 'tables', label: 'Logs and tables' },
    { value: 'notes', label: 'Speaker notes' },
    { value: 'notesPages', label: 'Speaker notes' },
    { value: 'crop', label: 'Crop empty space' },
    { value: 'transparent', label: 'Transparent background' },
];

interface FieldsProps {
    form: ExportForm;
    choices: Choices;
    preview: Preview;
    isDisabled: boolean;
    onChange: (change: Partial<Choices>) => void;
}

export function Fields({ form, choices, preview, isDisabled, onChange }: FieldsProps) {
    const id = useId();
    const select = (
        name: 'extent' | 'format' | 'size' | 'theme',
        label: string,
        options: Option<number | string>[],
        isEnabled = true,
    ) => (
        <div class="field">
            <label for={id + name}>{label}</label>
            <select
                id={id + name}
                value={choices[name]}
                disabled={!isEnabled}
                onChange={(event) => {
                    onChange({ [name]: options[event.currentTarget.selectedIndex]?.value });
                }}
            >
                {options.map((option) => (
                    <option key={option.value} value={option.value}>
                        {option.label}
                    </option>
                ))}
            </select>
        </div>
    );
    const step = (name: 'from' | 'to', label: string) => (
        <label class="field">
            {label}
            <input
                type="number"
                min={0}
                max={form.choices.to}
                value={choices[name]}
                onChange={({ currentTarget: { valueAsNumber } }) => {
                    const typed = Number.isNaN(valueAsNumber)
                        ? form.choices[name]
                        : Math.round(valueAsNumber);
                    onChange({ [name]: Math.max(0, Math.min(typed, form.choices.to)) });
                }}
            />
        </label>
    );
    return (
        <fieldset class="export-fields" disabled={isDisabled}>
            {select('extent', 'Content', form.extents)}
            {select('format', 'Format', FORMATS)}
            {preview.fields.range && step('from', 'From step')}
            {preview.fields.range && step('to', 'To step')}
            {select('size', 'Size', preview.sizes, preview.fields.size)}
            {select('theme', 'Theme', form.themes)}
            {SWITCHES.filter(
                ({ value }) => ({ text: true, crop: true, ...preview.fields })[value],
            ).map(({ value, label }) => (
                <label key={value} class="row nowrap">
                    <input
                        type="checkbox"
                        checked={choices[value]}
                        onChange={() => {
                            onChange({ [value]: !choices[value] });
                        }}
                    />
                    {label}
                </label>
            ))}
        </fieldset>
    );
}
