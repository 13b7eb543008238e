// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the figure on a sheet of its preset size, and forwards clicks and keys to the engine.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { toScreen } from '../../components/diagram_pointer';
import { FormPopup } from '../../components/form';
import { DragImage } from './drag_image';
import { keyOf, Marks, pointIn } from './picture';
import type { Action, Target } from './protocol';
import type { FigureSession } from './session';

const PADDING = 10;

function Outline({ target, kind }: { target: Target; kind: string }) {
    const { x, y, width, height, placeholder } = target;
    return (
        <g class={`figure-outline ${kind}`}>
            <rect x={x - 3} y={y - 2} width={width + 6} height={height + 4} rx={5} />
            {placeholder && (
                <text x={x + width / 2} y={y + height / 2}>
                    {placeholder}
                </text>
            )}
        </g>
    );
}

export function Preview({ session }: { session: FigureSession }) {
    const { act, store } = session;
    const { content, focused, popup, edited } = session.view;
    const { picture, paper } = content;
    const svg = useRef<SVGSVGElement>(null);
    const [hovered, setHovered] = useState<Target | null>(null);
    const [hasPointer, setHasPointer] = useState(false);
    useLayoutEffect(() => {
        setHovered(null);
    }, [content]);
    useLayoutEffect(() => {
        svg.current?.querySelector('.is-focused')?.scrollIntoView({ block: 'nearest' });
    }, [focused?.y]);
    const width = paper.width + 2 * PADDING;
    const height = paper.height + 2 * PADDING;
    const at = (event: MouseEvent) => pointIn(svg.current, event);
    return (
        <div class={`figure-desk ${content.isColumn ? 'is-column' : ''}`}>
            <div
                class="figure-paper"
                role="application"
                tabIndex={0}
                aria-label="Preview. Use the arrow keys to choose a part, and Enter to edit it."
                style={{
                    '--ratio': width / height,
                    background: picture.background,
                    color: picture.accent,
                    cursor: !hovered ? 'grab' : hovered.isText ? 'text' : 'pointer',
                }}
                onPointerMove={(event) => {
                    setHasPointer(true);
                    setHovered(store.query('figureTarget', at(event)));
                }}
                onPointerLeave={() => {
                    setHasPointer(false);
                    setHovered(null);
                }}
                onClick={(event) => {
                    act({
                        action:
                            event.shiftKey || event.ctrlKey || event.metaKey
                                ? 'quickClick'
                                : 'click',
                        ...at(event),
                    });
                }}
                onContextMenu={(event) => {
                    if (!session.view.popup) act({ action: 'rightClick', ...at(event) });
                    if (session.view.popup) event.preventDefault();
                }}
                onKeyUp={(event) => {
                    if (event.key === 'Tab') act({ action: 'focusPreview' });
                }}
                onKeyDown={(event) => {
                    act({ action: 'previewKey', ...keyOf(event) });
                    if (session.view.isHandled) event.preventDefault();
                }}
            >
                <svg
                    ref={svg}
                    role="img"
                    aria-label={picture.description}
                    viewBox={`${(picture.width - width) / 2} ${(picture.height - height) / 2} ${width} ${height}`}
                >
                    <Marks picture={picture} />
                    {hasPointer &&
                        content.prompts.map((target, index) => (
                            <Outline key={index} target={target} kind="" />
                        ))}
                    {hovered && !hovered.placeholder && <Outline target={hovered} kind="" />}
                    {focused && <Outline target={focused} kind="is-focused" />}
                    {edited && <Outline target={edited} kind="is-open" />}
                </svg>
                <DragImage session={session} isWanted={hasPointer} />
            </div>
            <p class="unseen" aria-live="polite">
                {focused?.description}
            </p>
            {popup && (
                <FormPopup
                    key={popup.id}
                    form={popup}
                    send={({ call, ...fields }) => {
                        act({ action: call, ...fields } as Action);
                    }}
                    anchor={
                        edited && svg.current
                            ? toScreen(svg.current, [
                                  edited.x,
                                  edited.y,
                                  edited.width,
                                  edited.height,
                              ])
                            : undefined
                    }
                />
            )}
        </div>
    );
}
