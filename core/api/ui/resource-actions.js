// SPDX-License-Identifier: Apache-2.0
// The buttons of a resource.

import { changeButton, propose } from './change.js';
import { edit } from './editor.js';
import { field } from './form.js';
import { button } from './widgets.js';

/** The command group for a resource. @param {ResourceRow} row */
export const groupOf = (row) => (row.device && row.agent ? 'stonith' : 'resource');

/** @param {Cluster} cluster @param {ResourceRow} row @returns {ResourceRow} the outermost group or clone, or the resource itself */
export function outermost(cluster, row) {
  const parent = cluster.resources.find(({ id }) => id === row.parent);
  return parent ? outermost(cluster, parent) : row;
}

/** @param {string} text @param {string} title @param {string[]} nodes @param {string} help @param {(node: string) => string[]} command */
const nodeButton = (text, title, nodes, help, command) => nodes.length > 0 && button(text, () => edit(title, { node: nodes[0] },
  (values) => field({ name: 'node', label: 'Node', values: nodes, required: true, help }, values.node), (values) => command(values.node)));

/** Members cannot move on their own, so those buttons apply to the outermost resource. @param {Cluster} cluster @param {ResourceRow} row */
export function resourceActions(cluster, row) {
  const { id } = row;
  const top = outermost(cluster, row);
  const isSingle = top.kind === 'primitive' || top.kind === 'group';
  const isActive = row.nodes.length > 0;
  const targets = cluster.nodes.filter((node) => node.state.text === 'online' && !top.nodes.includes(node.name)).map(({ name }) => name);
  const verb = (/** @type {string} */ text, /** @type {string} */ name, key = text) =>
    changeButton(text, `${text} ${id}`, [groupOf(row), name, id], { key });
  const restarted = isSingle ? id : top.id;
  return [
    top.promoted.length > 0 && nodeButton('Switch over', `Switch over ${top.id}`, top.nodes.filter((name) => !top.promoted.includes(name)),
      'The instance on this node is promoted.', (node) => ['resource', 'move', top.id, node, '--promoted']),
    isSingle && isActive && nodeButton('Move', `Move ${top.id}`, targets, 'The move leaves no constraint.',
      (node) => ['resource', 'move', top.id, node]),
    isActive && !row.device && changeButton('Restart', `Restart ${restarted}`, ['resource', 'restart', restarted]),
    row.enabled ? verb('Disable', 'disable', 'enabled') : verb('Enable', 'enable', 'enabled'),
    verb('Clean up', 'cleanup'),
    nodeButton('Ban', `Ban ${top.id}`, [...new Set([...top.nodes, ...cluster.nodes.map(({ name }) => name)])],
      'The ban lasts until you delete its constraint.', (node) => ['resource', 'ban', top.id, node]),
    button('Delete', () => propose(`Delete ${id}`, { args: [groupOf(row), 'delete', id] },
      () => { location.hash = row.device ? '#fencing' : '#resources'; }), { class: 'danger' }),
  ];
}
