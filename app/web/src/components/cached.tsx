// SPDX-License-Identifier: GPL-3.0-or-later
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';

/**
 * Renders its children again only when the contents of `by` change. The engine sends a whole new
 * view at every step, although most of it stays the same.
 */
export function Cached({ by, children }: { by: unknown; children: ComponentChildren }) {
    const key = JSON.stringify(by);
    const last = useRef({ key, children });
    if (last.current.key !== key) last.current = { key, children };
    return <>{last.current.children}</>;
}
