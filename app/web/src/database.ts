// SPDX-License-Identifier: GPL-3.0-or-later
// One transaction on a table in IndexedDB, for what is too large for local storage.

// Some browsers never answer a page that may not use storage.
const CONNECT_TIMEOUT_MS = 5000;

function connect(table: string): Promise<IDBDatabase> {
    return new Promise((resolve, reject) => {
        const request = indexedDB.open(`lockstep-${table}`);
        request.onupgradeneeded = () => request.result.createObjectStore(table, { keyPath: 'key' });
        request.onsuccess = () => {
            resolve(request.result);
        };
        request.onerror = reject;
        setTimeout(reject, CONNECT_TIMEOUT_MS);
    });
}

/** Each row has a `key`. Returns what `act` returns, or null if storage is blocked or full. */
export async function transact<Requests>(
    table: string,
    act: (rows: IDBObjectStore) => Requests,
): Promise<Requests | null> {
    let database: IDBDatabase | undefined;
    try {
        database = await connect(table);
        const transaction = database.transaction(table, 'readwrite');
        const requests = act(transaction.objectStore(table));
        await new Promise((resolve, reject) => {
            transaction.oncomplete = resolve;
            transaction.onabort = reject;
        });
        return requests;
    } catch {
        return null;
    } finally {
        database?.close();
    }
}
