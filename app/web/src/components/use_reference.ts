// SPDX-License-Identifier: GPL-3.0-or-later
import { useLayoutEffect, useState } from 'preact/hooks';
import { REFERENCE } from '../courses';
import { useStore } from '../store';

/**
 * Downloads the glossary and the misconceptions. Returns a message to show until they are there.
 * Do not query a term before then, because the engine reads the glossary only once.
 */
export function useReference(): string {
    const store = useStore();
    const [status, setStatus] = useState('Loading…');
    useLayoutEffect(() => {
        void store.loadCourses([REFERENCE]).then(setStatus);
    }, [store]);
    return status;
}
