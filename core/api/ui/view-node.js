// SPDX-License-Identifier: Apache-2.0
// One node.

import { changeButton } from './change.js';
import { h } from './dom.js';
import { incidentList } from './incidents.js';
import { problemsCard } from './problems.js';
import { resourceTable } from './resource-table.js';
import { address } from './route.js';
import { badge, card, empty, heading } from './widgets.js';

/** @param {Cluster} cluster @param {Place} place @returns {Content} */
export function node(cluster, { name }) {
  const own = cluster.nodes.find((each) => each.name === name);
  if (!own) {
    return [heading(name, ''), empty('This node does not exist.')];
  }
  /** @param {'standby' | 'maintenance'} mode */
  const toggle = (mode) => {
    const text = `${own[mode] ? 'End' : 'Start'} ${mode}`;
    return changeButton(text, `${text}: ${name}`, ['node', own[mode] ? `un${mode}` : mode, name], { key: mode });
  };
  const kind = { cluster: 'Node', remote: 'Remote node', guest: 'Guest node' }[own.kind];
  const facts = [kind, own.dc && 'designated controller (DC)', name === cluster.local_node && 'you are connected to this node'];
  return [
    heading([name, badge(own.state), badge(own.fencing)], facts.filter(Boolean).join(' · '),
      toggle('standby'), toggle('maintenance'),
      h('a', { class: 'button', href: address('what-if', '', { node: name }) }, 'What if it fails?'),
      changeButton('Fence', `Fence ${name}`, ['stonith', 'fence', name], { class: 'danger' })),
    problemsCard(cluster.problems.filter((problem) => problem.node === name)),
    card('Resources on this node', resourceTable(cluster.resources, (row) => row.nodes.includes(name))),
    card('Recent incidents', incidentList({ node: name }, 5)),
  ];
}
