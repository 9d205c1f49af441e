// SPDX-License-Identifier: Apache-2.0
// The configuration as YAML, its checkpoints, the results of `mainstay check`, and other commands.

import { errorText, get } from './api.js';
import { announce, propose } from './change.js';
import { h, redraw } from './dom.js';
import { field, submitted } from './form.js';
import { counted, moment, splitArguments } from './format.js';
import { loaded, viewPath } from './queries.js';
import { actions, badge, button, card, empty, heading, limited, notice, table, tabs } from './widgets.js';

const APPLY = ['apply', '-', '--yes'];
const CHECK_TIMEOUT_MS = 300_000;
/** @type {Record<string, Severity>} */
const SEVERITIES = { ok: 'ok', warning: 'warning', error: 'critical', skipped: 'off' };

/** The edited text, and the configuration with which it began. @type {{text: string, base: string} | null} */
let draft = null;
/** @type {{pending?: boolean, report?: CheckReport, error?: string, at?: number}} */
let check = {};
addEventListener('logged-out', () => { [draft, check] = [null, {}]; });
addEventListener('beforeunload', (event) => draft && event.preventDefault());

function discard() {
  draft = null;
  redraw();
}

/** @param {string} current */
function yamlEditor(current) {
  const text = draft?.text ?? current;
  const oninput = (/** @type {Event} */ event) => {
    draft = { base: current, ...draft, text: /** @type {HTMLTextAreaElement} */ (event.target).value };
    redraw();
  };
  const lines = text.split('\n');
  const basis = { path: '/config', pick: (/** @type {string} */ yaml) => yaml, seen: draft?.base };
  const isOutdated = draft && draft.base !== current;
  const overwrite = () => {
    draft = { base: current, text };
    redraw();
  };
  return card('Configuration as YAML', [
    isOutdated && notice('The configuration has changed since you began to edit. Applying your text would undo that change.'),
    h('div', { class: 'code', key: 'code' }, h('pre', { 'aria-hidden': 'true' }, lines.map((_, index) => index + 1).join('\n')),
      h('textarea', { 'aria-label': 'YAML', 'data-value': text, rows: lines.length + 1, wrap: 'off', spellcheck: 'false', oninput }, text)),
  ], actions(
    h('a', { class: 'button', href: '/api/v1/config', download: 'cluster.yaml' }, 'Download'),
    button('Discard', discard, { disabled: !draft }),
    isOutdated && button('Overwrite that change', overwrite),
    button('Preview', () => propose('Apply the configuration', { args: APPLY, input: text }, discard, basis),
      { class: 'primary', disabled: !draft })));
}

/** @param {{number: number, at: number, user: string, change: string}[]} checkpoints @returns {Content} */
function checkpointTable(checkpoints) {
  const compare = (/** @type {string} */ number) => get(viewPath('checkpoint', number))
    .then(({ yaml }) => propose(`Restore checkpoint ${number}`, { args: APPLY, input: yaml }), (error) => announce(errorText(error)));
  return checkpoints.length === 0 ? empty('This node has no checkpoints.') : [
    h('p', { class: 'intro' }, 'This node keeps its earlier configurations. Restoring one here keeps the current secrets and run-time state.'),
    limited('checkpoints', checkpoints, 15, (shown) => table(['Checkpoint', 'Saved', 'User', 'Change', ''], shown.map(({ number, at, user, change }) =>
      ({ key: String(number), cells: [number, moment(at), user, change, actions(button('Compare', () => compare(String(number))))] })))),
  ];
}

async function runCheck() {
  const run = check = { pending: true };
  redraw();
  const result = await get('/check', AbortSignal.timeout(CHECK_TIMEOUT_MS)).then((report) => ({ report }), (error) => ({ error: errorText(error) }));
  Object.assign(run, result, { pending: false, at: Date.now() });
  redraw();
}

function checksCard() {
  const { pending, report, error, at = 0 } = check;
  const rows = report?.checks.map(({ id, result, reason }) => ({
    key: id,
    cells: [id, badge({ text: result, severity: SEVERITIES[result] }), [reason, report.findings.filter((finding) => finding.check === id)
      .map(({ problem, remedy }) => [h('p', {}, problem), h('p', { class: 'help' }, remedy)])]],
  }));
  const idle = pending ? 'Checking all nodes…' : 'The checks test ports, clocks, agents, fence devices and failover. They change nothing.';
  return card('Checks', [
    h('p', { class: 'intro', role: 'status' },
      report ? `${counted(report.errors, 'error')} and ${counted(report.warnings, 'warning')} at ${moment(at)}.` : idle),
    error && notice(error),
    rows && table(['Check', 'Result', 'Findings'], rows, 'checks'),
  ], button('Run checks', runCheck, { class: 'primary', disabled: pending }));
}

function commandCard() {
  const onsubmit = (/** @type {Event} */ event) =>
    propose('Run a command', { args: splitArguments(submitted(event).command.replace(/^\s*(mainstay|pcs)\s/, '')) });
  return card('Run a command', h('form', { class: 'settings', onsubmit },
    field({ name: 'command', label: 'Command', required: true, default: 'constraint config --full',
      help: 'Commands that use files or start and stop nodes require a shell.' }),
    actions(h('button', { type: 'submit', class: 'primary' }, 'Preview'))));
}

/** @returns {Content} */
export const configuration = () => [
  heading('Configuration', 'Every change shows its differences and its plan before it is applied.'),
  tabs({
    YAML: () => loaded('/config', yamlEditor),
    Checkpoints: () => card('Checkpoints', loaded('/views/checkpoints', checkpointTable, { pause: 2000 })),
    Checks: checksCard,
    Command: commandCard,
  }),
];
