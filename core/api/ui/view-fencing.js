// SPDX-License-Identifier: Apache-2.0
// Fence devices, fencing levels and the fencing history.

import { changeButton } from './change.js';
import { h } from './dom.js';
import { edit } from './editor.js';
import { field } from './form.js';
import { namesIn } from './format.js';
import { loaded } from './queries.js';
import { resourceTable } from './resource-table.js';
import { address } from './route.js';
import { actions, badge, button, card, empty, heading, limited, link, table } from './widgets.js';

/** @param {Cluster} cluster @param {Level} [level] none for a new level */
function editLevel(cluster, level) {
  const content = () => [
    field({ name: 'target', label: 'Target', required: true, suggestions: cluster.nodes.map(({ name }) => name),
      help: 'A node, regexp%PATTERN or attrib%NAME=VALUE' }, level?.target),
    field({ name: 'index', label: 'Level', required: true, values: [...'123456789'], help: 'The lowest level is tried first' }, level?.index || '1'),
    field({ name: 'devices', label: 'Devices', required: true, suggestions: cluster.resources.filter((row) => row.device).map(({ id }) => id),
      help: 'Separated by blanks. All of them must succeed.' }, level?.devices.join(' ')),
  ];
  edit(level ? 'Edit the fencing level' : 'Add a fencing level', {}, content, ({ index, target, devices }) =>
    ['stonith', 'level', ...(level ? ['replace', level.id] : ['add']), index, target, ...namesIn(devices)],
  level && { path: '/views/policy', pick: (/** @type {Policy} */ policy) => policy.levels.find(({ id }) => id === level.id), seen: level });
}

/** @param {Cluster} cluster @param {Level[]} levels */
function levelTable(cluster, levels) {
  const rows = [...levels].sort((a, b) => a.target.localeCompare(b.target) || Number(a.index) - Number(b.index)).map((level) => ({
    key: level.id,
    cells: [level.target, level.index, level.devices.join(', '), actions(button('Edit', () => editLevel(cluster, level)),
      changeButton('Delete', `Delete level ${level.index} of ${level.target}`,
        ['stonith', 'level', 'remove', level.index, 'target', level.target, 'stonith', ...level.devices], { class: 'danger' }))],
  }));
  return rows.length > 0 ? table(['Target', 'Level', 'Devices', ''], rows) : empty('Without levels, any one device can fence a node.');
}

/** @param {Cluster} cluster @returns {Content} */
export function fencing(cluster) {
  const devices = cluster.resources.filter((row) => row.device);
  const history = cluster.fencing_history;
  return [
    heading('Fencing', 'A lost node is fenced before its resources start on another node.',
      h('a', { class: 'button primary', href: address('new', 'stonith') }, 'Add fence device')),
    card('Devices', devices.length > 0 ? resourceTable(devices) : empty('No fence devices are configured.')),
    h('div', { class: 'pair', key: 'pair' },
      card('Nodes', table(['Node', 'Fencing'], cluster.nodes.map((node) => ({ key: node.name, cells: [link('node', node.name), badge(node.fencing)] })))),
      card('Levels', loaded('/views/policy', (/** @type {Policy} */ policy) => levelTable(cluster, policy.levels)),
        button('Add level', () => editLevel(cluster)))),
    card('History', history.length === 0 ? empty('No fencing operation is recorded.')
      : limited('history', history, 10, (shown) => h('ul', { class: 'lines' }, shown.map((text) => h('li', {}, text))))),
  ];
}
