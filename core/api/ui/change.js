// SPDX-License-Identifier: Apache-2.0
// Shows a dry run of each change before "Apply". If another user changes the cluster first, it shows a new dry run.

import { carryOut, plan, Refusal } from './api.js';
import { h, show } from './dom.js';
import { live } from './live.js';

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('dialog'));
const told = /** @type {HTMLElement} */ (document.getElementById('told'));

/** As a shell wants to read it. @param {string} word */
const quoted = (word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** @param {string[]} words */
export const commandOf = (words) => ['mainstay', ...words.map(quoted)].join(' ');

/**
 * A button for a command.
 * @param {string} text @param {string[]} words
 * @param {Record<string, any>} [properties] `title`: what the plan is headed, where that is not the text
 */
export const changeButton = (text, words, { title = text, ...properties } = {}) =>
  h('button', { type: 'button', ...properties, onclick: () => propose(title, words) }, text);

/** @type {ReturnType<typeof setTimeout> | undefined} */
let silence;

/** Says something once, also to those who do not see it. @param {string} text */
export function tell(text) {
  told.textContent = text;
  clearTimeout(silence);
  silence = setTimeout(() => { told.textContent = ''; }, 8000);
}

/**
 * A change that somebody thinks about. `key` names it, so that it is done once however often it is asked for.
 * `unsure`: it was sent, and perhaps done.
 * @typedef {{title: string, words: string[], done: () => void, key: string, planned: import('./api.js').Plan | null,
 *            notice: string, doing: '' | 'plan' | 'change', unsure: boolean}} Proposal
 */

/** The one in the dialog. Answers to others come late. @type {Proposal | null} */
let current = null;

function leave() {
  current = null;
  dialog.close();
}

// By the Escape key. The event comes late: the next one may be shown already.
dialog.addEventListener('close', () => { current = dialog.open ? current : null; });
addEventListener('logged-out', leave);

/**
 * Shows what a command would do, and does it when that is wanted.
 * @param {string} title @param {string[]} words @param {() => void} [done]
 */
export function propose(title, words, done = () => {}) {
  current = { title, words, done, key: newKey(), planned: null, notice: '', doing: '', unsure: false };
  told.textContent = '';
  dialog.replaceChildren();
  render(current);
  dialog.showModal();
  makePlan(current);
}

/** @param {Proposal} proposal */
function render(proposal) {
  if (proposal !== current) {
    return;
  }
  const { title, words, planned, notice, doing } = proposal;
  show(dialog,
    h('h2', { id: 'dialog-title' }, title),
    h('p', {}, h('code', {}, commandOf(words))),
    notice && h('p', { class: 'notice', role: 'alert', key: 'notice' }, notice),
    h('div', { 'aria-live': 'polite' }, doing === 'plan' && h('p', {}, 'Dry run in progress…'), planned && planView(planned)),
    h('form', { onsubmit: (/** @type {SubmitEvent} */ event) => { event.preventDefault(); carry(proposal, event); } },
      planned && h('label', { key: 'reason' }, 'Reason for the audit log (optional)',
        h('input', { name: 'reason', autocomplete: 'off', maxlength: 200 })),
      h('div', { class: 'actions' },
        h('button', { type: 'submit', class: 'primary', disabled: doing || !planned }, doing === 'change' ? 'Applying…' : 'Apply'),
        h('button', { type: 'button', onclick: leave }, doing === 'change' ? 'Close' : 'Cancel'))));
}

/** @param {Proposal} proposal */
async function makePlan(proposal) {
  proposal.doing = 'plan';
  proposal.planned = null;
  render(proposal);
  try {
    proposal.planned = await plan(proposal.words);
  } catch (error) {
    proposal.notice = reasonOf(error);
  }
  proposal.doing = '';
  render(proposal);
}

/** @param {Proposal} proposal @param {SubmitEvent} event */
async function carry(proposal, event) {
  const { title, words, planned, key, done } = proposal;
  if (!planned || proposal.doing) {
    return;
  }
  const reason = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('reason') || '');
  proposal.doing = 'change';
  proposal.notice = '';
  render(proposal);
  try {
    const answer = await carryOut(words, planned, reason, key, live.silence.signal);
    tell([`Done: ${title}.`, ...answer.messages, ...answer.warnings].join('\n'));
    if (proposal === current) {
      leave();
      done();
    }
  } catch (error) {
    proposal.doing = '';
    refuse(proposal, error);
  }
}

/** @param {Proposal} proposal @param {unknown} error */
function refuse(proposal, error) {
  const status = error instanceof Refusal ? error.status : 0;
  const isStale = status === 409 || status === 412; // the cluster is another one than the plan was made for
  const isLost = status === 0 || status > 501;
  const outcome = isStale && proposal.unsure ? '. The cause may be your previous request, whose response was lost.'
    : isStale ? '. Your change was not applied.'
      : isLost ? '. The change may have been applied. You can retry safely: it is applied only once.' : '';
  proposal.notice = (isStale ? /** @type {Refusal} */ (error).message : reasonOf(error)) + outcome;
  proposal.unsure = isLost;
  if (proposal !== current) {
    tell(`${proposal.title}: ${proposal.notice}`);
  } else if (isStale) {
    proposal.notice += ' Review the new dry run:';
    proposal.key = newKey();
    makePlan(proposal);
  } else {
    render(proposal);
  }
}

/** @param {unknown} error */
function reasonOf(error) {
  const text = error instanceof Error ? error.message : String(error);
  return error instanceof Refusal && error.fix ? `${text} (${error.fix})` : text;
}

/** @param {import('./api.js').Plan} planned */
function planView({ sentences, warnings, summary, steps }) {
  const lines = steps ? steps.map((step) => step.text) : sentences;
  return [
    summary && lines.length > 1 ? h('p', {}, summary) : [],
    warnings.map((text) => h('p', { class: 'notice' }, text)),
    h('ul', { class: 'plan' }, (lines.length ? lines : ['No resource would start, stop or move.']).map((text) => h('li', {}, text))),
  ];
}

const newKey = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
