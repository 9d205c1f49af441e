// SPDX-License-Identifier: Apache-2.0
// Forms that are made of meta-data: agents' parameters, the cluster's options.

import { h } from './dom.js';

/**
 * @typedef {{name: string, title?: string, help?: string, description?: string, type: string, default: string,
 *            values: string[], required?: boolean, deprecated?: boolean}} Parameter
 */

/** Fence agents call none of these required, and hardly one works without them. */
const USUAL = ['ip', 'username', 'password', 'plug', 'pcmk_host_list'];

/**
 * What must be said or is said already first, the rest behind a click.
 * @param {Parameter[]} parameters @param {Record<string, string>} [current]
 */
export function fields(parameters, current = {}) {
  const fencing = parameters.some((each) => each.name === 'pcmk_host_list');
  const isFirst = (/** @type {Parameter} */ each) => each.required || each.name in current || (fencing && USUAL.includes(each.name));
  const rest = parameters.filter((each) => !isFirst(each) && !each.deprecated);
  return [
    parameters.filter(isFirst).map((each) => field(each, current[each.name])),
    rest.length > 0 && h('details', { key: 'more' }, h('summary', {}, `More options (${rest.length})`), rest.map((each) => field(each))),
  ];
}

/** @param {Parameter} parameter @param {string} [value] */
function field(parameter, value = '') {
  const { name, required } = parameter;
  const about = parameter.help || parameter.description || parameter.title || '';
  const help = `help-${name}`;
  const common = { name, id: `field-${name}`, required: required && !value, 'aria-describedby': about && help };
  const words = parameter.type === 'boolean' ? ['true', 'false'] : parameter.values;
  return h('div', { class: 'field', key: name },
    h('label', { for: `field-${name}` }, name, required && h('span', { class: 'quiet' }, ' required')),
    words.length
      ? h('select', common, [...new Set(['', value, ...words])].map((word) => h('option', { value: word, selected: word === value },
        word || (parameter.default ? `not set (default: ${parameter.default})` : 'not set'))))
      : h('input', { ...common, value, placeholder: parameter.default, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
        type: /passw/.test(name) ? 'password' : 'text' }),
    about && h('p', { class: 'help', id: help }, about));
}

/**
 * NAME=VALUE for what is another one now.
 * @param {HTMLFormElement} form @param {Parameter[]} parameters @param {Record<string, string>} [current]
 */
export function changes(form, parameters, current = {}) {
  const said = new FormData(form);
  return parameters.filter(({ name }) => said.has(name) && String(said.get(name)) !== (current[name] || ''))
    .map(({ name }) => `${name}=${said.get(name)}`);
}

/** What a form says, by field. @param {SubmitEvent} event */
export function submitted(event) {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.target);
  return { form, said: /** @type {Record<string, string>} */ (Object.fromEntries(new FormData(form))) };
}
