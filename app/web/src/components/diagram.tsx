// SPDX-License-Identifier: GPL-3.0-or-later
import type { ComponentChildren, Ref } from 'preact';
import { useEffect, useImperativeHandle, useLayoutEffect, useRef, useState } from 'preact/hooks';
import {
    FigurePlayer,
    type MarkSource,
    readMark,
} from '../../../../resources/web/figure_player.js';
import { useOverlay } from '../history';
import type { DiagramUpdate, Figure, Item, Panel } from '../protocol';
import { type DiagramListener, prefersStill, useStore } from '../store';
import { isSame } from './cached';
import { useDiagramKeyboard } from './diagram_keyboard';
import { DiagramPointer, type Hint } from './diagram_pointer';
import { Dialog, MenuEntry } from './dialog';
import { IconButton } from './icon';
import { NoticeRows } from './notice';

const readMarks = (markup: string[]) => markup.map((mark) => readMark(mark));

export function updateMarks(previous: MarkSource[], marks: Figure['marks']): MarkSource[] {
    return marks.flatMap((mark) => {
        if (typeof mark === 'number') return previous[mark] ?? [];
        return typeof mark === 'string' ? readMark(mark) : readMark(mark[1], previous[mark[0]]);
    });
}

/** Draws a still figure into the element that gets the returned ref. */
export function useMarks(marks: string[], time = 0) {
    const ref = useRef<SVGSVGElement>(null);
    useLayoutEffect(() => {
        ref.current?.replaceChildren();
        if (ref.current) new FigurePlayer(ref.current).show(readMarks(marks), time, false);
    }, [marks, time]);
    return ref;
}

export function Emblem({ marks }: { marks: string[] }) {
    const ref = useMarks(marks);
    return <svg ref={ref} class="emblem" viewBox="-68 -45 136 90" aria-hidden="true" />;
}

function connect(
    picture: SVGSVGElement,
    overlay: SVGSVGElement,
    onUpdate?: (update: DiagramUpdate) => void,
): DiagramListener {
    const player = new FigurePlayer(picture);
    const ringPlayer = new FigurePlayer(overlay);
    let marks: MarkSource[] = [];
    let shownTime = 0;
    return {
        picture,
        update(update) {
            onUpdate?.(update);
            const { time, figure, rings } = update;
            if (figure ?? !prefersStill.matches) shownTime = time;
            if (rings) ringPlayer.show(readMarks(rings), shownTime, false);
            if (!figure) return;
            marks = updateMarks(marks, figure.marks);
            const viewBox = `0 0 ${figure.width} ${figure.height}`;
            const animates =
                figure.slides &&
                picture.getAttribute('viewBox') === viewBox &&
                !prefersStill.matches;
            if (picture.getAttribute('viewBox') !== viewBox)
                for (const svg of [picture, overlay]) svg.setAttribute('viewBox', viewBox);
            const label = figure.description || 'Diagram';
            if (picture.getAttribute('aria-label') !== label)
                picture.setAttribute('aria-label', label);
            player.show(marks, time, animates);
        },
        paint(now) {
            ringPlayer.paint(shownTime, now);
            return player.paint(shownTime, now);
        },
    };
}

export interface DiagramTools {
    listItems: () => void;
    enlarge: () => void;
}

interface DiagramProps {
    slot?: number;
    /** The learner can act on its nodes and messages. */
    hasActions?: boolean;
    takesAnswers?: boolean;
    /** An enlarged diagram always has one. */
    hasCaption?: boolean;
    /** Tabs appear if some of the panels do not fit. */
    hasPanelTabs?: boolean;
    tools?: Ref<DiagramTools>;
    /** The caption, which shares a row with the diagram's buttons. */
    children?: ComponentChildren;
}

interface DiagramCanvasProps extends Omit<
    DiagramProps,
    'children' | 'hasCaption' | 'hasPanelTabs' | 'tools'
> {
    /** Only the handlers of the first rendering are used. */
    onUpdate?: ((update: DiagramUpdate) => void) | undefined;
    onHint?: (hint: Hint | null) => void;
}

/** The live picture with its pointer and keyboard input. It fills its parent. */
export function DiagramCanvas({
    slot = 0,
    hasActions = false,
    takesAnswers = false,
    onUpdate,
    onHint,
}: DiagramCanvasProps) {
    const store = useStore();
    const picture = useRef<SVGSVGElement>(null);
    const canvas = useRef<HTMLDivElement>(null);
    const overlay = useRef<SVGSVGElement>(null);
    const { focused, pressedItem, handlers } = useDiagramKeyboard(takesAnswers);
    useLayoutEffect(() => {
        if (!picture.current || !overlay.current || !canvas.current) return;
        const listener = connect(picture.current, overlay.current, onUpdate);
        const pointer = new DiagramPointer(
            store,
            picture.current,
            slot,
            (hint) => onHint?.(hint),
            (item) => {
                pressedItem.current = item;
            },
        );
        store.diagrams.set(slot, listener);
        const observer = new ResizeObserver(([entry]) => {
            if (entry)
                store.query('resize', {
                    slot,
                    width: entry.contentRect.width,
                    height: entry.contentRect.height,
                });
        });
        observer.observe(canvas.current);
        return () => {
            observer.disconnect();
            pointer.disconnect();
            if (store.diagrams.get(slot) === listener) store.diagrams.delete(slot);
        };
    }, [store, slot]);

    return (
        <div
            ref={canvas}
            class="canvas"
            {...((hasActions || takesAnswers) && {
                role: 'application',
                tabIndex: 0,
                'aria-label':
                    'Diagram. Tab moves through its items, Enter acts, and Escape leaves them.',
                'aria-activedescendant': focused ? `item-${focused.index}` : undefined,
                ...handlers,
            })}
        >
            <svg ref={picture} role="img" aria-label="Diagram" />
            <div class="rings" aria-hidden="true">
                <svg ref={overlay} />
            </div>
            {focused && (
                <span key={focused.id} id={`item-${focused.index}`} class="unseen" role="button">
                    {focused.label}
                </span>
            )}
        </div>
    );
}

