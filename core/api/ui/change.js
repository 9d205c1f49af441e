// SPDX-License-Identifier: Apache-2.0
// Shows the plan of each change before "Apply". If the cluster changes first, it shows a new plan.

import { apply, errorText, get, plan, Refusal } from './api.js';
import { h, show } from './dom.js';
import { commandLine } from './format.js';
import { live } from './live.js';
import { planView } from './plan.js';
import { actions, button, notice } from './widgets.js';

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('dialog'));
const toast = /** @type {HTMLElement} */ (document.getElementById('toast'));

/** @param {string} text @param {string} title of the plan @param {string[]} args @param {Record<string, any>} [properties] */
export const changeButton = (text, title, args, properties) => button(text, () => propose(title, { args }), properties);

let toastTimer = 0;

/** Shows a message for a moment. Screen readers read it aloud. @param {string} text */
export function announce(text) {
  toast.textContent = text;
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => { toast.textContent = ''; }, 8000);
}

/**
 * The part of a view that the user saw in a form. The change is refused if that part is now different.
 * @typedef {{path: string, pick: (view: any) => unknown, seen: unknown}} Basis
 */

/**
 * @typedef {object} Proposal
 * @property {string} title
 * @property {import('./api.js').Command} command
 * @property {() => void} done
 * @property {Basis} [basis]
 * @property {string} key the idempotency key
 * @property {Plan | string | null} [result] as plan() returns it; undefined while there is none
 * @property {string} error
 * @property {'' | 'plan' | 'apply'} pending
 * @property {boolean} unsure the response was lost, so the change may have been applied
 */

/** The proposal in the dialog. Responses for others are late. @type {Proposal | null} */
let current = null;

function close() {
  current = null;
  dialog.close();
}

// The event of the Escape key can arrive after the next proposal has opened.
dialog.addEventListener('close', () => { current = dialog.open ? current : null; });
addEventListener('logged-out', close);

/** @param {string} title @param {import('./api.js').Command} command @param {() => void} [done] called after a success @param {Basis} [basis] */
export function propose(title, command, done = () => {}, basis = undefined) {
  current = { title, command, done, basis, key: '', error: '', pending: '', unsure: false };
  toast.textContent = '';
  dialog.replaceChildren();
  requestPlan(current);
  dialog.showModal();
}

/** @param {Proposal['result']} result @returns {Content} */
function resultView(result) {
  if (typeof result === 'string') {
    return h('pre', { class: 'output' }, result || 'The command has no output.');
  }
  return result === null ? notice('This command has no dry run. Apply runs it immediately.') : result && planView(result);
}

/** @param {Proposal} proposal */
function render(proposal) {
  if (proposal !== current) {
    return;
  }
  const { title, command, result, error, pending } = proposal;
  const isOutput = typeof result === 'string';
  show(dialog, h('form', { class: 'sheet', onsubmit: (/** @type {Event} */ event) => send(proposal, event) },
    h('h2', { id: 'dialog-title' }, title),
    h('div', { class: 'sheet-body', tabindex: 0, role: 'group', 'aria-label': 'Plan' },
      error && h('p', { class: 'notice critical', role: 'alert', key: 'error' }, error),
      h('div', { 'aria-live': 'polite', key: 'plan' }, pending === 'plan' && h('p', {}, 'Dry run in progress…'), resultView(result)),
      h('p', { class: 'command' }, h('code', {}, commandLine(command.args)))),
    h('div', { class: 'sheet-footer' },
      !isOutput && h('label', { key: 'reason' }, 'Reason for the audit log (optional)',
        h('input', { name: 'reason', autocomplete: 'off', maxlength: 200 })),
      actions(button(pending === 'apply' || isOutput ? 'Close' : 'Cancel', close, { key: 'close' }),
        !isOutput && h('button', { type: 'submit', class: 'primary', disabled: pending !== '' || result === undefined },
          pending === 'apply' ? 'Applying…' : 'Apply')))));
}

/** @param {Proposal} proposal */
async function requestPlan(proposal) {
  Object.assign(proposal, { pending: 'plan', result: undefined, key: crypto.randomUUID() });
  render(proposal);
  try {
    const result = await plan(proposal.command);
    // The plan applies only to its version of the configuration, so a view that is read after it is conclusive.
    const { basis } = proposal;
    if (basis && JSON.stringify(basis.pick(await get(basis.path))) !== JSON.stringify(basis.seen)) {
      throw new Error('Another user has changed this since you began to edit it. Cancel or reset the form to see the current values.');
    }
    proposal.result = result;
  } catch (error) {
    proposal.error = errorText(error);
  }
  proposal.pending = '';
  render(proposal);
}

/** @param {Proposal} proposal @param {Event} event */
async function send(proposal, event) {
  event.preventDefault();
  const { title, command, result, key } = proposal;
  if (result === undefined || typeof result === 'string' || proposal.pending) {
    return;
  }
  const reason = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('reason'));
  render(Object.assign(proposal, { pending: 'apply', error: '' }));
  try {
    const { messages, warnings, output } = await apply(command, result, reason, key, live.silence.signal);
    if (!result && output) {
      render(Object.assign(proposal, { pending: '', result: output }));
      return;
    }
    announce([`Done: ${title}.`, ...messages, ...warnings].join('\n'));
    if (proposal === current) {
      close();
      proposal.done();
    }
  } catch (error) {
    proposal.pending = '';
    showRefusal(proposal, error);
  }
}

/** @param {Proposal} proposal @param {unknown} error */
function showRefusal(proposal, error) {
  const status = error instanceof Refusal ? error.status : 0;
  const isOutdated = status === 409 || status === 412;
  const isLost = status === 0 || status > 501;
  if (isOutdated) {
    const outcome = proposal.unsure ? 'The cause may be your previous request, whose response was lost.' : 'Your change was not applied.';
    proposal.error = `${/** @type {Refusal} */ (error).message}. ${outcome}`;
  } else {
    proposal.error = errorText(error) + (isLost ? '. The change may have been applied. You can retry safely: it is applied only once.' : '');
  }
  proposal.unsure = isLost;
  if (proposal !== current) {
    announce(`${proposal.title}: ${proposal.error}`);
  } else if (isOutdated) {
    proposal.error += ' Review the new plan.';
    requestPlan(proposal);
  } else {
    render(proposal);
  }
}
