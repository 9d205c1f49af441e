// SPDX-License-Identifier: Apache-2.0
// The cluster's reaction to a failure, from the real scheduler.

import { h } from './dom.js';
import { planView } from './plan.js';
import { loaded, viewPath } from './queries.js';
import { card, empty, filter, heading } from './widgets.js';

/** @param {Cluster} cluster @param {Place} place @returns {Content} */
export function whatIf(cluster, { query }) {
  const isFailure = query.event === 'fail';
  const event = isFailure || query.event === 'standby' ? query.event : 'node-down';
  const choices = isFailure
    ? cluster.resources.filter((row) => row.agent).flatMap(({ id, nodes }) => nodes.map((node) => [`${id}@${node}`, `${id} on ${node}`])).sort()
    : cluster.nodes.filter((node) => node.online).map(({ name }) => [name, name]);
  const noun = isFailure ? 'resource' : 'node';
  const subject = choices.find(([value]) => value === query[noun])?.[0];
  return [
    heading('What if', 'The scheduler simulates the event on the current state. Nothing is changed.'),
    h('div', { class: 'filters' },
      filter('event', 'Event', [['', 'A node is lost'], ['standby', 'A node is put in standby'], ['fail', 'A resource fails']]),
      filter(noun, isFailure ? 'Resource' : 'Node', [['', `Choose a ${noun}`], ...choices])),
    card('Outcome', h('div', { 'aria-live': 'polite' },
      subject ? loaded(viewPath(event, subject), planView, { pause: 2000 }) : empty(`Choose a ${noun} to see the outcome.`))),
  ];
}
