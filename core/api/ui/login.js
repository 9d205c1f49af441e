// SPDX-License-Identifier: Apache-2.0
import { logIn } from './api.js';
import { h } from './dom.js';
import { submitted } from './form.js';

let refused = '';
let busy = false;

/** @param {() => void} again shows the view anew @param {() => void} done */
export function login(again, done) {
  /** @param {SubmitEvent} event */
  const send = async (event) => {
    const values = submitted(event);
    busy = true;
    refused = '';
    again();
    try {
      await logIn(values.user, values.password);
      done();
    } catch (error) {
      refused = error instanceof Error ? error.message : String(error);
    }
    busy = false;
    again();
  };
  return h('section', { class: 'card login', key: 'login' },
    h('h1', {}, 'Log in'),
    h('p', { class: 'quiet' }, `Use a system account on ${location.hostname}: hacluster or another member of the group haclient.`),
    h('form', { onsubmit: send },
      h('div', { class: 'field' }, h('label', { for: 'user' }, 'User'),
        h('input', { id: 'user', name: 'user', value: 'hacluster', required: true, autocomplete: 'username',
          autocapitalize: 'off', spellcheck: 'false' })),
      h('div', { class: 'field' }, h('label', { for: 'password' }, 'Password'),
        h('input', { id: 'password', name: 'password', type: 'password', required: true, autocomplete: 'current-password' })),
      refused && h('p', { class: 'notice', role: 'alert', key: 'refused' }, refused),
      h('button', { type: 'submit', class: 'primary', disabled: busy }, busy ? 'Logging in…' : 'Log in')));
}
