// SPDX-License-Identifier: GPL-3.0-or-later
import { Component, type ComponentChildren } from 'preact';

export function isSame(a: unknown, b: unknown): boolean {
    if (a === b) return true;
    if (!(a instanceof Object && b instanceof Object)) return false;
    const keys = Object.keys(a);
    return (
        keys.length === Object.keys(b).length &&
        keys.every((key) => isSame(Reflect.get(a, key), Reflect.get(b, key)))
    );
}

/**
 * Renders its children again only when the contents of `by` change. The engine sends a new view at
 * every step, although most of it stays the same.
 */
export class Cached extends Component<{ by: unknown; children: ComponentChildren }> {
    override shouldComponentUpdate({ by }: { by: unknown }) {
        return !isSame(by, this.props.by);
    }

    render() {
        return this.props.children;
    }
}

/**
 * A box whose contents are laid out without the rest of the page. It takes two elements, because
 * browsers always lay out a flex item together with its container.
 */
export function Contained(props: { class: string; children: ComponentChildren }) {
    return (
        <div class={props.class}>
            <div class="contained">{props.children}</div>
        </div>
    );
}
