// SPDX-License-Identifier: Apache-2.0
// Times and states as people say them.

import { h } from './dom.js';

/** @param {number} seconds since 1970 */
export function clock(seconds) {
  const when = new Date(seconds * 1000);
  const time = when.toLocaleTimeString([], { hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' });
  const today = when.toDateString() === new Date().toDateString();
  return today ? time : `${when.toLocaleDateString([], { day: 'numeric', month: 'short' })} ${time}`;
}

/** @param {number} seconds */
export function span(seconds) {
  const whole = Math.max(0, Math.round(seconds));
  if (whole < 90) {
    return `${whole} s`;
  }
  if (whole < 5400) {
    return `${Math.round(whole / 60)} min`;
  }
  return whole < 129_600 ? `${Math.round(whole / 3600)} h` : `${Math.round(whole / 86_400)} days`;
}

/** @param {number} seconds since 1970 */
export const ago = (seconds) => `${span(Date.now() / 1000 - seconds)} ago`;

/** "node1, node2 and node3" @param {string[]} names */
export const listed = (names) => [names.slice(0, -1).join(', '), ...names.slice(-1)].filter(Boolean).join(' and ');

const SIGNS = { fine: '✓', noted: '!', busy: '↻', down: '✗', unknown: '?', off: '–' };

/** @typedef {keyof typeof SIGNS} State */

/**
 * A state by shape and colour; the word beside it says the same.
 * @param {State} state
 */
export const sign = (state) => h('span', { class: `sign ${state}`, 'aria-hidden': 'true' }, SIGNS[state]);

/** @param {State} state @param {string} word */
export const stated = (state, word) => h('span', { class: `stated ${state}` }, sign(state), h('span', {}, ` ${word}`));

/** @param {string} id "Web:0" is an instance of Web */
export const baseOf = (id) => id.replace(/:\d+$/, '');

/** @param {string} kind @param {string} name */
export const address = (kind, name) => `#${kind}/${encodeURIComponent(name)}`;
