// SPDX-License-Identifier: Apache-2.0
// The form that creates or edits a constraint.

import { h } from './dom.js';
import { edit } from './editor.js';
import { field, ID_PATTERN } from './form.js';
import { assignments, namesIn } from './format.js';
import { button } from './widgets.js';

const ROLES = ['Started', 'Promoted', 'Unpromoted'];
const ACTIONS = ['start', 'promote', 'demote', 'stop'];
const RESOURCE_FIELDS = ['rsc', 'with-rsc', 'first', 'then'];
const SET_OPTIONS = ['sequential', 'require-all', 'role', 'action'];

/** By the name of the attribute in the CIB. @type {Record<string, Omit<import('./form.js').Field, 'name'>>} */
const FIELDS = {
  rsc: { label: 'Resource', required: true },
  'with-rsc': { label: 'With resource', required: true },
  first: { label: 'First resource', required: true },
  then: { label: 'Then resource', required: true },
  node: { label: 'Node', required: true },
  ticket: { label: 'Ticket', required: true },
  rule: { label: 'Rule', required: true, help: 'Such as: rack eq 1 and defined pingd' },
  role: { label: 'Role', values: ROLES },
  'rsc-role': { label: 'Role', values: ROLES },
  'with-rsc-role': { label: 'With role', values: ROLES },
  action: { label: 'Action', values: ACTIONS },
  'first-action': { label: 'First action', values: ACTIONS, default: 'start' },
  'then-action': { label: 'Then action', values: ACTIONS, default: 'the first action' },
  score: { label: 'Score', default: 'INFINITY', suggestions: ['INFINITY', '100', '-100', '-INFINITY'], pattern: '[+\\-]?(\\d+|INFINITY)',
    help: 'A number is a preference. INFINITY outweighs all preferences, and -INFINITY forbids.' },
  'score-attribute': { label: 'Attribute as score', help: 'A node attribute that replaces the score' },
  'resource-discovery': { label: 'Probes', values: ['always', 'never', 'exclusive'], default: 'always' },
  'node-attribute': { label: 'Shared node attribute', default: '#uname' },
  influence: { label: 'Influence', type: 'boolean', help: 'Whether the resource can make the other one move' },
  kind: { label: 'Kind', values: ['Mandatory', 'Optional', 'Serialize'], default: 'Mandatory' },
  symmetrical: { label: 'Stop in reverse order', type: 'boolean', default: 'true' },
  sequential: { label: 'Sequential', type: 'boolean', default: 'true' },
  'require-all': { label: 'Require all', type: 'boolean', default: 'true' },
  'loss-policy': { label: 'Loss policy', values: ['stop', 'demote', 'freeze', 'fence'], default: 'stop' },
  id: { label: 'ID', default: 'generated', pattern: ID_PATTERN },
};

/** Sets have only the options of the whole constraint here. @type {Record<string, {fields: string[], args?: (values: Values) => string[]}>} */
const TYPES = {
  location: {
    fields: ['rsc', 'role', 'node', 'score', 'resource-discovery'],
    args: ({ id, rsc, node, ...rest }) => ['add', id || ['location', rsc, rest.role, node].filter(Boolean).join('-').replace(/[^\w.-]/g, ''),
      rsc, node, ...assignments(rest)],
  },
  'location rule': {
    fields: ['rsc', 'role', 'rule', 'score', 'score-attribute', 'resource-discovery'],
    args: ({ id, rsc, rule, role, ...rest }) =>
      [rsc, 'rule', ...assignments({ 'constraint-id': id, role: role === 'Started' ? '' : role, ...rest }), rule],
  },
  colocation: {
    fields: ['rsc', 'rsc-role', 'with-rsc', 'with-rsc-role', 'score', 'node-attribute', 'influence'],
    args: ({ rsc, 'rsc-role': role, 'with-rsc': other, 'with-rsc-role': otherRole, ...rest }) =>
      ['add', role, rsc, 'with', otherRole, other, ...assignments(rest)],
  },
  'colocation set': { fields: ['score', 'influence'] },
  order: {
    fields: ['first', 'first-action', 'then', 'then-action', 'kind', 'symmetrical', 'require-all'],
    args: ({ first, 'first-action': action, then, 'then-action': next, ...rest }) =>
      [action, first, 'then', next || action, then, ...assignments(rest)],
  },
  'order set': { fields: ['kind', 'symmetrical'] },
  ticket: {
    fields: ['rsc', 'rsc-role', 'ticket', 'loss-policy'],
    args: ({ ticket, 'rsc-role': role, rsc, ...rest }) => ['add', ticket, role, rsc, ...assignments(rest)],
  },
  'ticket set': { fields: ['ticket', 'loss-policy'] },
};

