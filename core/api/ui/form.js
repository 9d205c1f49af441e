// SPDX-License-Identifier: Apache-2.0
// Form fields, also those that are generated from the metadata of agents and options.

import { announce, propose } from './change.js';
import { h } from './dom.js';
import { actions, notice } from './widgets.js';

/** Settings that are shown even if they are optional and not set. */
const COMMON = new Set(['ip', 'cidr_netmask', 'nic', 'username', 'password', 'plug', 'lanplus', 'pcmk_host_list', 'configfile',
  'resource-stickiness', 'migration-threshold', 'failure-timeout', 'priority', 'is-managed', 'interval', 'timeout', 'on-fail', 'role',
  'stonith-enabled', 'stonith-action', 'stonith-timeout', 'no-quorum-policy', 'maintenance-mode', 'symmetric-cluster',
  'placement-strategy', 'start-failure-is-fatal', 'priority-fencing-delay']);

export const ID_PATTERN = '[A-Za-z_][\\w.\\-]*';

/** @typedef {Parameter & {label?: string, suggestions?: string[], pattern?: string}} Field */

/** @param {Field} definition @param {string} [value] */
export function field(definition, value = '') {
  const { name, label = name, required, suggestions, pattern } = definition;
  const id = `field-${encodeURIComponent(name)}`;
  const help = definition.title || definition.help;
  const choices = definition.type === 'boolean' ? ['true', 'false'] : definition.values || [];
  const common = { name, id, required, 'aria-describedby': help ? `${id}-help` : null };
  const unset = definition.default ? `Default (${definition.default})` : 'Not set';
  return h('div', { class: 'field', key: name },
    h('label', { for: id }, label, required && h('span', { class: 'quiet' }, ' required')),
    choices.length > 0
      ? h('select', common, [...new Set([...(required && value ? [] : ['']), ...choices, value])]
        .map((each) => h('option', { value: each, selected: each === value, key: each }, each || unset)))
      : h('input', { ...common, value, pattern, placeholder: definition.default, list: suggestions && `${id}-list`, autocapitalize: 'off',
        spellcheck: 'false', ...(/passw(or)?d$/.test(name) ? { type: 'password', autocomplete: 'new-password' } : { autocomplete: 'off' }) }),
    suggestions && h('datalist', { id: `${id}-list` }, suggestions.map((each) => h('option', { value: each }))),
    help && h('p', { class: 'help', id: `${id}-help` }, help));
}

/**
 * The required, common and already set parameters, followed by the others behind a click.
 * @param {Parameter[]} known @param {Values} [values] @returns {Content}
 */
export function fields(known, values = {}) {
  const isSet = (/** @type {string} */ name) => Object.hasOwn(values, name);
  // An option keeps the name under which it is set, and otherwise has the name that pcs uses.
  const all = known.map((each) => (each.alias && !isSet(each.name) && (isSet(each.alias) || each.alias.startsWith('stonith'))
    ? { ...each, name: each.alias } : each)).filter((each) => isSet(each.name) || !each.deprecated);
  all.push(...Object.keys(values).filter((name) => !all.some((each) => each.name === name)).map((name) => ({ name })));
  const rest = all.length <= 8 ? [] : all.filter((each) => !each.required && !isSet(each.name) && !COMMON.has(each.name));
  return [
    all.filter((each) => !rest.includes(each)).map((each) => field(each, isSet(each.name) ? values[each.name] : '')),
    rest.length > 0 && h('details', { key: 'more' }, h('summary', {}, `Advanced (${rest.length})`), rest.map((each) => field(each))),
  ];
}

/** @param {HTMLFormElement} form */
export const valuesOf = (form) => /** @type {Values} */ (Object.fromEntries(new FormData(form)));

/** @param {Event} event */
export function submitted(event) {
  event.preventDefault();
  return valuesOf(/** @type {HTMLFormElement} */ (event.target));
}

/** The values that each form showed when the user began to edit it. @type {WeakMap<EventTarget, Values>} */
const seenIn = new WeakMap();

/**
 * Sends only the changed values, so masked secrets and other users' changes stay as they are.
 * @param {string} title @param {string[]} command is followed by NAME=VALUE @param {Parameter[]} known @param {Settings} settings
 * @param {{path: string, pick: (view: any) => Settings}} source of the settings
 */
export function settingsForm(title, command, known, { values, complete }, source) {
  const formOf = (/** @type {Event} */ event) => /** @type {HTMLFormElement} */ (event.currentTarget);
  const oninput = (/** @type {Event} */ event) => seenIn.has(formOf(event)) || seenIn.set(formOf(event), values);
  const onreset = (/** @type {Event} */ event) => seenIn.delete(formOf(event));
  const onsubmit = (/** @type {Event} */ event) => {
    const form = formOf(event);
    // An input field drops line breaks, which is not a change by the user.
    const changes = Object.entries(submitted(event)).filter(([name, value]) => value !== (values[name] ?? '').replace(/[\r\n]/g, ''));
    const changedIn = (/** @type {Values} */ all) => changes.map(([name]) => all[name]);
    if (changes.length > 0) {
      propose(title, { args: [...command, ...changes.map((pair) => pair.join('='))] }, () => form.reset(),
        { path: source.path, pick: (view) => changedIn(source.pick(view).values), seen: changedIn(seenIn.get(form) ?? values) });
    } else {
      announce('No value has changed.');
    }
  };
  return h('form', { class: 'settings', key: title, novalidate: true, oninput, onreset, onsubmit },
    !complete && notice('Rules, a template or further sets also determine these values. The Configuration page shows all of them.'),
    fields(known, values),
    actions(h('button', { type: 'submit', class: 'primary' }, 'Preview'), h('button', { type: 'reset' }, 'Reset')));
}
