// SPDX-License-Identifier: GPL-3.0-or-later
// Run from the top of the repository; see ./run.
import eslint from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import typescript from 'typescript-eslint';

const generated = globalIgnores(['app/web/src/messages.ts']);

export default defineConfig(
    generated,
    eslint.configs.recommended,
    typescript.configs.strictTypeChecked,
    {
        languageOptions: {
            parserOptions: {
                project: [
                    'app/web/tsconfig.json',
                    'app/web/offline/tsconfig.json',
                    'tests/web/tsconfig.json',
                ],
                tsconfigRootDir: process.cwd(),
            },
        },
        rules: {
            // The type checker finds undefined names.
            'no-undef': 'off',
            '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
        },
    },
    {
        files: ['app/web/src/**/*.{ts,tsx}'],
        ignores: ['app/web/src/history.ts'],
        rules: {
            'no-restricted-globals': [
                'error',
                { name: 'history', message: 'Use history.ts, which knows the overlays’ entries.' },
            ],
        },
    },
);