/** The prefixes of the fields of all sets up to the last one with resources, and of one empty set. @param {Values} values */
function setPrefixes(values) {
  const used = Object.keys(values).filter((name) => name.endsWith('.resources') && values[name]).map((name) => parseInt(name, 10));
  return Array.from({ length: Math.max(0, ...used) + 1 }, (_, index) => `${index + 1}.`);
}

/** @param {Values} values @param {string[]} names @param {string} [prefix] @returns {Values} */
const pick = (values, names, prefix = '') => Object.fromEntries(names.map((name) => [name, (values[prefix + name] || '').trim()]));

/** @param {string} type @param {Values} values the arguments after "constraint" */
function definition(type, values) {
  const { fields, args } = TYPES[type];
  const own = pick(values, [...fields, 'id']);
  const sets = setPrefixes(values).filter((prefix) => values[`${prefix}resources`])
    .flatMap((prefix) => ['set', ...namesIn(values[`${prefix}resources`]), ...assignments(pick(values, SET_OPTIONS, prefix))]);
  const options = assignments(own);
  return [type.split(' ')[0], ...(args ? args(own) : [...sets, options.length > 0 ? 'setoptions' : '', ...options])].filter(Boolean);
}

/** @param {Cluster} cluster @param {string} type @param {Values} values @returns {Content} */
function definitionFields(cluster, type, values) {
  const suggestions = cluster.resources.map(({ id }) => id);
  const choices = (/** @type {string} */ name) =>
    (name === 'node' ? { values: cluster.nodes.map((node) => node.name) } : RESOURCE_FIELDS.includes(name) && { suggestions });
  const setFields = (/** @type {string} */ prefix, /** @type {number} */ index) => h('fieldset', { key: prefix },
    field({ name: `${prefix}resources`, label: `Resources of set ${index + 1}`, required: index === 0, help: 'Separated by blanks' },
      values[`${prefix}resources`]),
    values[`${prefix}resources`] && SET_OPTIONS.map((name) => field({ ...FIELDS[name], name: prefix + name }, values[prefix + name])));
  return [!TYPES[type].args && setPrefixes(values).map(setFields),
    TYPES[type].fields.map((name) => field({ ...FIELDS[name], ...choices(name), name }, values[name]))];
}

/** @param {Cluster} cluster @param {string} [resource] fills the first field */
export const addConstraintButton = (cluster, resource = '') => button('Add constraint', () => edit('Add a constraint',
  { type: 'location', rsc: resource, then: resource },
  (values) => [
    field({ name: 'type', label: 'Type', required: true, values: Object.keys(TYPES),
      help: values.type === 'location' ? 'It replaces a constraint with the same resource, role and node.' : '' }, values.type),
    field({ ...FIELDS.id, name: 'id' }),
    definitionFields(cluster, values.type, values),
  ],
  (values) => ['constraint', ...definition(values.type, values)]), { class: 'primary' });

/** A constraint with parts that the form lacks is edited as YAML, so that no part is lost. @param {Cluster} cluster @param {Constraint} constraint */
export function editConstraintButton(cluster, constraint) {
  const { id, type: base, sets, complete, values: { 'rsc-pattern': pattern, ...values } } = constraint;
  const type = base + (sets.length > 0 ? ' set' : '') + (values.rule ? ' rule' : '');
  const covers = (/** @type {string[]} */ names, /** @type {Values} */ given) => Object.keys(given).every((name) => names.includes(name));
  if (!complete || !TYPES[type] || !covers(TYPES[type].fields, values) || !sets.every(({ options }) => covers(SET_OPTIONS, options))) {
    return h('a', { class: 'button', href: '#configuration' }, 'Edit as YAML');
  }
  const ofSets = sets.flatMap(({ resources, options }, index) =>
    Object.entries({ ...options, resources: resources.join(' ') }).map(([name, value]) => [`${index + 1}.${name}`, value]));
  // In the CIB, a missing score is 0. In the form, it is INFINITY.
  const initial = { ...(base === 'colocation' && { score: '0' }), ...values, ...(pattern && { rsc: `regexp%${pattern}` }), ...Object.fromEntries(ofSets) };
  return button('Edit', () => edit(`Edit the constraint ${id}`, initial, (typed) => definitionFields(cluster, type, typed),
    (typed) => ['constraint', 'replace', id, ...definition(type, { ...typed, id })],
    { path: '/views/policy', pick: (/** @type {Policy} */ policy) => policy.constraints.find((each) => each.id === id), seen: constraint }));
}
