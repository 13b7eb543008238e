// SPDX-License-Identifier: GPL-3.0-or-later

/** Only the panel scrolls. Scrolling the page would move the diagram out of view. */
export function scrollPanelTo(item: Element | null | undefined) {
    const panel = item?.closest('[role=tabpanel]');
    if (!panel || !(item instanceof HTMLElement)) return;
    const bottom =
        item.offsetTop + item.offsetHeight + parseFloat(getComputedStyle(item).scrollMarginBottom);
    panel.scrollTop = Math.min(
        item.offsetTop,
        Math.max(panel.scrollTop, bottom - panel.clientHeight),
    );
}
