// SPDX-License-Identifier: Apache-2.0
// The list of current problems.

import { changeButton } from './change.js';
import { h } from './dom.js';
import { address } from './route.js';
import { card, limited, marker } from './widgets.js';

/** @param {Problem} problem */
function problemItem({ severity, title, details, consequences, remedy, button, command, resource, node }) {
  const subject = resource || node;
  return h('li', { key: title }, marker(severity),
    h('div', {},
      h('h3', {}, subject ? h('a', { href: address(resource ? 'resource' : 'node', subject) }, title) : title),
      limited(title, details, 6, (shown) => shown.map((line) => h('p', {}, line))),
      consequences.length > 0 && limited(`${title}: consequences`, consequences, 6,
        (shown) => shown.map((line) => h('p', { class: 'consequence' }, line))),
      remedy && h('p', { class: 'quiet' }, remedy)),
    button && changeButton(button, subject ? `${button}: ${subject}` : button, command));
}

/** Nothing if there are no problems. @param {Problem[]} problems */
export const problemsCard = (problems) => problems.length > 0
  && card('Needs attention', limited('problems', problems, 6, (shown) => h('ul', { class: 'problems' }, shown.map(problemItem))));
