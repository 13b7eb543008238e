// SPDX-License-Identifier: GPL-3.0-or-later
// Starts the site's script from a compressed copy, because some web servers compress nothing.

export {};

declare const SCRIPT: { plain: string; gzipped: string };

function addScript(properties: Partial<HTMLScriptElement>) {
    document.head.append(Object.assign(document.createElement('script'), properties));
}

/** The content security policy has this script's hash. */
async function runCompressed() {
    const { body } = await fetch(SCRIPT.gzipped);
    addScript({
        text: await new Response(body?.pipeThrough(new DecompressionStream('gzip'))).text(),
    });
}

async function load() {
    // The browser offers to install the site only once, possibly before the script listens.
    let offer: Event | undefined;
    addEventListener('beforeinstallprompt', (event) => {
        event.preventDefault();
        offer = event;
    });
    const repeatOffer = () => offer && dispatchEvent(offer);
    if (location.protocol !== 'file:') await runCompressed().catch(() => undefined);
    if ('lockstepModules' in window) repeatOffer();
    // The server may forbid inline scripts. The plain script also explains other failures.
    else addScript({ src: SCRIPT.plain, onload: repeatOffer });
}

void load();
