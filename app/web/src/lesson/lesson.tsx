// SPDX-License-Identifier: GPL-3.0-or-later
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Icon } from '../components/icon';
import { Menu, type Entry } from '../components/menu';
import { Header } from '../components/shell';
import { entryLink, replaceEntry } from '../history';
import type { LessonView, Page } from '../protocol';
import { links, showInAddressBar } from '../routes';
import { useStore } from '../store';
import { LessonPage } from './page';
import { ReportPage, UnfinishedPage } from './report';

// Browsers limit how often a page may change its history.
const BOOKMARK_DELAY_MS = 350;

/** Keeps the current screen in the history entry, for a reload and for the browser's Back button. */
function useBookmark(view: LessonView, link: string) {
    const store = useStore();
    const savedScreen = useRef('');
    useLayoutEffect(() => {
        const { page } = view;
        if (!page) return;
        const save = () => {
            if (store.view === view && entryLink() === link)
                replaceEntry(store.query('bookmark', {}));
        };
        const screen = [page.visit, page.goal?.result, !page.setUp].join();
        if (screen !== savedScreen.current) save();
        savedScreen.current = screen;
        if (!page.goal && !page.setUp) return;
        const timer = setTimeout(save, BOOKMARK_DELAY_MS);
        return () => {
            clearTimeout(timer);
        };
    }, [store, view, link]);
}

interface ProgressProps {
    number: number;
    count: number;
    page: Page;
    /** Makes the count a button. */
    onOpenList?: () => void;
}

export function Progress({ number, count, page, onOpenList }: ProgressProps) {
    const text = `${number} of ${count}`;
    return (
        <span class="page-count">
            <progress value={number - 1 + (page.share ?? 1)} max={count} aria-label="Progress" />
            {onOpenList ? (
                <button
                    type="button"
                    class="quiet"
                    aria-haspopup="dialog"
                    aria-label={`${text}, go to page`}
                    onClick={onOpenList}
                >
                    {text}
                    <Icon name="down" />
                </button>
            ) : (
                text
            )}
        </span>
    );
}

export function LessonScreen({ view }: { view: LessonView }) {
    const { course, page } = view;
    const link = links.lesson(view.id, view.pageId);
    useLayoutEffect(() => {
        showInAddressBar(link);
    }, [link]);
    useBookmark(view, link);
    const store = useStore();
    const [pages, setPages] = useState<Entry[]>();
    const openList = () => {
        setPages(
            store.query('pageList', {}).map(({ label, status, isLocked }, index) => ({
                label,
                detail: status,
                isDisabled: isLocked,
                isCurrent: index + 1 === view.number,
                run: () => {
                    store.send({ call: 'goToPage', index });
                },
            })),
        );
    };
    const parent = course
        ? { link: links.course(course.topic), label: course.name }
        : { link: links.learn, label: 'Learn' };
    return (
        <div class={page ? 'screen' : ''}>
            <Header parent={parent} title={view.title} handIn={{ lesson: view.id }}>
                {page && (
                    <Progress
                        number={view.number}
                        count={view.pages}
                        page={page}
                        onOpenList={openList}
                    />
                )}
            </Header>
            {pages && (
                <Menu
                    title="Go to page"
                    entries={pages}
                    onClose={() => {
                        setPages(undefined);
                    }}
                />
            )}
            {page && <LessonPage page={page} />}
            {view.unfinished && <UnfinishedPage unfinished={view.unfinished} />}
            {view.report && <ReportPage view={view} report={view.report} />}
        </div>
    );
}
