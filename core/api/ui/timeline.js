// SPDX-License-Identifier: Apache-2.0
// What happened, from the logs of all hosts.

import { answer } from './answers.js';
import { h } from './dom.js';
import { clock, listed, sign } from './words.js';

const KINDS = /** @type {const} */ ({
  failure: ['down', 'Failure'], plan: ['busy', 'Scheduled action'], change: ['noted', 'Change'], other: ['off', 'Event'],
});
// All hosts are asked.
const GAP_MS = 5000;

/**
 * The newest first.
 * @param {{since: string, limit: number, about?: string}} wanted
 */
export function history({ since, limit, about }) {
  const { value, error } = answer(`/history?since=${encodeURIComponent(since)}`, GAP_MS);
  if (!value) {
    return h('p', { class: 'quiet' }, error || 'Loading events…');
  }
  const events = value.filter((/** @type {any} */ event) => !about || event.hosts.includes(about) || mentions(event.text, about));
  if (!events.length) {
    return h('p', { class: 'quiet' }, 'No events in this period.');
  }
  return h('ol', { class: 'events' }, events.slice(-limit).reverse().map((/** @type {any} */ event) => {
    const hosts = event.hosts.toSorted();
    const [state, word] = KINDS[/** @type {keyof typeof KINDS} */ (event.kind)] || KINDS.other;
    return h('li', { key: `${event.at} ${event.text}` },
      sign(state), h('span', { class: 'hidden' }, `${word}:`),
      h('time', { datetime: new Date(event.at * 1000).toISOString() }, clock(event.at)),
      h('span', {}, event.text, ' ', h('span', { class: 'quiet', title: listed(hosts) },
        hosts.length > 2 ? `${hosts.length} nodes` : listed(hosts))));
  }));
}

/** @param {string} text @param {string} name as a whole word */
const mentions = (text, name) => text.split(/[^\w.-]+/).some((word) => word.replace(/\.$/, '') === name);

const SPANS = { '-1h': 'last hour', '-6h': 'last 6 hours', '-1day': 'last day', '-7day': 'last 7 days' };
let since = '-1day';

/** @param {() => void} again shows the view anew */
export const timeline = (again) => [
  h('h1', {}, 'Timeline'),
  h('label', { class: 'inline' }, 'Show the ',
    h('select', { onchange: (/** @type {any} */ event) => { since = event.target.value; again(); } },
      Object.entries(SPANS).map(([value, text]) => h('option', { value, selected: value === since }, text)))),
  history({ since, limit: 500 }),
];
