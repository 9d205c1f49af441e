// SPDX-License-Identifier: Apache-2.0
// One service: how it is, why it is where it is, what can be done with it.

import { answer } from './answers.js';
import { changeButton } from './change.js';
import { servicesOf } from './cluster.js';
import { constraints, parametersForm } from './configure.js';
import { h } from './dom.js';
import { failureLine, failuresOf } from './now.js';
import { history } from './timeline.js';
import { address, baseOf, stated } from './words.js';

/** @param {any} status @param {string} name */
export function service(status, name) {
  const found = servicesOf(status).find((each) => each.name === name);
  if (!found) {
    return [h('h1', {}, name), h('p', {}, 'This resource is not in the cluster configuration.')];
  }
  const failures = failuresOf(status).filter((each) => baseOf(each.resource) === name);
  return [
    h('h1', { key: name }, name),
    h('p', {}, stated(found.condition.state, found.condition.word),
      found.hosts.size > 0 && [' on ', [...found.hosts.keys()].map((host, i) => [i > 0 && ', ', h('a', { href: address('host', host) }, host)])],
      h('span', { class: 'quiet' }, ` ${found.agent}`, found.kind && `, in ${found.kind}`)),
    failures.map((failure) => h('p', { class: 'notice' }, failureLine(failure))),
    h('div', { class: 'columns' },
      h('div', {},
        h('section', {}, h('h2', {}, 'Actions'), actions(status, found, failures.length > 0)),
        why(name),
        h('section', {}, h('h2', {}, 'Constraints'), constraints(found.top)),
        h('section', {}, h('h2', {}, 'Parameters'), parametersForm(found))),
      h('section', {}, h('h2', {}, 'Events'), history({ since: '-1day', limit: 20, about: name }))),
  ];
}

/** @param {any} status @param {import('./cluster.js').Service} found @param {boolean} failed */
function actions(status, found, failed) {
  const { name, top, disabled, hosts } = found;
  const others = status.nodes.filter((/** @type {any} */ node) => node.online && !hosts.has(node.name));
  const single = hosts.size === 1;
  /** @param {string} text @param {string[]} words @param {Record<string, any>} [properties] */
  const button = (text, words, properties) =>
    changeButton(text, words, { key: words.join(' '), title: `${name}: ${text.toLowerCase()}`, ...properties });
  const it = top === name ? '' : `${top} `;
  return h('div', { class: 'actions' },
    single && others.map((/** @type {any} */ node) => button(`Move ${it}to ${node.name}`, ['resource', 'move', top, node.name])),
    [...hosts.keys()].map((host) => button(`Ban ${it}from ${host}`, ['resource', 'ban', top, host])),
    button('Clear bans', ['resource', 'clear', top]),
    disabled ? button('Enable', ['resource', 'enable', disabled]) : button('Disable', ['resource', 'disable', name]),
    failed && button('Clean up failures', ['resource', 'cleanup', name]),
    button('Delete', ['resource', 'delete', name], { class: 'danger' }));
}

/** @param {string} name */
function why(name) {
  const { value, error } = answer(`/explain/${encodeURIComponent(name)}`);
  return h('section', {}, h('h2', {}, 'Placement'),
    !value && h('p', { class: 'quiet' }, error || 'Loading…'),
    value?.map((/** @type {any} */ one) => [
      h('p', {}, one.decision),
      h('dl', {}, one.nodes.map((/** @type {any} */ node) => [
        h('dt', {}, `${node.node}: ${node.allowed ? `score ${node.score}` : 'not allowed'}`),
        [node.condition, ...node.reasons].filter(Boolean).map((text) => h('dd', {}, text)),
      ])),
    ]));
}
