// SPDX-License-Identifier: Apache-2.0
// All resources, with search and filters.

import { h } from './dom.js';
import { resourceTable } from './resource-table.js';
import { empty, filter, heading, matches } from './widgets.js';

/** @type {[string, string, (row: ResourceRow) => boolean][]} */
const STATES = [
  ['', 'All states', () => true],
  ['attention', 'Needs attention', (row) => row.urgency > 0],
  ['down', 'Down', (row) => row.urgency === 2],
  ['degraded', 'Degraded', (row) => row.state.text === 'degraded'],
  ['started', 'Started', (row) => ['started', 'degraded'].includes(row.state.text)],
  ['disabled', 'Disabled', (row) => !row.enabled],
  ['unmanaged', 'Unmanaged', (row) => !row.managed],
];

/** @param {Cluster} cluster @param {Place} place @returns {Content} */
export function resources(cluster, { query }) {
  const rows = cluster.resources.filter((row) => !row.device);
  const [, , hasState] = STATES.find(([name]) => name === query.state) || STATES[0];
  const isMatch = (/** @type {ResourceRow} */ row) => hasState(row) && (!query.node || row.nodes.includes(query.node))
    && (!query.agent || row.agent === query.agent) && matches(query.search, [row.id, row.agent, row.description, row.parameter]);
  return [
    heading('Resources', ['Problems come first. Fence devices are listed under ', h('a', { href: '#fencing' }, 'Fencing'), '.'],
      h('a', { class: 'button primary', href: '#new' }, 'Create resource')),
    h('div', { class: 'filters' },
      filter('search', 'Search by name, agent, address or description'),
      filter('state', 'State', STATES.map(([name, text]) => [name, text])),
      filter('node', 'Node', [['', 'All nodes'], ...cluster.nodes.map(({ name }) => name)]),
      filter('agent', 'Agent', [['', 'All agents'], ...[...new Set(rows.map(({ agent }) => agent))].filter(Boolean).sort()])),
    h('div', { class: 'card' }, rows.length > 0 ? resourceTable(rows, isMatch) : empty('No resources are configured.')),
  ];
}
