// SPDX-License-Identifier: GPL-3.0-or-later
// Compresses a WebAssembly module for src/assets.ts: node compress_module.js FROM TO
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { splitStreams } from './src/module_streams.js';

const [from = '', to = ''] = process.argv.slice(2);
const options = ['--check=crc32', '--lzma2=preset=9e,dict=16MiB,pb=0,lc=4'];
const input = splitStreams(readFileSync(from));
writeFileSync(to, execFileSync('xz', options, { input, maxBuffer: input.length }));
