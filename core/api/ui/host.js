// SPDX-License-Identifier: Apache-2.0
// One host: how it is, what runs there, and how to free it for work on it.

import { changeButton } from './change.js';
import { hostCondition, servicesOf } from './cluster.js';
import { h } from './dom.js';
import { history } from './timeline.js';
import { address, stated } from './words.js';

/** @param {any} status @param {string} name */
export function host(status, name) {
  const node = status.nodes.find((/** @type {any} */ each) => each.name === name);
  if (!node) {
    return [h('h1', {}, name), h('p', {}, 'This node is not in the cluster configuration.')];
  }
  const { state, word } = hostCondition(node);
  const services = servicesOf(status).filter((service) => service.hosts.has(name));
  return [
    h('h1', { key: name }, name),
    h('p', {}, stated(state, word),
      node.name === status.cluster.local_node && h('span', { class: 'quiet' }, ' You are connected to this node.')),
    h('div', { class: 'columns' },
      h('div', {},
        h('section', {}, h('h2', {}, 'Actions'), h('div', { class: 'actions' },
          toggle(node, 'standby', 'Standby'), toggle(node, 'maintenance', 'Maintenance')),
        h('p', { class: 'help' }, 'Standby moves all resources off the node. Maintenance mode leaves them running but unmanaged.')),
        h('section', {}, h('h2', {}, 'Resources on this node'),
          services.length ? h('ul', { class: 'plain dense' }, services.map((service) => {
            const there = /** @type {import('./cluster.js').Condition} */ (service.hosts.get(name));
            return h('li', { key: service.name }, h('a', { href: address('service', service.name) }, service.name), ' ',
              stated(there.state, there.word));
          })) : h('p', {}, 'No active resources.'))),
      h('section', {}, h('h2', {}, 'Events'), history({ since: '-1day', limit: 20, about: name }))),
  ];
}

/** @param {any} node @param {'standby' | 'maintenance'} state @param {string} text */
const toggle = (node, state, text) => (node[state]
  ? changeButton(`End ${state}`, ['node', `un${state}`, node.name], { key: `un${state}`, title: `Take ${node.name} out of ${state}` })
  : changeButton(text, ['node', state, node.name], { key: state, title: `Put ${node.name} in ${state}` }));
