// SPDX-License-Identifier: Apache-2.0
// The first view: is everything all right; if not, what now; where does everything run; what happened last.

import { changeButton, commandOf } from './change.js';
import { hostCondition, servicesOf, shortNames } from './cluster.js';
import { h } from './dom.js';
import { history } from './timeline.js';
import { address, ago, baseOf, clock, listed, sign, stated } from './words.js';

/** @param {any} status */
export function now(status) {
  const services = servicesOf(status);
  return h('div', { class: 'columns' },
    h('div', {},
      wants(status),
      doing(status),
      h('section', { 'aria-labelledby': 'map-title' },
        h('h2', { id: 'map-title' }, 'Resources'),
        services.length ? map(status, services) : begin())),
    h('section', { 'aria-labelledby': 'last-title' },
      h('h2', { id: 'last-title' }, 'Recent events'),
      h('div', { class: 'brief' }, history({ since: '-6h', limit: 12 })),
      h('p', {}, h('a', { class: 'button', href: '#timeline' }, 'All events'))));
}

const begin = () => [
  h('p', {}, 'No resources are configured.'),
  h('div', { class: 'actions' },
    h('a', { class: 'button primary', href: '#new' }, 'Create a resource'),
    h('a', { class: 'button', href: '#new/stonith' }, 'Add a fence device')),
];

/** What is wrong, why, and the command that mends it. @param {any} status */
function wants(status) {
  /** @type {Map<string, {words: string[], reasons: any[], advice: string}>} */
  const items = new Map();
  /** @param {string[]} words @param {string} text */
  const item = (words, text = '') => {
    const key = words.join(' ') || text;
    const known = items.get(key) || { words, reasons: /** @type {any[]} */ ([]), advice: '' };
    items.set(key, known);
    return known;
  };
  for (const { text, command } of status.warnings) {
    item(command, text).advice = text + (command.length ? ':' : '');
  }
  for (const failure of failuresOf(status)) {
    item(['resource', 'cleanup', baseOf(failure.resource)]).reasons.push(failureLine(failure));
  }
  for (const fencing of status.fencings.filter((/** @type {any} */ each) => each.status === 'failed')) {
    item(['stonith', 'history', 'cleanup', fencing.node]).reasons.push(
      `Fencing of ${fencing.node} failed (${clock(fencing.ended)}): ${fencing.reason || 'no reason reported'}`);
  }
  for (const text of [...status.blocked, ...status.notices]) {
    item([], text).advice = text;
  }
  return items.size > 0 && h('section', { 'aria-labelledby': 'wants-title', key: 'wants' },
    h('h2', { id: 'wants-title' }, 'Problems'),
    h('ul', { class: 'wants' }, [...items].map(([key, { words, reasons, advice }]) => h('li', { key },
      h('div', {}, reasons.map((line) => h('p', {}, line)), advice && h('p', {}, advice)),
      words.length > 0 && changeButton(commandOf(words).replace('mainstay ', ''), words, { class: 'command' })))));
}

/**
 * The newest first; what failed alike on several hosts is one.
 * @typedef {{resource: string, operation: string, reason: string, nodes: string[], at: number}} Failure
 * @param {any} status @returns {Failure[]}
 */
export function failuresOf(status) {
  /** @type {Map<string, Failure>} */
  const alike = new Map();
  for (const { resource, operation, node, exit_reason: said, rc_text: code, last_rc_change: at } of status.failures) {
    const reason = said || code;
    const key = JSON.stringify([resource, operation, reason]);
    const failure = alike.get(key) || { resource, operation, reason, nodes: /** @type {string[]} */ ([]), at };
    failure.nodes.push(node);
    failure.at = Math.max(failure.at, at);
    alike.set(key, failure);
  }
  return [...alike.values()].sort((a, b) => b.at - a.at);
}

/** @param {Failure} failure */
export const failureLine = ({ resource, operation, reason, nodes, at }) => [
  h('a', { href: address('service', baseOf(resource)) }, resource),
  `: ${operation} failed on ${listed(nodes)}: ${reason}`,
  at > 0 && h('span', { class: 'quiet', title: clock(at) }, ` ${ago(at)}`),
];

/** @param {any} status */
function doing(status) {
  const lines = [
    ...status.fencings.filter((/** @type {any} */ each) => each.status === 'pending')
      .map((/** @type {any} */ each) => `fence ${each.node} (${each.action})`),
    ...status.in_flight,
  ];
  return lines.length > 0 && h('section', { 'aria-labelledby': 'doing-title', key: 'doing' },
    h('h2', { id: 'doing-title' }, 'Actions in progress'),
    h('ul', {}, lines.map((line) => h('li', {}, line))));
}

/** @param {any} status @param {import('./cluster.js').Service[]} services */
function map({ nodes }, services) {
  const names = shortNames(nodes);
  return h('div', { class: 'scroll', tabindex: 0, role: 'region', 'aria-labelledby': 'map-title' },
    h('table', { class: nodes.length > 2 ? 'map tight' : 'map' },
      h('thead', {}, h('tr', {},
        h('th', { scope: 'col' }, 'Resource'),
        nodes.map((/** @type {any} */ node) => {
          const { state, word } = hostCondition(node);
          return h('th', { scope: 'col', key: node.name }, h('div', {},
            h('a', { href: address('host', node.name), title: node.name }, names.get(node.name)), stated(state, word)));
        }))),
      h('tbody', {}, services.map((service) => h('tr', { key: service.name, class: service.condition.state === 'down' && 'bad' },
        h('th', { scope: 'row' }, h('div', {},
          h('a', { href: address('service', service.name) }, service.name),
          !service.hosts.size && stated(service.condition.state, service.condition.word),
          !service.managed && h('span', { class: 'quiet' }, 'unmanaged'),
          service.kind && h('span', { class: 'quiet' }, service.kind))),
        nodes.map((/** @type {any} */ node) => {
          const there = service.hosts.get(node.name);
          return h('td', { key: node.name }, there ? stated(there.state, there.word) : h('span', { class: 'hidden' }, 'not active on this node'));
        }))))));
}

/**
 * The sentence above all others.
 * @param {any} status @param {string} doubt why the status may be old; empty: it is not
 * @param {string} age its @param {boolean} brief above another view than the first
 */
export function verdict(status, doubt, age, brief) {
  const { state, text, last_failure: failed } = doubt ? { state: 'unknown', text: doubt, last_failure: 0 } : status.verdict;
  return h('section', { class: `verdict ${state}${brief ? ' brief' : ''}`, 'aria-label': 'Cluster health' }, sign(state),
    h('div', {},
      h('p', { role: 'status' }, text),
      state === 'unknown' && h('p', {}, doubt && `The status below is ${age} old. `, otherHosts(status)),
      failed > 0 && !brief && h('p', { class: 'quiet' }, `Last failure ${ago(failed)}, ${clock(failed)}`)));
}

/** Who may know more. @param {any} status */
function otherHosts({ nodes, cluster }) {
  const others = nodes.filter((/** @type {any} */ node) => node.name !== cluster.local_node);
  return others.length > 0 && ['Connect to another node: ', others.map((/** @type {any} */ node, /** @type {number} */ i) => [i > 0 && ' · ',
    h('a', { href: `https://${node.name}:${location.port || 443}/${location.hash}` }, node.name)])];
}
