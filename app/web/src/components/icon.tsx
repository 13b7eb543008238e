// SPDX-License-Identifier: GPL-3.0-or-later
import { Component } from 'preact';

const paths = {
    back: 'M15 5l-7 7 7 7',
    forward: 'M9 5l7 7-7 7',
    arrow: 'M5 12h14M13 6l6 6-6 6',
    up: 'M5 15l7-7 7 7',
    down: 'M5 9l7 7 7-7',
    start: 'M6 5v14M18 5l-8 7 8 7',
    play: 'M7 5l12 7-12 7z',
    pause: 'M8 5v14M16 5v14',
    replay: 'M4 12a8 8 0 1 0 3-6.2L4 8.5M4 4v4.5h4.5',
    undo: 'M9 5L4 10l5 5M4 10h11a4.5 4.5 0 0 1 0 9h-3',
    redo: 'M15 5l5 5-5 5M20 10H9a4.5 4.5 0 0 0 0 9h3',
    question: 'M8 8.5a4 4 0 1 1 6 3.5q-2 1-2 3M12 20v.1',
    check: 'M5 12.5l4.5 4.5L19 7.5',
    cross: 'M6 6l12 12M18 6L6 18',
    menu: 'M4 7h16M4 12h16M4 17h16',
    search: 'M10.5 17a6.5 6.5 0 1 0 0-13 6.5 6.5 0 0 0 0 13zM15.5 15.5L20 20',
    enlarge: 'M4 9V4h5M20 9V4h-5M4 15v5h5M20 15v5h-5',
    pointer: 'M5 4l14 7-6 2-2 6zM13 13l6 6',
    minus: 'M6 12h12',
    plus: 'M6 12h12M12 6v12',
    home: 'M4 11l8-7 8 7M6 10v10h4v-6h4v6h4V10',
    diamond: 'M12 6l6 6-6 6-6-6z',
    pen: 'M4 20l1-5L16 4l4 4L9 19zM13.5 6.5l4 4',
    screenOff: 'M3 5h18v12H3zM8 21h8M3 17L21 5',
    share: 'M12 15V4M8 8l4-4 4 4M5 13v7h14v-7',
};

export type IconName = keyof typeof paths;

export function Icon({ name }: { name: IconName }) {
    return (
        <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
            <path d={paths[name]} />
        </svg>
    );
}

interface IconButtonProps {
    icon: IconName;
    label: string;
    tooltip?: string;
    onClick: () => void;
    isDisabled?: boolean;
}

/** It stays focusable while it is disabled, so that the keyboard never loses its place. */
export class IconButton extends Component<IconButtonProps> {
    // A new click handler needs no rendering, and most buttons get one at every step.
    override shouldComponentUpdate({ icon, label, isDisabled }: IconButtonProps) {
        const { props } = this;
        return icon !== props.icon || label !== props.label || isDisabled !== props.isDisabled;
    }

    render({ icon, label, tooltip = label, isDisabled = false }: IconButtonProps) {
        return (
            <button
                type="button"
                class="square"
                aria-label={label}
                title={tooltip}
                aria-disabled={isDisabled}
                onClick={() => {
                    if (!isDisabled) this.props.onClick();
                }}
            >
                <Icon name={icon} />
            </button>
        );
    }
}
