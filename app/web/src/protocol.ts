// SPDX-License-Identifier: GPL-3.0-or-later
// The engine's messages, which codec/generate.js writes to messages.ts, and the views that the page
// assembles from them.
import type * as Message from './messages';

export type * from './messages';

export interface Rule extends Message.Rule {
    lines: (Message.RuleLine & { active?: Message.ActiveLine })[];
}

/** An update, completed with the latest controls. */
export interface SandboxView extends Message.SandboxUpdate, Message.SandboxControls {
    /** Combines `allRules` and `activeLines`. */
    rules?: Rule[];
}

export type View = Exclude<Message.ViewUpdate, Message.SandboxUpdate> | SandboxView;

/** A query as it is sent, for code that calls an engine without the store. */
export type QueryRequest = {
    [Name in keyof Message.Queries]: { call: Name } & Message.Queries[Name][0];
}[keyof Message.Queries];
