// SPDX-License-Identifier: Apache-2.0
import js from '@eslint/js';
import globals from 'globals';

const MARKUP = ['innerHTML', 'outerHTML', 'insertAdjacentHTML'];

export default [js.configs.recommended, {
  languageOptions: { ecmaVersion: 2022, globals: globals.browser },
  rules: {
    curly: 'error',
    eqeqeq: ['error', 'smart'],
    'max-len': ['error', 160],
    'no-implied-eval': 'error',
    'no-restricted-properties': ['error', ...MARKUP.map((property) => ({ property, message: 'Text must stay text. Use h().' }))],
    'prefer-const': 'error',
  },
}];
