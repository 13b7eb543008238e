// SPDX-License-Identifier: GPL-3.0-or-later
// The messages between a presentation's two windows, and short names for those of the engine.
import type { Notice } from '../../notices';
import type {
    Command,
    DiagramUpdate,
    Form,
    PresentationSource as Source,
    PresenterDetails,
    PresentView,
    SlideList,
    SlidePicture as Picture,
    Timer,
} from '../../protocol';
import type { Exported, ExportFormat } from '../export/protocol';

export type { Area, Prediction, RevealingAction, Votes } from '../../protocol';
export type { Picture, PresenterDetails, PresentView, SlideList, Source, Timer };

/** In the slide's coordinates. */
export type Point = [number, number];
export type SentFile = Exported['files'][number] & { bytes: Uint8Array };

export interface Tools {
    hasPen: boolean;
    strokes: Point[][];
    spotlight: Point | null;
    /** The origin is the point that stays in place. */
    zoom: { scale: number; origin: Point } | null;
    isFrozen: boolean;
    /** The presenter view had the latest input, so menus and messages appear there. */
    isPrivate: boolean;
    isPanelPrivate: boolean;
}

/** What both windows draw. */
export interface ShowState {
    view: PresentView;
    source: Source;
    page: Picture;
    slides: SlideList;
    form: Form | null;
    tools: Tools;
}

export interface PresenterState extends ShowState {
    details: PresenterDetails;
    timer: Timer;
    notice: Notice | null;
}

export type Action =
    | { kind: 'command'; id: string; digit?: number }
    | { kind: 'engine'; command: Command }
    | { kind: 'point' | 'startStroke' | 'draw'; at: Point }
    | { kind: 'pan'; by: Point }
    | { kind: 'takeInput' | 'leave' | 'endSpotlight' };

export type ToAudience =
    | Action
    | { kind: 'hello'; isConnected: boolean }
    | { kind: 'frame'; seconds: number }
    | { kind: 'picture'; id: number; format: ExportFormat };

export type ToPresenter =
    | { kind: 'state'; changes: Partial<PresenterState>; isComplete: boolean }
    | { kind: 'diagram'; update: DiagramUpdate }
    | { kind: 'picture'; id: number; files: SentFile[] }
    | { kind: 'ended' };

export interface Show extends ShowState {
    act: (action: Action) => void;
    /** The slide as it is now. */
    takePicture: (format: ExportFormat) => Promise<File[]>;
}
