// SPDX-License-Identifier: GPL-3.0-or-later
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Setting } from '../protocol';
import { useStore } from '../store';

interface TextSettingProps {
    id: string;
    value: string;
    /** For a field without a visible label. */
    name?: string;
    describedBy?: string;
    onCommit: (text: string) => void;
    /** Called after onCommit. */
    isRejected?: () => boolean;
}

/** Cancels the click that the current press would lead to. */
function cancelClick() {
    const done = new AbortController();
    const listener = (event: Event) => {
        done.abort();
        if (event.type !== 'click') return;
        event.preventDefault();
        event.stopPropagation();
    };
    for (const type of ['click', 'pointerdown', 'keydown'])
        window.addEventListener(type, listener, { capture: true, signal: done.signal });
}

/** Shows the value that is in effect, except while the user is editing it. */
export function TextSetting(props: TextSettingProps) {
    const { id, value, name, describedBy, onCommit, isRejected } = props;
    const [draft, setDraft] = useState<string | null>(null);
    const commit = () => {
        if (draft !== null) onCommit(draft.trim());
        setDraft(null);
    };
    const field = useRef<HTMLInputElement>(null);
    // A click elsewhere submits the value. If the value is rejected, so is the click, which would
    // otherwise run an action with the old setting.
    useLayoutEffect(() => {
        const onPress = (event: Event) => {
            if (event.target === field.current) return;
            commit();
            if (!isRejected?.()) return;
            event.stopPropagation();
            cancelClick();
        };
        if (draft !== null) document.addEventListener('pointerdown', onPress, true);
        return () => {
            document.removeEventListener('pointerdown', onPress, true);
        };
    });
    return (
        <input
            ref={field}
            id={id}
            value={draft ?? value}
            aria-label={name}
            aria-describedby={describedBy}
            maxLength={500}
            autoComplete="off"
            autoCapitalize="off"
            spellcheck={false}
            enterKeyHint="done"
            onInput={(event) => {
                setDraft(event.currentTarget.value);
            }}
            onBlur={commit}
            onKeyDown={(event) => {
                if (event.key === 'Enter') commit();
            }}
        />
    );
}

export function SettingEditor({ setting }: { setting: Setting }) {
    const store = useStore();
    const id = useId();
    // The stops can change with the value, so a drag keeps those that it started with.
    const [dragStops, setDragStops] = useState<number[] | null>(null);
    const stops = dragStops ?? setting.stops;
    const { dial, label, value, choices, handles } = setting;
    const type = (text: string) => {
        store.send({ call: 'typeSetting', dial, text });
    };
    const slide = (handle: number, stop: number | undefined) => {
        setDragStops(stops);
        if (stop !== undefined) store.send({ call: 'slideSetting', dial, handle, stop });
    };
    const release = () => {
        setDragStops(null);
        store.send({ call: 'releaseSlider' });
    };
    const isRejected = () => store.query('settingError', {}) !== '';
    const description = choices.find((choice) => choice.value === value)?.description;
    return (
        <div class="setting">
            <div class="setting-head">
                <label for={id}>{label}</label>
                {choices.map((choice) => choice.value).join() === 'off,on' ? (
                    <input
                        id={id}
                        type="checkbox"
                        role="switch"
                        checked={value === 'on'}
                        aria-describedby={`${id}-help`}
                        onChange={() => {
                            type(value === 'on' ? 'off' : 'on');
                        }}
                    />
                ) : choices.length > 0 ? (
                    <select
                        id={id}
                        value={value}
                        aria-describedby={`${id}-help`}
                        onChange={(event) => {
                            type(event.currentTarget.value);
                        }}
                    >
                        {choices.map((choice) => (
                            <option key={choice.value} value={choice.value}>
                                {choice.label}
                            </option>
                        ))}
                    </select>
                ) : (
                    <TextSetting
                        id={id}
                        value={value}
                        describedBy={`${id}-help`}
                        onCommit={type}
                        isRejected={isRejected}
                    />
                )}
                {setting.amount && (
                    <TextSetting
                        id={`${id}-amount`}
                        name={`${label} (amount)`}
                        value={setting.amount}
                        onCommit={type}
                        isRejected={isRejected}
                    />
                )}
            </div>
            <div class="row nowrap">
                {handles.map((stop, handle) => (
                    <label key={handle} class="row nowrap grow muted small">
                        {handles.length > 1 && (handle === 0 ? 'Min' : 'Max')}
                        <input
                            type="range"
                            class="setting-slider"
                            aria-label={`${label} (${handles.length === 1 ? 'slider' : handle === 0 ? 'minimum' : 'maximum'})`}
                            aria-valuetext={value}
                            min={0}
                            max={stops.length - 1}
                            value={stops.filter((other) => other <= stop).length - 1}
                            onInput={(event) => {
                                slide(handle, stops[event.currentTarget.valueAsNumber]);
                            }}
                            onChange={release}
                            onPointerUp={release}
                        />
                    </label>
                ))}
            </div>
            {setting.note && <p class="small">{setting.note}</p>}
            <p id={`${id}-help`} class="muted small">
                {description?.length ? description : setting.help}
            </p>
        </div>
    );
}
