// SPDX-License-Identifier: GPL-3.0-or-later
// The menus that the engine opens: a list of actions, a prompt, or the sides of a partition.
import type { TargetedSubmitEvent } from 'preact';
import type { Menu } from '../protocol';
import { useStore } from '../store';
import { Dialog, MenuEntry } from './dialog';

function valuesOf(event: TargetedSubmitEvent<HTMLFormElement>): string[] {
    event.preventDefault();
    return new FormData(event.currentTarget)
        .getAll('value')
        .filter((value) => typeof value === 'string');
}

function MenuBody({ menu }: { menu: Menu }) {
    const { send } = useStore();
    switch (menu.kind) {
        case 'list':
            if (menu.entries.length === 0) return <p class="muted">None available right now.</p>;
            return (
                <>
                    {menu.entries.map(({ label, refusal }, index) => (
                        <MenuEntry
                            key={index}
                            label={label}
                            detail={refusal}
                            isDisabled={refusal !== ''}
                            onClick={() => {
                                send({ call: 'choose', index });
                            }}
                        />
                    ))}
                </>
            );
        case 'prompt':
            return (
                <form
                    class="stack"
                    onSubmit={(event) => {
                        send({ call: 'submitPrompt', text: valuesOf(event).join().trim() });
                    }}
                >
                    <label class="field">
                        {menu.label}
                        <input
                            name="value"
                            defaultValue={menu.text}
                            required
                            maxLength={500}
                            autoComplete="off"
                            autoCapitalize="off"
                            spellcheck={false}
                            onFocus={(event) => {
                                event.currentTarget.select();
                            }}
                        />
                    </label>
                    {menu.error && (
                        <p class="bad" role="alert">
                            {menu.error}
                        </p>
                    )}
                    <button class="primary">Apply</button>
                </form>
            );
        case 'partition':
            return (
                <form
                    class="stack"
                    onSubmit={(event) => {
                        send({ call: 'isolate', servers: valuesOf(event) });
                    }}
                >
                    <fieldset>
                        <legend class="muted">Select the servers to separate from the rest.</legend>
                        <div class="row">
                            {menu.servers.map(({ name, label }) => (
                                <label key={name} class="choice">
                                    <input type="checkbox" name="value" value={name} />
                                    {label}
                                </label>
                            ))}
                        </div>
                    </fieldset>
                    <button class="primary">Partition</button>
                </form>
            );
    }
}

export function ActionMenu({ menu }: { menu: Menu }) {
    const store = useStore();
    return (
        <Dialog
            key={menu.kind + menu.title}
            title={menu.title}
            isPopup
            onClose={() => {
                store.closeMenu();
            }}
        >
            <MenuBody menu={menu} />
        </Dialog>
    );
}
