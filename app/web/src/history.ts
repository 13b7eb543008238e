// SPDX-License-Identifier: GPL-3.0-or-later
// The only user of the browser's history. Each open overlay has an entry above its page's own, so
// that Back closes it. The rest of the site sees one entry per page.
import { useLayoutEffect, useRef } from 'preact/hooks';

// A browser does not say when it has ignored a request to go back or forward.
const TRAVERSAL_TIMEOUT_MS = 3000;

interface Entry {
    /** Shared by a page's entry and those of its overlays. */
    page: number;
    /** 0 for the page's own entry. */
    depth: number;
    /** The number of closed overlays' entries between this page and the next one, if known. */
    skipped: number;
    state: unknown;
}

const isEntry = (stored: unknown): stored is Entry =>
    typeof stored === 'object' && stored !== null && 'depth' in stored && 'page' in stored;

// Tests fix Math.random() to get the same problems, so it cannot tell pages apart.
const newPageId = () => crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;

function readEntry(): Entry {
    const stored: unknown = history.state;
    return isEntry(stored)
        ? { ...stored }
        : { page: newPageId(), depth: 0, skipped: 0, state: stored };
}

let entry = readEntry();
/** The page's address. The address bar lags behind it during a traversal. */
let address = location.href;
let writtenAddress = address;
let knownLength = history.length;
/** Set while the browser carries out our own request to go back or forward. */
let traversal: ReturnType<typeof setTimeout> | undefined;
/** The address of a hashchange event that only closed an overlay. */
let ignoredAddress = '';
let isChangingPage = true;
/** Each holds the function that closes it. The one on top is last. */
const overlays: { current: () => void }[] = [];
const waiting: (() => void)[] = [];

/** Returns false if the browser refuses, as it limits the size and the rate of these calls. */
function write(method: 'pushState' | 'replaceState', written = entry): boolean {
    try {
        history[method](written, '', address);
    } catch {
        return false;
    }
    writtenAddress = location.href;
    if (method === 'pushState') knownLength = history.length;
    return readEntry().depth === written.depth;
}

function abandonOverlayEntries() {
    traversal = undefined;
    entry.depth = 0;
    write('replaceState');
    reconcile();
}

function traverse(by: number) {
    traversal = setTimeout(abandonOverlayEntries, TRAVERSAL_TIMEOUT_MS);
    history.go(by);
}

/** Adds or leaves entries until each open overlay has one. */
function reconcile() {
    if (traversal !== undefined) return;
    const wanted = isChangingPage || waiting.length > 0 ? 0 : overlays.length;
    if (entry.depth > wanted) {
        // A frame shares its history with the page around it, whose entries are not ours to undo.
        if (window !== parent && history.length !== knownLength) abandonOverlayEntries();
        else traverse(wanted - entry.depth);
    } else if (waiting.length > 0) {
        for (const action of waiting.splice(0)) action();
    } else {
        while (entry.depth < wanted) {
            const next = { ...entry, depth: entry.depth + 1, skipped: 0 };
            if (!write('replaceState') || !write('pushState', next)) return;
            entry = next;
        }
    }
}

function onPopState() {
    const isOurs = traversal !== undefined;
    clearTimeout(traversal);
    traversal = undefined;
    const arrived = readEntry();
    const hasNewAddress = location.href !== writtenAddress;
    if (arrived.page !== entry.page) {
        // Typing an address while an overlay is open leaves that overlay's entry behind.
        entry = { ...arrived, skipped: arrived.depth || arrived.skipped };
        address = writtenAddress = location.href;
        knownLength = history.length;
        isChangingPage ||= hasNewAddress;
        setTimeout(reconcile);
        return;
    }
    // The page may have changed its address and its state since this entry was written.
    if (hasNewAddress) ignoredAddress = location.href;
    const isForward = arrived.depth > entry.depth;
    entry.depth = arrived.depth;
    write('replaceState');
    if (isForward && entry.skipped > 0) {
        traverse(entry.skipped + 1 - entry.depth);
    } else if (isOurs) {
        reconcile();
    } else {
        for (const close of overlays.slice(entry.depth).reverse()) close.current();
        setTimeout(reconcile);
    }
}

function onHashChange(event: HashChangeEvent) {
    if (ignoredAddress && event.newURL === ignoredAddress) event.stopImmediatePropagation();
    else isChangingPage = true;
    ignoredAddress = '';
}

/** A link would otherwise add its entry above those of the overlays. */
function onClick(event: MouseEvent) {
    const link = event.target instanceof Element && event.target.closest('a[href^="#"]');
    const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
    if (!(link instanceof HTMLAnchorElement) || link.target || opensElsewhere) return;
    if (event.defaultPrevented || (entry.depth === 0 && traversal === undefined)) return;
    event.preventDefault();
    if (link.href !== address) openLink(link.hash);
}

addEventListener('popstate', onPopState);
addEventListener('hashchange', onHashChange, true);
addEventListener('click', onClick);

/** Runs an action that leaves the page, once the page's own entry is the current one. */
function fromPageEntry(action: () => void) {
    waiting.push(action);
    reconcile();
}

/** What the page has stored in its entry. */
export const entryState = () => entry.state;

/** Like `location.hash`, but up to date right after replaceEntry(). */
export const entryLink = () => new URL(address).hash;

/** Changes the page's entry without opening anything. */
export function replaceEntry(state: unknown, link = address): void {
    entry.state = state;
    address = new URL(link, address).href;
    if (traversal === undefined) write('replaceState');
}

/** Adds an entry without opening anything. */
export const pushEntry = (state: unknown, link: string) =>
    new Promise<void>((resolve) => {
        fromPageEntry(() => {
            entry = { page: newPageId(), depth: 0, skipped: 0, state };
            address = new URL(link, address).href;
            write('pushState');
            resolve();
        });
    });

/** Opens a link, even if it is the current one. */
export function openLink(link: string, { replaces = false } = {}): void {
    fromPageEntry(() => {
        isChangingPage = true;
        if (location.hash === link) dispatchEvent(new HashChangeEvent('hashchange'));
        else if (replaces) location.replace(link);
        else location.hash = link;
    });
}

/** Goes to the previous page, whatever is open on this one. */
export function goToPreviousPage(): void {
    fromPageEntry(() => {
        history.back();
    });
}

/** A link has been followed, but the previous page is still on screen. */
export const isPageChanging = () => isChangingPage || waiting.length > 0;

/** Call this once a link's page is on screen, and the previous page's overlays are gone. */
export function finishPageChange(): void {
    isChangingPage = false;
    queueMicrotask(reconcile);
}

/** Makes the browser's Back button call `onClose` while the component is open on top of the page. */
export function useOverlay(onClose: () => void, isOpen = true): void {
    const close = useRef(onClose);
    close.current = onClose;
    useLayoutEffect(() => {
        if (!isOpen) return;
        overlays.push(close);
        // An overlay that replaces another in the same rendering takes over its entry.
        queueMicrotask(reconcile);
        return () => {
            overlays.splice(overlays.indexOf(close), 1);
            queueMicrotask(reconcile);
        };
    }, [isOpen]);
}
