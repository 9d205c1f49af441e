// SPDX-License-Identifier: Apache-2.0
// The operations of a resource.

import { changeButton } from './change.js';
import { h } from './dom.js';
import { edit } from './editor.js';
import { field, fields } from './form.js';
import { assignments } from './format.js';
import { viewPath } from './queries.js';
import { actions, button, card, empty, table } from './widgets.js';

/** @param {string} title @param {string[]} command @param {Values} initial @param {Parameter[]} options @param {import('./change.js').Basis} [basis] */
function editOperation(title, command, { name: action, ...initial }, options, basis) {
  const content = () => [
    field({ name: 'name', label: 'Operation', required: true, suggestions: ['monitor', 'start', 'stop', 'promote', 'demote'] }, action),
    fields(options.filter(({ name }) => name !== 'name' && name !== 'id'), initial),
  ];
  edit(title, {}, content, ({ name, ...values }) => ['resource', 'op', ...command, name, ...assignments(values)], basis);
}

/** @param {string} resource @param {ResourcePage} page */
export function operationsCard(resource, { operations, operation_options: options }) {
  const rows = operations.map(({ id, values, complete }) => {
    const { name, interval, timeout, ...others } = values;
    const pick = (/** @type {ResourcePage} */ page) => page.operations.find((each) => each.id === id)?.values;
    const basis = { path: viewPath('resource', resource), pick, seen: values };
    return { key: id, cells: [name, interval, timeout || 'default', assignments(others).join(' '), actions(
      complete ? button('Edit', () => editOperation(`Edit the ${name} operation of ${resource}`, ['replace', id], values, options, basis))
        : h('a', { class: 'button', href: '#configuration' }, 'Edit as YAML'),
      changeButton('Delete', `Delete the ${name} operation of ${resource}`, ['resource', 'op', 'remove', id], { class: 'danger' }))] };
  });
  return card('Operations',
    rows.length > 0 ? table(['Operation', 'Interval', 'Timeout', 'Options', ''], rows) : empty('This resource defines no operations.'),
    button('Add operation', () => editOperation(`Add an operation to ${resource}`, ['add', resource], { name: 'monitor' }, options)));
}
