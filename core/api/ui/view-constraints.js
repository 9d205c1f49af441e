// SPDX-License-Identifier: Apache-2.0
// All constraints.

import { changeButton } from './change.js';
import { addConstraintButton, editConstraintButton } from './constraint-form.js';
import { h } from './dom.js';
import { loaded } from './queries.js';
import { actions, empty, filter, heading, limited, matches, table, tag } from './widgets.js';

/** @param {Cluster} cluster @param {Constraint[]} all @returns {Content} */
export function constraintTable(cluster, all) {
  const rowOf = (/** @type {Constraint} */ each) => ({
    key: each.id,
    cells: [
      [each.text, each.expired && tag('expired'), h('p', { class: 'help' }, each.id)],
      each.type,
      each.options.map(tag),
      actions(editConstraintButton(cluster, each),
        changeButton('Delete', `Delete the constraint: ${each.text}`, ['constraint', 'delete', each.id], { class: 'danger' })),
    ],
  });
  return all.length === 0 ? empty('No constraints.')
    : limited('constraints', all, 50, (shown) => table(['Constraint', 'Type', 'Options', ''], shown.map(rowOf)));
}

/** @param {Cluster} cluster @param {Place} place @returns {Content} */
export function constraints(cluster, { query }) {
  const isMatch = (/** @type {Constraint} */ each) => (!query.type || each.type === query.type) && matches(query.search, [each.id, each.text]);
  return [
    heading('Constraints', 'Where resources run, which run together, and in which order they start.', addConstraintButton(cluster)),
    h('div', { class: 'filters' }, filter('search', 'Search by resource, node or ID'),
      filter('type', 'Type', [['', 'All types'], 'location', 'colocation', 'order', 'ticket'])),
    h('div', { class: 'card' }, loaded('/views/policy', (/** @type {Policy} */ policy) => constraintTable(cluster, policy.constraints.filter(isMatch)))),
  ];
}
