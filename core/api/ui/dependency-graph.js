// SPDX-License-Identifier: Apache-2.0
// A resource between those that it depends on and those that depend on it.

import { h } from './dom.js';
import { outermost } from './resource-actions.js';
import { badge, empty, limited, link } from './widgets.js';

/** @typedef {{title: Content, labels: string[], mandatory: boolean}} Neighbor */

/** All boxes of a column have the same height, so the curves need no measurements. @param {Neighbor[]} neighbors @param {boolean} isLeft */
const curves = (neighbors, isLeft) => h('svg', { class: 'curves', viewBox: '0 0 10 100', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
  neighbors.map(({ mandatory }, index) => {
    const y = 100 * (index + 0.5) / neighbors.length;
    const [from, to] = isLeft ? [y, 50] : [50, y];
    return h('path', { d: `M0 ${from}C5 ${from} 5 ${to} 10 ${to}`, class: !mandatory && 'optional' });
  }));

/** @param {string} title @param {Neighbor[]} neighbors @param {boolean} isLeft */
const side = (title, neighbors, isLeft) => h('div', { class: isLeft ? 'side left' : 'side right' }, h('h3', {}, title),
  neighbors.length === 0 ? h('p', { class: 'quiet' }, 'None') : limited(title, neighbors, 8, (shown) => h('div', { class: 'branches' },
    h('ul', {}, shown.map((each) => h('li', { class: 'box' }, h('div', {}, each.title), each.labels.map((text) => h('p', { class: 'help' }, text))))),
    curves(shown, isLeft))));

/** @param {Cluster} cluster @param {ResourceRow} row @param {Graph} graph @returns {Content} */
export function dependencyGraph(cluster, row, graph) {
  const rows = new Map(cluster.resources.map((each) => [each.id, each]));
  const top = outermost(cluster, row);
  /** @param {string} id @returns {boolean} */
  const isInside = (id) => id === top.id || (rows.has(id) && isInside(rows.get(id)?.parent || ''));
  const titleOf = (/** @type {string} */ id) => [link('resource', id), badge(rows.get(id)?.state || { text: 'unknown', severity: 'off' })];
  /** @param {'resource' | 'depends_on'} near @param {'resource' | 'depends_on'} far */
  const neighbors = (near, far) => {
    /** @type {Map<string, Neighbor>} */
    const found = new Map();
    for (const edge of graph.dependencies.filter((each) => isInside(each[near]) && !isInside(each[far]))) {
      const neighbor = found.get(edge[far]) || { title: titleOf(edge[far]), labels: [], mandatory: false };
      const [relation, remark = edge.mandatory ? '' : '(optional)'] = edge.label.split(/ (?=\()/);
      neighbor.labels.push(`${edge.resource} ${relation} ${edge.depends_on} ${remark}`);
      neighbor.mandatory ||= edge.mandatory;
      found.set(edge[far], neighbor);
    }
    return [...found.values()];
  };
  const required = [...neighbors('resource', 'depends_on'),
    ...graph.tickets.filter((each) => isInside(each.resource)).map(({ ticket }) => ({ title: `Ticket ${ticket}`, labels: [], mandatory: true }))];
  const dependents = neighbors('depends_on', 'resource');
  const members = cluster.resources.filter((each) => each !== top && each.agent && isInside(each.id));
  if (required.length + dependents.length + members.length === 0) {
    return empty('No constraint ties this resource to another one.');
  }
  return h('div', { class: 'graph' },
    side('Depends on', required, true),
    h('div', { class: 'box center' }, h('div', {}, titleOf(top.id)), members.length > 0
      && limited('members', members, 12, (shown) => h('ol', {}, shown.map(({ id }) => h('li', {}, h('div', {}, titleOf(id))))))),
    side('Dependents', dependents, false));
}