export function Diagram({
    slot = 0,
    hasActions = false,
    takesAnswers = false,
    hasCaption = true,
    hasPanelTabs = true,
    tools = null,
    children,
}: DiagramProps) {
    const store = useStore();
    const [panels, setPanels] = useState<Panel[]>([]);
    const [hint, setHint] = useState<Hint | null>(null);
    const [isEnlarged, setEnlarged] = useState(false);
    const [isZoomed, setZoomed] = useState(false);
    const [items, setItems] = useState<Item[] | null>(null);
    const listItems = () => {
        setItems(store.query('items', {}));
    };
    const enlarge = () => {
        setEnlarged((wasEnlarged) => !wasEnlarged);
        setZoomed(false);
    };
    useImperativeHandle(tools, () => ({ listItems, enlarge }), [store]);
    useOverlay(enlarge, isEnlarged);

    useEffect(() => {
        const shrink = (event: KeyboardEvent) => {
            if (event.key === 'Escape' && !document.querySelector('dialog')) setEnlarged(false);
        };
        addEventListener('keydown', shrink);
        return () => {
            removeEventListener('keydown', shrink);
        };
    }, []);

    const listTitle = takesAnswers ? 'Choose an item to answer' : store.command('items').label;
    // The tabs resize the diagram, which can change the panels that fit. So that this cannot go on
    // forever, the tabs stay until the window or the list of panels changes.
    const tabbedLayout = useRef('');
    const layout = [innerWidth, innerHeight, isEnlarged, ...panels.map(({ name }) => name)].join();
    if (panels.some((panel) => !panel.isShown)) tabbedLayout.current = layout;
    const hasTabs = hasPanelTabs && tabbedLayout.current === layout;
    return (
        <div class={`diagram ${isEnlarged ? 'enlarged' : ''}`} data-zoomed={isZoomed}>
            {isEnlarged && <NoticeRows />}
            {hasTabs && (
                <div class="panel-tabs" role="group" aria-label="Diagram panels">
                    {panels.map(({ name, label, isShown }) => (
                        <button
                            type="button"
                            key={name}
                            class="chip"
                            aria-pressed={isShown}
                            onClick={() => store.query('panel', { name })}
                        >
                            {label}
                        </button>
                    ))}
                </div>
            )}
            <div class="viewport" tabIndex={isEnlarged ? 0 : undefined}>
                <DiagramCanvas
                    slot={slot}
                    hasActions={hasActions}
                    takesAnswers={takesAnswers}
                    onHint={(next) => {
                        setHint((shown) => (isSame(shown, next) ? shown : next));
                    }}
                    onUpdate={({ panels: next }) => {
                        if (next) setPanels((shown) => (isSame(shown, next) ? shown : next));
                    }}
                />
            </div>
            {hint && (
                <div class="pointer-hint">
                    <p
                        style={
                            hint.above && { left: `${hint.above.x}px`, top: `${hint.above.y}px` }
                        }
                    >
                        {hint.text}
                    </p>
                </div>
            )}
            {(hasCaption || isEnlarged) && (
                <div class="caption">
                    {children}
                    {(hasActions || takesAnswers) && (
                        <IconButton icon="pointer" label={listTitle} onClick={listItems} />
                    )}
                    {isEnlarged && (
                        <span class="zoom">
                            <IconButton
                                icon={isZoomed ? 'minus' : 'plus'}
                                label={isZoomed ? 'Fit to the screen' : 'Zoom in'}
                                onClick={() => {
                                    setZoomed(!isZoomed);
                                }}
                            />
                        </span>
                    )}
                    <IconButton
                        icon={isEnlarged ? 'cross' : 'enlarge'}
                        label={
                            isEnlarged ? 'Close the large diagram' : store.command('enlarge').label
                        }
                        onClick={enlarge}
                    />
                </div>
            )}
            {items && (
                <Dialog
                    title={listTitle}
                    isPopup
                    onClose={() => {
                        setItems(null);
                    }}
                >
                    {items.map(({ id, label }) => (
                        <MenuEntry
                            key={id}
                            label={label}
                            onClick={() => {
                                setItems(null);
                                store.send({ call: 'clickItem', id });
                            }}
                        />
                    ))}
                </Dialog>
            )}
        </div>
    );
}
