// SPDX-License-Identifier: GPL-3.0-or-later
// A web server that knows nothing about Lockstep: no compression, and no special headers.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';

const PATH = '/courses/cs%20401/';
const types: Partial<Record<string, string>> = {
    '.html': 'text/html',
    '.js': 'text/javascript',
    '.css': 'text/css',
    '.svg': 'image/svg+xml',
};

export interface Site {
    url: string;
    /** The paths that were asked for, also by the service worker. */
    requests: string[];
    /** Paths that are redirected, and where to. */
    redirects: Map<string, string>;
    /** Paths whose second half is held back until the promise resolves. */
    delays: Map<string, Promise<void>>;
    close(): void;
}

export async function serve(folder: string): Promise<Site> {
    const requests: string[] = [];
    const redirects: Site['redirects'] = new Map();
    const delays: Site['delays'] = new Map();
    const server = createServer((request, response) => {
        const { pathname } = new URL(request.url ?? '', 'http://localhost');
        const name = pathname.startsWith(PATH) ? pathname.slice(PATH.length) || 'index.html' : '?';
        requests.push(name);
        const target = redirects.get(pathname.slice(PATH.length));
        if (target !== undefined) {
            response.writeHead(307, { location: PATH + target }).end();
            return;
        }
        readFile(join(folder, name)).then(
            async (bytes) => {
                response.writeHead(200, {
                    'content-type': types[extname(name)] ?? 'application/octet-stream',
                });
                const delay = delays.get(name);
                const early = delay ? bytes.length >> 1 : 0;
                if (delay) response.write(bytes.subarray(0, early));
                await delay;
                response.end(bytes.subarray(early));
            },
            () => response.writeHead(404).end(),
        );
    });
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
    return {
        url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${PATH}`,
        requests,
        redirects,
        delays,
        close() {
            server.close();
            server.closeAllConnections();
        },
    };
}
