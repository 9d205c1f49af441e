// SPDX-License-Identifier: Apache-2.0
// The page: which view the address names, and when it is shown anew.

import { onAnswer } from './answers.js';
import { logOut } from './api.js';
import { tell } from './change.js';
import { options, setUp } from './configure.js';
import { create } from './create.js';
import { h, show } from './dom.js';
import { host } from './host.js';
import { begin, follow, live } from './live.js';
import { login } from './login.js';
import { now, verdict } from './now.js';
import { service } from './service.js';
import { timeline } from './timeline.js';
import { span } from './words.js';

const top = /** @type {HTMLElement} */ (document.getElementById('top'));
const main = /** @type {HTMLElement} */ (document.getElementById('main'));

/** @type {Map<string, (status: any, name: string) => any>} */
const VIEWS = new Map(Object.entries({
  now,
  service,
  host,
  timeline: () => timeline(render),
  setup: setUp,
  new: (_, agent) => create(agent),
  options,
}));
const MENU = { now: 'Overview', timeline: 'Timeline', setup: 'Setup' };

/** The view and the name that the address has. */
function place() {
  try {
    const [view, name = ''] = location.hash.slice(1).split('/').map(decodeURIComponent);
    return { view: VIEWS.has(view) ? view : 'now', name };
  } catch {
    return { view: 'now', name: '' }; // no address of ours
  }
}

function render() {
  const hadFocus = main.contains(document.activeElement);
  const { status } = live;
  if (live.needsLogin) {
    document.title = 'Log in – mainstay';
    show(top, h('strong', {}, 'mainstay'));
    show(main, login(render, begin));
  } else if (!status) {
    show(main, h('p', { role: 'status' }, live.problem || 'Loading cluster status…'));
  } else {
    const { view, name } = place();
    const age = span((Date.now() - live.sure) / 1000);
    const doubt = doubtOf(status);
    // Who is not looked at does not ask, and must not tell old news.
    document.title = [!document.hidden && (doubt || status.verdict.text), nameOf(status)].filter(Boolean).join(' – ');
    show(top, banner(status, view, doubt && `${age} old`));
    show(main, verdict(status, doubt, age, view !== 'now'), /** @type {Function} */ (VIEWS.get(view))(status, name));
  }
  if (hadFocus && !main.contains(document.activeElement)) {
    main.focus({ preventScroll: true }); // what had it is gone
  }
}

/** Why the status may be old. For a moment between two connections nothing is wrong. @param {any} status */
function doubtOf(status) {
  const host = status.cluster.local_node;
  if (live.link === 'open') {
    return live.problem;
  }
  return Date.now() - live.sure < 3000 ? '' : live.link === 'lost' ? `No response from ${host}` : `Connecting to ${host}…`;
}

/** @param {any} status */
const nameOf = (status) => status.cluster.name || 'mainstay';

/** @param {any} status @param {string} view @param {string} old */
function banner(status, view, old) {
  return [
    h('strong', {}, nameOf(status)),
    h('nav', { 'aria-label': 'Views' }, Object.entries(MENU).map(([name, text]) =>
      h('a', { href: `#${name}`, 'aria-current': name === view && 'page' }, text))),
    h('span', { class: 'quiet via' }, `via ${status.cluster.local_node}, ${old || 'live'}`),
    h('button', { type: 'button', onclick: () => logOut().catch((error) => tell(`Logout failed; you are still logged in: ${error.message}`)) }, 'Log out'),
  ];
}

addEventListener('hashchange', () => {
  render();
  scrollTo(0, 0);
  main.focus({ preventScroll: true });
});
/** @type {HTMLElement} */ (document.querySelector('.skip')).onclick = (event) => {
  event.preventDefault(); // the address names the view
  main.focus();
};
// Ages grow.
setInterval(render, 15_000);
setInterval(() => live.link !== 'open' && render(), 1000);
onAnswer(render);
follow(render);
render();
