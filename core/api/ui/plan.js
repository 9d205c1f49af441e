// SPDX-License-Identifier: Apache-2.0
// A plan: its summary, the outages first, and the differences of the configuration.

import { h } from './dom.js';
import { badge, notice } from './widgets.js';

/** @type {[string, Badge][]} */
const IMPACTS = [
  ['outage', { text: 'Outages', severity: 'critical' }],
  ['interruption', { text: 'Brief interruptions', severity: 'warning' }],
  ['redundancy', { text: 'Reduced redundancy', severity: 'warning' }],
  ['none', { text: 'Without interruption', severity: 'ok' }],
];

/** @param {unknown} value @returns {string} in YAML's flow style */
function flow(value) {
  if (Array.isArray(value)) {
    return `[${value.map(flow).join(', ')}]`;
  }
  return value instanceof Object ? `{${Object.entries(value).map(([key, each]) => `${key}: ${flow(each)}`).join(', ')}}` : String(value);
}

/** @param {Difference} difference */
const differenceItem = (difference) => h('li', {},
  h('strong', {}, `${difference.action} ${difference.path.join(' / ')}`),
  difference.old !== null && h('del', { class: 'critical' }, `− ${flow(difference.old)}`),
  difference.new !== null && h('ins', { class: 'ok' }, `+ ${flow(difference.new)}`));

/** @param {Plan} plan */
export const planView = ({ summary, steps, warnings, differences }) => h('div', { class: 'plan' },
  h('p', { class: 'summary' }, steps.length > 0 ? summary : 'No resource would start, stop or move.'),
  warnings.map(notice),
  IMPACTS.map(([impact, title]) => {
    const own = steps.filter((step) => (step.reduces_redundancy ? 'redundancy' : step.impact) === impact);
    return own.length > 0 && [h('h3', {}, badge(title)), h('ul', {}, own.map((step) => h('li', {}, step.text)))];
  }),
  differences && [h('h3', {}, 'Configuration changes'),
    differences.length > 0 ? h('ul', { class: 'diff' }, differences.map(differenceItem)) : h('p', {}, 'The cluster already matches.')]);
