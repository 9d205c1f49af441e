// SPDX-License-Identifier: Apache-2.0
// A new service or fencing device, by a form made of its agent's meta-data.

import { answer } from './answers.js';
import { propose } from './change.js';
import { configuration, groupsOf } from './configuration.js';
import { h } from './dom.js';
import { changes, fields, submitted } from './form.js';
import { address } from './words.js';

const FENCING = 'stonith';

/** @param {string} agent as in the address; "stonith": one of the fence agents is still to be chosen */
export function create(agent) {
  return agent && agent !== FENCING ? describe(agent) : choose(agent === FENCING);
}

/** @param {boolean} fencing */
function choose(fencing) {
  const { value, error } = answer('/agents', Infinity);
  const agents = (value || []).filter((/** @type {string} */ name) => name.startsWith(`${FENCING}:`) === fencing);
  return [
    h('h1', {}, fencing ? 'Add a fence device' : 'Create a resource'),
    h('form', { key: 'choose', onsubmit: (/** @type {SubmitEvent} */ event) => {
      location.hash = address('new', submitted(event).said.agent.trim());
    } },
    h('div', { class: 'field' }, h('label', { for: 'agent' }, 'Agent (type part of its name)'),
      h('input', { id: 'agent', name: 'agent', list: 'agents', required: true, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
        placeholder: fencing ? 'stonith:fence_ipmilan' : 'ocf:heartbeat:IPaddr2' }),
      h('datalist', { id: 'agents' }, agents.map((/** @type {string} */ name) => h('option', { value: name }))),
      h('p', { class: 'help' }, error || (!value && 'Loading agents…') || `${agents.length} agents are installed on this node.`,
        !fencing && ' Use ocf:heartbeat:IPaddr2 for a virtual IP address, or systemd:NAME for a systemd unit.')),
    h('button', { type: 'submit', class: 'primary' }, 'Next')),
  ];
}

/** @param {string} agent */
function describe(agent) {
  const { value, error } = answer(`/agents/${encodeURIComponent(agent)}`, Infinity);
  if (!value) {
    return [h('h1', {}, agent), h('p', { class: error ? 'notice' : 'quiet' }, error || 'Loading agent metadata…'),
      h('p', {}, h('a', { class: 'button', href: '#new' }, 'Choose another agent'))];
  }
  const fencing = agent.startsWith(`${FENCING}:`);
  const monitor = value.actions.find((/** @type {any} */ action) => action.name === 'monitor');
  const interval = monitor?.interval_ms ? `${monitor.interval_ms / 1000}s` : '10s';
  const { cib } = configuration();
  return [
    h('h1', { key: agent }, value.title || agent),
    h('p', { class: 'help' }, value.help),
    h('form', { key: `create ${agent}`, onsubmit: (/** @type {SubmitEvent} */ event) => {
      const { form, said } = submitted(event);
      const id = said[' id'].trim();
      const parameters = changes(form, value.parameters);
      const words = fencing ? [FENCING, 'create', id, agent.slice(FENCING.length + 1), ...parameters]
        : ['resource', 'create', id, agent, ...parameters, 'op', 'monitor', `interval=${said[' interval']}`,
          ...(said[' group'] ? ['--group', said[' group']] : [])];
      propose(`Create ${id}`, words, () => { location.hash = address('service', id); });
    } },
    text('id', 'Name', { required: true, pattern: '[A-Za-z_][\\w.\\-]*', title: 'Letters, digits, "_", "-" and "."' }),
    fields(value.parameters),
    !fencing && [
      text('interval', 'Monitor interval', { value: interval, required: true, pattern: '\\d+(ms|s|min|m|h)?' }),
      text('group', 'Group', { list: 'groups' }, 'Optional. Members of a group run on the same node and start in order.'),
      h('datalist', { id: 'groups' }, cib && groupsOf(cib).map((group) => h('option', { value: group }))),
    ],
    h('button', { type: 'submit', class: 'primary' }, 'Preview…')),
  ];
}

/**
 * A field that is no parameter: its name begins with a space, which none of theirs does.
 * @param {string} name @param {string} label @param {Record<string, any>} properties @param {string} [help]
 */
const text = (name, label, properties, help) => h('div', { class: 'field', key: ` ${name}` },
  h('label', { for: `new-${name}` }, label),
  h('input', { id: `new-${name}`, name: ` ${name}`, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
    'aria-describedby': help && `new-${name}-help`, ...properties }),
  help && h('p', { class: 'help', id: `new-${name}-help` }, help));
