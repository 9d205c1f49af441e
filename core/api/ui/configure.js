// SPDX-License-Identifier: Apache-2.0
// Changing the configuration: a service's parameters and constraints, the cluster's options, any command.

import { answer } from './answers.js';
import { changeButton, propose, tell } from './change.js';
import { servicesOf } from './cluster.js';
import { configuration, constraintsOf, parametersOf, propertiesOf } from './configuration.js';
import { h } from './dom.js';
import { changes, fields, submitted } from './form.js';
import { live } from './live.js';

/** @param {import('./cluster.js').Service} service */
export function parametersForm({ name, agent }) {
  const described = answer(`/agents/${encodeURIComponent(agent)}`, Infinity);
  const { cib, error } = configuration();
  const missing = described.error || error;
  if (!described.value || !cib) {
    return h('p', { class: 'quiet' }, missing || 'Loading agent metadata…');
  }
  const { parameters } = described.value;
  if (!parameters.length) {
    return h('p', { class: 'quiet' }, `${agent} has no parameters.`);
  }
  const current = parametersOf(cib, name);
  const kind = agent.startsWith('stonith:') ? 'stonith' : 'resource';
  return h('form', { key: `parameters ${name}`, onsubmit: (/** @type {SubmitEvent} */ event) => {
    const words = changes(submitted(event).form, parameters, current);
    change(`Update ${name}`, [kind, 'update', name], words);
  } }, fields(parameters, current), h('button', { type: 'submit' }, 'Update…'));
}

/** @param {string} title @param {string[]} words @param {string[]} values */
function change(title, words, values) {
  if (values.length) {
    propose(title, [...words, ...values]);
  } else {
    tell('No changes to apply.');
  }
}

/** @type {{text: string, hosts?: boolean, words: (name: string, other: string) => string[]}[]} */
const RULES = [
  { text: 'prefers node', hosts: true, words: (name, other) => ['constraint', 'location', name, 'prefers', other] },
  { text: 'avoids node', hosts: true, words: (name, other) => ['constraint', 'location', name, 'avoids', other] },
  { text: 'is colocated with', words: (name, other) => ['constraint', 'colocation', 'add', name, 'with', other] },
  { text: 'starts after', words: (name, other) => ['constraint', 'order', other, 'then', name] },
];

/** @param {string} name of the outermost resource */
export function constraints(name) {
  const { cib, error } = configuration();
  const { status } = live;
  const hosts = status.nodes.map((/** @type {any} */ node) => node.name);
  const others = [...new Set(servicesOf(status).map((service) => service.top))].filter((top) => top !== name);
  return [
    !cib && h('p', { class: 'quiet' }, error || 'Loading…'),
    h('ul', { class: 'plain' }, cib && constraintsOf(cib, name).map(({ id, text }) => h('li', { key: id }, h('span', {}, text),
      changeButton('Remove', ['constraint', 'delete', id], { 'aria-label': `Remove: ${text}` })))),
    h('form', { class: 'inline', onsubmit: (/** @type {SubmitEvent} */ event) => {
      const [index, other] = submitted(event).said.rule.split(' ');
      const { text, words } = RULES[Number(index)];
      propose(`${name} ${text} ${other}`, words(name, other));
    } }, h('label', {}, `${name} `, h('select', { name: 'rule' }, RULES.map((rule, index) =>
      h('optgroup', { label: `${rule.text}…` }, (rule.hosts ? hosts : others).map((/** @type {string} */ other) =>
        h('option', { value: `${index} ${other}` }, `${rule.text} ${other}`)))))),
    h('button', { type: 'submit' }, 'Add…')),
  ];
}

export function options() {
  const known = answer('/options', Infinity);
  const { cib, error } = configuration();
  if (!known.value || !cib) {
    return [h('h1', {}, 'Cluster properties'), h('p', { class: 'quiet' }, known.error || error || 'Loading…')];
  }
  const current = propertiesOf(cib);
  const used = known.value.filter((/** @type {any} */ option) => option.used)
    .map((/** @type {any} */ option) => (option.older_name in current ? { ...option, name: option.older_name } : option));
  return [
    h('h1', {}, 'Cluster properties'),
    h('form', { key: 'options', onsubmit: (/** @type {SubmitEvent} */ event) =>
      change('Update cluster properties', ['property', 'set'], changes(submitted(event).form, used, current)) },
    fields(used, current), h('button', { type: 'submit' }, 'Update…')),
  ];
}

/** Words as a shell reads them, without its other tricks. @param {string} line */
const split = (line) => [...line.matchAll(/(?:'[^']*'|"[^"]*"|[^\s'"])+/g)]
  .map(([word]) => word.replaceAll(/'([^']*)'|"([^"]*)"/g, (_, single, double) => single ?? double));

export const setUp = () => [
  h('h1', {}, 'Setup'),
  h('ul', { class: 'plain' },
    h('li', {}, h('a', { class: 'button', href: '#new' }, 'Create a resource')),
    h('li', {}, h('a', { class: 'button', href: '#new/stonith' }, 'Add a fence device')),
    h('li', {}, h('a', { class: 'button', href: '#options' }, 'Cluster properties'))),
  h('h2', {}, 'Run a command'),
  h('form', { onsubmit: (/** @type {SubmitEvent} */ event) => {
    const words = split(submitted(event).said.line);
    propose('Run command', words[0] === 'mainstay' || words[0] === 'pcs' ? words.slice(1) : words);
  } },
  h('div', { class: 'field' }, h('label', { for: 'line' }, 'mainstay'),
    h('input', { id: 'line', name: 'line', required: true, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
      placeholder: 'resource group add web VIP Web' })),
  h('button', { type: 'submit', class: 'primary' }, 'Preview…')),
];
