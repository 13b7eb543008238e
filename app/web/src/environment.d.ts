// SPDX-License-Identifier: GPL-3.0-or-later
// What build.js supplies.

declare module 'lockstep-engine' {
    export interface FileSystem {
        mkdirTree(path: string): void;
        readdir(path: string): string[];
        readFile(path: string, options: { encoding: 'utf8' }): string;
        readFile(path: string): Uint8Array<ArrayBuffer>;
        rmdir(path: string): void;
        stat(path: string): { ino: number; size: number; mtime: Date };
        writeFile(path: string, data: string | Uint8Array): void;
        unlink(path: string): void;
        utime(path: string, accessed: number, modified: number): void;
    }

    export interface EmscriptenModule {
        FS: FileSystem;
        _call(request: number, report: number): number;
        _free(pointer: number): void;
        addFunction(callback: (pointer: number) => void, signature: string): number;
        stringToNewUTF8(text: string): number;
        UTF8ToString(pointer: number): string;
    }

    export default function createModule(options: {
        instantiateWasm(
            imports: WebAssembly.Imports,
            done: (instance: WebAssembly.Instance) => void,
        ): void;
    }): Promise<EmscriptenModule>;
}

declare module '*.css';

/** By topic, the ids of the scenarios that version 0.6.0 saved by number, in its order. */
declare const NUMBERED_SCENARIOS: Record<string, string[] | undefined>;

/** The paths of the files whose names contain a hash of their contents. */
declare const ASSETS: {
    student: { engine: string; worker: string };
    teaching: { engine: string; worker: string; script: string; style: string };
    rules: string;
    licenses: string;
    courses: Record<string, { lessons: string; notes: string }>;
    /** The names of the lessons in each download that is a part of a course. */
    parts: Record<string, string[] | undefined>;
    /** The ids of the topics that only `teaching` can run, and of their built-in lessons. */
    onDemand: { topics: string[]; lessons: string[] };
};
