// SPDX-License-Identifier: GPL-3.0-or-later
import { useLayoutEffect, useRef } from 'preact/hooks';
import { FigurePlayer } from '../../../../../resources/web/figure_player.js';
import type { SessionProps } from './session';

/** The chart (slot 0), or a lane's diagram. It fills its parent. */
export function Picture({ session, slot }: SessionProps & { slot: number }) {
    const svg = useRef<SVGSVGElement>(null);
    const player = useRef<FigurePlayer>(undefined);
    const picture = session.pictures.get(slot);
    useLayoutEffect(() => {
        if (!svg.current || !picture) return;
        player.current ??= new FigurePlayer(svg.current);
        player.current.show(picture.marks, picture.time, picture.figure.slides);
        let frame = 0;
        const paint = () => {
            if (player.current?.paint(picture.time, performance.now()))
                frame = requestAnimationFrame(paint);
        };
        paint();
        return () => {
            cancelAnimationFrame(frame);
        };
    }, [picture]);
    const { width = 1, height = 1, description = '' } = picture?.figure ?? {};
    return (
        <div class="canvas" data-slot={slot}>
            <svg
                ref={svg}
                role="img"
                aria-label={description || 'Diagram'}
                viewBox={`0 0 ${width} ${height}`}
            />
        </div>
    );
}

/** Reports the pictures' sizes to the engine. The returned ref is for an element around them all. */
export function usePictureSizes({ session }: SessionProps) {
    const ref = useRef<HTMLElement>(null);
    const slots = 1 + session.view.layout.lanes.length;
    useLayoutEffect(() => {
        const sizeOf = (selector: string) => {
            const element = ref.current?.querySelector(selector);
            return { width: element?.clientWidth ?? 0, height: element?.clientHeight ?? 0 };
        };
        const report = () => {
            const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
            session.send({
                call: 'resizeCompare',
                pictures: Array.from({ length: slots }, (_, slot) =>
                    sizeOf(`[data-slot="${slot}"]`),
                ),
                lanes: sizeOf('.compare-lanes'),
                // A measured height would depend on the arrangement that it helps to choose.
                laneHeaderHeight: 3 * rem,
                textScale: rem / 16,
            });
        };
        let frame = 0;
        // The reply can rearrange the lanes, which must not happen inside the observer's callback.
        const observer = new ResizeObserver(() => {
            cancelAnimationFrame(frame);
            frame = requestAnimationFrame(report);
        });
        for (const canvas of ref.current?.querySelectorAll('.canvas') ?? [])
            observer.observe(canvas);
        report();
        return () => {
            cancelAnimationFrame(frame);
            observer.disconnect();
        };
        // The revision changes with the theme.
    }, [session, slots, session.store.revision]);
    return ref;
}
