// SPDX-License-Identifier: GPL-3.0-or-later
// The engine's messages, which codec/generate.js writes to messages.ts, and the views that the page
// assembles from them.
import type * as Message from './messages';

export type * from './messages';

/** An update, completed with the latest controls. */
export type SandboxView = Message.SandboxUpdate & Message.SandboxControls;

export type View = Exclude<Message.ViewUpdate, Message.SandboxUpdate> | SandboxView;

/** A query as it is sent, for code that calls an engine without the store. */
export type QueryRequest = {
    [Name in keyof Message.Queries]: { call: Name } & Message.Queries[Name][0];
}[keyof Message.Queries];
