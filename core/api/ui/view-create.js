// SPDX-License-Identifier: Apache-2.0
// A new resource or fence device, from its agent's metadata.

import { propose } from './change.js';
import { h } from './dom.js';
import { field, fields, ID_PATTERN, submitted } from './form.js';
import { assignments } from './format.js';
import { loaded } from './queries.js';
import { address } from './route.js';
import { actions, card, empty, filter, heading, limited, matches } from './widgets.js';

const FENCING = 'stonith:';
const COMMON = new Map([
  ['ocf:heartbeat:IPaddr2', 'Virtual IP address'], ['ocf:heartbeat:Filesystem', 'File system'], ['ocf:heartbeat:apache', 'Apache web server'],
  ['ocf:heartbeat:nginx', 'nginx web server'], ['ocf:heartbeat:pgsql', 'PostgreSQL'], ['ocf:heartbeat:LVM-activate', 'LVM volume group'],
  ['stonith:fence_ipmilan', 'BMC with IPMI'], ['stonith:fence_redfish', 'BMC with Redfish'], ['stonith:fence_sbd', 'Shared disk'],
]);

/** @param {string[]} agents @param {boolean} isDevice @param {Values} query */
function agentList(agents, isDevice, { search, group }) {
  const found = agents.filter((name) => name.startsWith(FENCING) === isDevice && matches(search, [name, COMMON.get(name) || '']))
    .sort((a, b) => Number(COMMON.has(b)) - Number(COMMON.has(a)));
  return found.length === 0 ? empty('No agent on this node matches.') : limited('agents', found, 15, (shown) => h('ul', { class: 'lines' },
    shown.map((name) => h('li', { key: name }, h('a', { href: address('new', name, { group }) }, name), ' ',
      h('span', { class: 'quiet' }, COMMON.get(name))))));
}

/** The names of the form's own fields begin with a blank, unlike any parameter. @param {string} agent @param {Event} event */
function proposeCreation(agent, event) {
  const { ' id': id, ' interval': interval, ' group': group, ' clone': clone, ...parameters } = submitted(event);
  const args = agent.startsWith(FENCING) ? ['stonith', 'create', id, agent.slice(FENCING.length)] : ['resource', 'create', id, agent];
  args.push(...assignments(parameters), ...(interval ? ['op', 'monitor', `interval=${interval}`] : []),
    ...(clone ? [clone] : []), ...(group ? ['--group', group] : []));
  propose(`Create ${id}`, { args }, () => { location.hash = address('resource', id); });
}

/** @param {Cluster} cluster @param {string} name @param {Agent} agent @param {string} [group] */
function creationForm(cluster, name, agent, group) {
  const canPromote = agent.actions.some((action) => action.name === 'promote');
  const groups = cluster.resources.filter(({ kind }) => kind === 'group').map(({ id }) => id);
  return card(agent.title || name, h('form', { class: 'settings', onsubmit: (/** @type {Event} */ event) => proposeCreation(name, event) },
    field({ name: ' id', label: 'Name', required: true, pattern: ID_PATTERN, help: 'Letters, digits, "_", "-" and "."' }),
    !name.startsWith(FENCING) && [
      field({ name: ' group', label: 'Group', suggestions: groups, pattern: ID_PATTERN, help: 'Members run on one node and start in order' }, group),
      field({ name: ' clone', label: 'Clone', values: canPromote ? ['clone', 'promotable'] : ['clone'], help: 'A clone runs on all nodes' }),
    ],
    // A promotable agent has one monitor for each role.
    !canPromote && field({ name: ' interval', label: 'Monitor interval', help: 'Such as 10s. By default, the interval that the agent suggests' }),
    fields(agent.parameters),
    actions(h('button', { type: 'submit', class: 'primary' }, 'Preview'))));
}

/** @param {Cluster} cluster @param {Place} place the name is an agent, or "stonith" or empty to choose one @returns {Content} */
export function create(cluster, { name, query }) {
  const isDevice = name.startsWith('stonith');
  const title = isDevice ? 'Add a fence device' : 'Create a resource';
  if (name && name !== 'stonith') {
    return [heading(title, name),
      loaded(`/agents/${encodeURIComponent(name)}`, (agent) => creationForm(cluster, name, agent, query.group), { pause: Infinity })];
  }
  return [
    heading(title, isDevice ? 'Choose its agent.' : 'Choose its agent or systemd unit.'),
    h('div', { class: 'filters' }, filter('search', 'Search')),
    card('Agents', loaded('/agents', (agents) => agentList(agents, isDevice, query), { pause: Infinity })),
  ];
}
