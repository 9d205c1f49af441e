// SPDX-License-Identifier: Apache-2.0
// The building blocks of all views.

import { h, redraw } from './dom.js';
import { address, place, setQuery } from './route.js';

/** Each severity has its own shape, so that no state depends on color. */
const SHAPES = {
  ok: 'M3 8.5l3.2 3.2L13 4.8',
  busy: 'M13 8a5 5 0 1 1-1.5-3.5M12 1.5v3.3H8.7',
  off: 'M4 8h8',
  info: 'M8 7.5V13M8 3.5v.1',
  warning: 'M8 3v6M8 12.6v.1',
  critical: 'M4 4l8 8M12 4l-8 8',
  chevron: 'M6 3.5L10.5 8 6 12.5',
};

/** @param {keyof typeof SHAPES} name */
export const icon = (name) => h('svg', { class: 'icon', viewBox: '0 0 16 16', 'aria-hidden': 'true' }, h('path', { d: SHAPES[name] }));

/** @param {Severity} severity */
export const marker = (severity) => h('span', { class: `marker ${severity}`, role: 'img', 'aria-label': severity }, icon(severity));

/** @param {Badge} state */
export const badge = ({ text, severity }) => h('span', { class: `badge ${severity}` }, icon(severity), text);

/** @param {string} text */
export const tag = (text) => h('span', { class: 'tag' }, text);

/** @param {...Content} content */
export const empty = (...content) => h('p', { class: 'empty' }, content);

/** @param {string} text */
export const notice = (text) => h('p', { class: 'notice', key: text }, text);

/** @param {'resource' | 'node'} view @param {string} name */
export const link = (view, name) => h('a', { href: address(view, name) }, name);

/**
 * The text is the default key, so that a redraw cannot turn the button under the focus into another one. A toggle passes its own key.
 * @param {string} text @param {() => void} onclick @param {Record<string, any>} [properties]
 */
export const button = (text, onclick, properties = {}) => h('button', { type: 'button', key: text, ...properties, onclick }, text);

/** @param {...Content} content */
export const actions = (...content) => h('div', { class: 'actions' }, content);

/** @param {Content} title @param {Content} subtitle @param {...Content} buttons */
export const heading = (title, subtitle, ...buttons) => h('div', { class: 'heading', key: 'heading' },
  h('div', {}, h('h1', {}, title), h('p', { class: 'quiet' }, subtitle)), actions(buttons));

/** @param {string} title @param {Content} content @param {Content} [aside] shown beside the title */
export const card = (title, content, aside) => h('section', { class: 'card', key: title, 'aria-label': title },
  h('div', { class: 'card-title' }, h('h2', {}, title), aside), content);

/**
 * On a phone, each row becomes a block, and the cells get their column's name as a label.
 * @param {string[]} columns @param {{key: string, cells: Content[]}[]} rows @param {string} [style]
 */
export const table = (columns, rows, style = '') => h('table', { class: style },
  h('thead', {}, h('tr', {}, columns.map((name) => h('th', { scope: 'col' }, name || h('span', { class: 'hidden' }, 'Actions'))))),
  h('tbody', {}, rows.map(({ key, cells }) => h('tr', { key },
    cells.map((cell, index) => h(index ? 'td' : 'th', index ? { 'data-label': columns[index] } : { scope: 'row' }, cell))))));

/** @type {Map<string, number>} */
const limits = new Map();
addEventListener('hashchange', () => limits.clear());

/**
 * Renders the first items, and a button for more.
 * @template T
 * @param {string} name @param {T[]} items @param {number} first @param {(shown: T[]) => Content} render @returns {Content}
 */
export function limited(name, items, first, render) {
  const limit = limits.get(name) || first;
  const showMore = () => {
    limits.set(name, limit + 100);
    redraw();
  };
  return [render(items.slice(0, limit)), items.length > limit && h('div', { class: 'more', key: `more ${name}` },
    h('span', { class: 'quiet' }, `${limit} of ${items.length.toLocaleString('en')} shown`), button('Show more', showMore))];
}

/** The URL selects the tab. @param {Record<string, () => Content>} panels by label @returns {Content} */
export function tabs(panels) {
  const { view, name, query } = place();
  const labels = Object.keys(panels);
  const chosen = labels.includes(query.tab) ? query.tab : labels[0];
  return [
    h('nav', { class: 'tabs', key: 'tabs', 'aria-label': 'Sections' },
      labels.map((tab) => h('a', { href: address(view, name, { tab }), 'aria-current': tab === chosen && 'page' }, tab))),
    h('div', { key: chosen }, panels[chosen]()),
  ];
}

/**
 * A control for one value of the URL's query.
 * @param {string} name @param {string} label @param {(string | string[])[]} [choices] values, or pairs of value and text; none: a search field
 */
export function filter(name, label, choices) {
  const value = place().query[name] || '';
  const oninput = (/** @type {Event} */ event) => setQuery({ [name]: /** @type {HTMLInputElement} */ (event.target).value });
  const common = { id: `filter-${name}`, 'data-value': value };
  const options = choices?.map((each) => (Array.isArray(each) ? each : [each, each]))
    .map(([own, text]) => h('option', { value: own, selected: own === value }, text));
  return h('div', { class: choices ? 'filter' : 'filter wide', key: name }, h('label', { for: common.id }, label),
    options ? h('select', { ...common, onchange: oninput }, options)
      : h('input', { ...common, oninput, type: 'search', value, autocomplete: 'off', spellcheck: 'false' }));
}

/** Whether the texts contain every word of a search. @param {string | undefined} search @param {string[]} texts */
export function matches(search, texts) {
  const text = search ? texts.join(' ').toLowerCase() : '';
  return !search || search.toLowerCase().split(/\s+/).every((word) => text.includes(word));
}
