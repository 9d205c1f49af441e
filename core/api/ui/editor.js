// SPDX-License-Identifier: Apache-2.0
// A form in a dialog. It stays open below the plan, so that a refused change keeps its input.

import { propose } from './change.js';
import { h, show } from './dom.js';
import { submitted, valuesOf } from './form.js';
import { actions, button } from './widgets.js';

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('editor'));
const close = () => dialog.close();
addEventListener('logged-out', close);
addEventListener('hashchange', close);
dialog.addEventListener('close', () => dialog.open || dialog.replaceChildren());

/**
 * @param {string} title @param {Values} initial
 * @param {(values: Values) => Content} content renders the fields; it is called again after each input
 * @param {(values: Values) => string[]} toArguments
 * @param {import('./change.js').Basis} [basis] the object that the form replaces
 */
export function edit(title, initial, content, toArguments, basis) {
  /** @param {Values} values */
  const render = (values) => {
    const update = (/** @type {Event} */ event) => render({ ...values, ...valuesOf(/** @type {HTMLFormElement} */ (event.currentTarget)) });
    const onsubmit = (/** @type {Event} */ event) => propose(title, { args: toArguments(submitted(event)) }, close, basis);
    show(dialog, h('form', { class: 'sheet', oninput: update, onchange: update, onsubmit },
      h('h2', { id: 'editor-title' }, title),
      h('div', { class: 'sheet-body columns' }, content(values)),
      h('div', { class: 'sheet-footer' }, actions(button('Cancel', close), h('button', { type: 'submit', class: 'primary' }, 'Preview')))));
  };
  dialog.replaceChildren();
  render(initial);
  dialog.showModal();
}
