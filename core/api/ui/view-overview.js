// SPDX-License-Identifier: Apache-2.0
// The overview: problems, actions in progress, services, nodes and recent incidents.

import { changeButton } from './change.js';
import { h } from './dom.js';
import { counted } from './format.js';
import { incidentList } from './incidents.js';
import { problemsCard } from './problems.js';
import { resourceTable } from './resource-table.js';
import { address } from './route.js';
import { badge, card, heading, limited, link, table, tag } from './widgets.js';

/** @param {string} label @param {string | number} value @param {string} href @param {string} [tone] if it is not 0 */
const figure = (label, value, href, tone) => h('a', { class: tone && value ? `figure ${tone}` : 'figure', href }, h('strong', {}, value), label);

/** @param {ResourceRow} row */
const isService = (row) => !row.device;

/** @param {NodeRow[]} nodes */
function nodeTable(nodes) {
  const most = Math.max(1, ...nodes.map(({ load }) => load));
  const loadBar = (/** @type {number} */ load) => h('span', { class: 'load' },
    h('svg', { 'aria-hidden': 'true' }, h('rect', { width: `${100 * load / most}%`, height: '100%' })), load);
  return limited('nodes', nodes, 32, (shown) => table(['Node', 'State', 'Resources', 'Fencing'], shown.map((node) => ({
    key: node.name,
    cells: [[link('node', node.name), node.dc && tag('DC'), node.kind !== 'cluster' && tag(node.kind)],
      badge(node.state), loadBar(node.load), badge(node.fencing)],
  })), 'node-list'));
}

/** @param {Cluster} cluster @returns {Content} */
export function overview(cluster) {
  const { counts, nodes, actions, maintenance } = cluster;
  const toggle = maintenance ? 'End cluster maintenance' : 'Start cluster maintenance';
  return [
    heading('Overview', `${counted(nodes.length, 'node')}, ${cluster.quorate ? 'with' : 'without'} quorum`,
      changeButton(toggle, toggle, ['property', 'set', `maintenance-mode=${!maintenance}`], { key: 'maintenance' }),
      h('a', { class: 'button primary', href: '#new' }, 'Create resource')),
    h('div', { class: 'figures', key: 'figures' },
      figure('Resources running', counts.running, address('resources', '', { state: 'started' })),
      figure('Resources degraded', counts.degraded, address('resources', '', { state: 'degraded' }), 'weak'),
      figure('Resources down', counts.down, address('resources', '', { state: 'down' }), 'bad'),
      figure('Resources disabled', counts.disabled, address('resources', '', { state: 'disabled' })),
      figure('Fence devices', cluster.resources.filter((row) => row.device && row.agent).length, '#fencing')),
    problemsCard(cluster.problems),
    actions.length > 0 && card('Actions in progress',
      limited('actions', actions, 6, (shown) => h('ul', { class: 'lines' }, shown.map((text) => h('li', {}, text))))),
    cluster.resources.some(isService) && card('Services', resourceTable(cluster.resources, isService, 10),
      h('a', { href: '#resources' }, 'All resources')),
    h('div', { class: 'pair', key: 'pair' },
      card('Nodes', nodeTable(nodes)),
      card('Recent incidents', incidentList({}, 4), h('a', { href: '#timeline' }, 'Open the timeline'))),
  ];
}
