// SPDX-License-Identifier: Apache-2.0
// The durations of a resource's latest monitors.

import { h } from './dom.js';
import { counted, duration } from './format.js';
import { loaded, viewPath } from './queries.js';
import { empty, limited, notice } from './widgets.js';

const SLOTS = 30;
const runTime = (/** @type {number} */ ms) => (ms < 1 ? 'under 1 ms' : duration(ms));

/** @param {Monitor & {node: string}} monitor */
function plot({ resource, node, samples_ms: samples, last_ms: last, timeout_ms: timeout, interval_ms: interval }) {
  const longest = Math.max(last, ...samples);
  const bar = (/** @type {number} */ ms, /** @type {number} */ index) => {
    const height = 3 + 37 * ms / Math.max(longest, 5);
    return h('rect', { x: 6 * (SLOTS - samples.length + index), y: 40 - height, width: 4, height }, h('title', {}, runTime(ms)));
  };
  return h('div', { class: 'latency', key: `${resource} ${node} ${interval}` },
    h('div', {}, h('strong', {}, `${resource} on ${node}`), h('p', {}, `Last ${runTime(last)}, longest ${runTime(longest)}`),
      h('p', { class: 'help' }, `Every ${duration(interval)}, timeout ${duration(timeout)}`)),
    h('svg', { viewBox: `0 0 ${6 * SLOTS} 40`, role: 'img', 'aria-label': `Duration of the last ${counted(samples.length, 'run')}` },
      samples.map(bar)));
}

/** @param {string} id */
export const latencyPlots = (id) => loaded(viewPath('latency', id), (/** @type {Latency[]} */ nodes) => {
  const monitors = nodes.flatMap(({ node, monitors: own }) => own.map((monitor) => ({ ...monitor, node })));
  return [
    nodes.map(({ node, error }) => error && notice(`No data from ${node}: ${error}`)),
    monitors.length > 0 ? limited('monitors', monitors, 6, (shown) => shown.map(plot)) : empty('No recurring monitor has run yet.'),
  ];
}, { pause: 5000, maxAge: 9000 });
