// SPDX-License-Identifier: GPL-3.0-or-later
// Loads the script and styles from compressed copies, because some web servers compress nothing.

export {};

declare const SCRIPT: { plain: string; gzipped: string };
declare const STYLE: typeof SCRIPT;

function addScript(properties: Partial<HTMLScriptElement>) {
    document.head.append(Object.assign(document.createElement('script'), properties));
}

/** Empty if it fails. The content security policy has the hash of the text. */
async function unpack(path: string): Promise<string> {
    if (location.protocol === 'file:') return '';
    try {
        const { body } = await fetch(path);
        return await new Response(body?.pipeThrough(new DecompressionStream('gzip'))).text();
    } catch {
        return '';
    }
}

async function addStyle() {
    const textContent = await unpack(STYLE.gzipped);
    const style = Object.assign(document.createElement('style'), { textContent });
    if (textContent && document.head.appendChild(style).sheet) return;
    // The server may forbid inline styles.
    await new Promise((done) => {
        const link = { rel: 'stylesheet', href: STYLE.plain, onload: done, onerror: done };
        document.head.append(Object.assign(document.createElement('link'), link));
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
    const [text] = await Promise.all([unpack(SCRIPT.gzipped), addStyle()]);
    if (text) addScript({ text });
    if ('lockstepModules' in window) repeatOffer();
    // The server may forbid inline scripts. The plain script also explains other failures.
    else addScript({ src: SCRIPT.plain, onload: repeatOffer });
}

void load();
