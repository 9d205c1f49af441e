// SPDX-License-Identifier: Apache-2.0
// What `status --json` says, as services and hosts. Pure.

import { baseOf } from './words.js';

/**
 * @typedef {import('./words.js').State} State
 * @typedef {{state: State, word: string}} Condition
 * @typedef {{name: string, top: string, kind: string, agent: string, managed: boolean,
 *            disabled: string, // what holds it back: itself, its group or clone; empty: nothing
 *            hosts: Map<string, Condition>, condition: Condition}} Service
 */

/** The worst first. @type {State[]} */
const GRAVITY = ['down', 'busy', 'fine'];

/** What an action in flight does to a service. @type {Record<string, string>} */
const DOING = {
  start: 'starting', stop: 'stopping', promote: 'promoting', demote: 'demoting', migrate_to: 'migrating', migrate_from: 'migrating',
};

/** @param {any} resource @returns {Condition} of an instance that is somewhere */
function conditionOf(resource) {
  if (resource.failed) {
    return { state: 'down', word: resource.blocked ? 'failed, blocked' : 'failed' };
  }
  if (resource.pending in DOING) {
    return { state: 'busy', word: DOING[resource.pending] };
  }
  return { state: 'fine', word: resource.role.toLowerCase() };
}

/**
 * One for each primitive; the instances of a clone are one.
 * @param {any} status @returns {Service[]}
 */
export function servicesOf(status) {
  /** @type {Map<string, Service>} */
  const services = new Map();
  /** @param {any} resource @param {any[]} above */
  const add = (resource, above) => {
    if (resource.children) {
      resource.children.forEach((/** @type {any} */ child) => add(child, [...above, resource]));
      return;
    }
    const name = baseOf(resource.id);
    const top = above[0] || resource;
    const disabled = baseOf([...above, resource].find((each) => each.target_role === 'Stopped')?.id || '');
    const service = services.get(name) || {
      name,
      top: top.id,
      kind: above.length ? `${top.kind} ${top.id}` : '',
      agent: resource.agent || '',
      managed: resource.managed,
      disabled,
      hosts: new Map(),
      condition: disabled ? { state: 'off', word: 'disabled' } : { state: 'down', word: 'stopped' },
    };
    services.set(name, service);
    const condition = conditionOf(resource);
    resource.nodes.forEach((/** @type {string} */ node) => service.hosts.set(node, condition));
    if (condition.state === 'busy' && !resource.nodes.length) {
      service.condition = condition;
    }
  };
  status.resources.forEach((/** @type {any} */ resource) => add(resource, []));
  for (const service of services.values()) {
    const [worst] = [...service.hosts.values()].sort((a, b) => GRAVITY.indexOf(a.state) - GRAVITY.indexOf(b.state));
    service.condition = worst || service.condition;
  }
  return [...services.values()];
}

/** @param {any} node @returns {Condition} */
export function hostCondition(node) {
  if (node.unclean) {
    return { state: 'down', word: node.online ? 'needs fencing' : 'unclean' };
  }
  if (!node.online) {
    return node.pending ? { state: 'busy', word: 'joining' } : { state: 'noted', word: 'offline' };
  }
  if (node.shutdown) {
    return { state: 'busy', word: 'shutting down' };
  }
  if (node.standby) {
    return { state: 'noted', word: 'standby' };
  }
  return node.maintenance ? { state: 'noted', word: 'maintenance' } : { state: 'fine', word: 'online' };
}

/**
 * Without the domain that all have in common.
 * @param {any[]} nodes @returns {Map<string, string>} by name
 */
export function shortNames(nodes) {
  const [first] = nodes;
  const domain = first?.name.replace(/^[^.]*/, '') || '';
  const shared = nodes.every(({ name }) => name.endsWith(domain) && !name.slice(0, -domain.length || undefined).includes('.'));
  return new Map(nodes.map(({ name }) => [name, domain && shared ? name.slice(0, -domain.length) : name]));
}
