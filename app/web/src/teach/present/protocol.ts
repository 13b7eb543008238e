// SPDX-License-Identifier: GPL-3.0-or-later
// The JSON of teaching/present*.cpp, and the messages between a presentation's two windows.
import type { Forfeit } from '../../components/forfeit_dialog';
import type { Command, DiagramUpdate, Form, SandboxView, TextNode } from '../../protocol';
import type { Exported, FileFormat } from '../export/protocol';

export type RevealingAction = 'present' | 'exportSlides';
export type Source = { lesson: string } | { role: string } | { script: string } | { topic: string };
/** In the slide's coordinates. */
export type Point = [number, number];
export type Area = [x: number, y: number, width: number, height: number];
export type PictureFormat = FileFormat | 'clipboard';
export type SentFile = Exported['files'][number] & { bytes: Uint8Array };

export interface Prediction {
    area: Area;
    heading: string;
    score: string;
    choices: { text: string; result: '' | 'right' | 'wrong' }[];
    hint: string;
    verdict: string;
    explanation: string;
    button: string;
}

export interface Picture {
    marks: string[];
    time: number;
}

export interface Votes {
    /** By round and choice. */
    counts: (number | null)[][];
    /** Where the next typed digit goes. */
    round: number;
    choice: number;
}

export interface PresentView {
    kind: 'present';
    title: string;
    size: Point;
    ground: string;
    text: string;
    number: number;
    /** 0 for a run that is presented step by step. */
    count: number;
    position: string;
    state: string;
    /** Shows a slide number while it is typed, and is otherwise empty. */
    prompt: string;
    /** A poll's choices on the slide. */
    choices: { index: number; area: Area; isSelected: boolean }[];
    pageVersion: number;
    slideVersion: number;
    isBlack: boolean;
    isExploring: boolean;
    isAnimating: boolean;
    diagram?: Area;
    prediction?: Prediction;
    votes?: Votes;
    /** While the "what if" panel or Set up is open. */
    sandbox?: SandboxView;
}

export interface PresenterDetails {
    notes: TextNode[];
    placeholder: string;
    text: TextNode[];
    answer: string;
    next: Picture | null;
    nextText: string;
}

export interface Timer {
    elapsed: string;
    remaining: string;
    isOver: boolean;
}

export type SlideList = { number: number; title: string }[];

declare module '../../protocol' {
    interface Views {
        present: PresentView;
    }
    interface Commands {
        present:
            | ({ call: 'openPresentation'; slide: number; seed: number; bookmark: object } & Source)
            | { call: 'present'; id: string; digit: number }
            | { call: 'goToSlide'; number: number }
            | { call: 'setVotes'; round: number; choice: number; count: number | null }
            | { call: 'selectVotes'; choice: number; round?: number }
            | { call: 'changeMinutes'; by: number }
            | { call: 'presenterView'; isOpen: boolean }
            | { call: 'tick'; seconds: number };
    }
    interface Queries {
        forfeitWarning: [{ lesson: string; action: RevealingAction }, Forfeit | null];
        recordRevealed: [{ lesson: string }, null];
        slidePage: [object, Picture];
        exportSlide: [{ format: PictureFormat }, Exported];
        slideList: [object, SlideList];
        presenterDetails: [object, PresenterDetails];
        presentationTimer: [object, Timer];
        presentationKey: [
            { key: string; isOnSlide: boolean },
            { id: string; digit: number; repeats: boolean; worksInSetUp: boolean } | null,
        ];
        presentationKeys: [
            { isOnSlide: boolean },
            { title: string; commands: { label: string; keys: string[] }[] }[],
        ];
    }
}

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
    notice: { text: string } | null;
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
    | { kind: 'picture'; id: number; format: PictureFormat };

export type ToPresenter =
    | { kind: 'state'; changes: Partial<PresenterState>; isComplete: boolean }
    | { kind: 'diagram'; update: DiagramUpdate }
    | { kind: 'picture'; id: number; files: SentFile[] }
    | { kind: 'ended' };

export interface Show extends ShowState {
    act: (action: Action) => void;
    /** The slide as it is now. */
    takePicture: (format: PictureFormat) => Promise<File[]>;
}
