// SPDX-License-Identifier: GPL-3.0-or-later
// Short names for the messages of messages/figures.h.
import type { BuilderUpdate } from '../../protocol';

export type {
    BuilderAction as Action,
    FigureContent as Content,
    FigureSource as Source,
    FigureTarget as Target,
    Point,
    SandboxRun,
    StillPicture as Picture,
    TextFile as FigureText,
    Thumbnail,
    Titled,
} from '../../protocol';

/** An update, completed with the parts that the page has kept. */
export type BuilderView = Required<BuilderUpdate>;
