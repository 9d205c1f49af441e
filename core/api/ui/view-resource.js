// SPDX-License-Identifier: Apache-2.0
// One primitive, group or clone.

import { addConstraintButton } from './constraint-form.js';
import { dependencyGraph } from './dependency-graph.js';
import { h } from './dom.js';
import { settingsForm } from './form.js';
import { incidentList } from './incidents.js';
import { latencyPlots } from './latency-plot.js';
import { operationsCard } from './operations.js';
import { problemsCard } from './problems.js';
import { loaded, query, viewPath } from './queries.js';
import { groupOf, outermost, resourceActions } from './resource-actions.js';
import { stateOf } from './resource-table.js';
import { address } from './route.js';
import { constraintTable } from './view-constraints.js';
import { badge, card, empty, heading, limited, link, notice, table, tabs, tag } from './widgets.js';

/** @param {Cluster} cluster @param {ResourcePage['placement']} placement */
function placementTable(cluster, placement) {
  const statesOn = (/** @type {string} */ node) => {
    const own = placement.filter(({ nodes }) => nodes[node] && (nodes[node].severity !== 'off' || nodes[node].fail_count !== '0'));
    return own.length === 0 ? badge({ text: 'stopped', severity: 'off' }) : own.map(({ id, nodes: { [node]: state } }) =>
      h('div', { class: 'instance' }, badge(state), placement.length > 1 && link('resource', id),
        state.fail_count !== '0' && tag(`fail count ${state.fail_count}`)));
  };
  return limited('placement', cluster.nodes, 32, (shown) => table(['Node', 'State'], shown.map(({ name, state }) =>
    ({ key: name, cells: [[link('node', name), state.severity !== 'ok' && tag(state.text)], statesOn(name)] }))));
}

/** @param {Cluster} cluster @param {ResourceRow} row @param {NonNullable<ResourcePage['replication']>} replication */
function replicationTable(cluster, row, replication) {
  const roleOn = (/** @type {string} */ node, /** @type {string} */ score) => {
    if (row.promoted.includes(node)) {
      return badge({ text: 'promoted', severity: 'ok' });
    }
    if (!row.nodes.includes(node)) {
      return badge({ text: 'stopped', severity: 'off' });
    }
    return badge({ text: 'unpromoted', severity: score.startsWith('-') ? 'warning' : 'info' });
  };
  return limited('replication', cluster.nodes, 32, (shown) => table(['Node', 'Role', 'Promotion score', 'Node attributes'], shown.map(({ name }) => {
    const { score = '', attributes = {} } = replication[name] || {};
    return { key: name, cells: [link('node', name), roleOn(name, score), score || 'none',
      Object.entries(attributes).map((pair) => h('div', {}, h('code', {}, pair.join(' = '))))] };
  })));
}

/** @param {ResourcePage['details']} details */
function detailsTable(details) {
  const fitness = (/** @type {boolean | null} */ fit) =>
    fit !== null && badge(fit ? { text: 'fit for promotion', severity: 'ok' } : { text: 'broken replica', severity: 'warning' });
  return limited('details', details, 32, (shown) => table(['Node', 'Resource', 'State', 'Values'], shown.map((each) => ({
    key: `${each.resource} ${each.node}`,
    cells: [link('node', each.node), each.resource, [fitness(each.fit), h('p', {}, each.summary)],
      Object.entries(each.values).map((pair) => h('div', {}, h('code', {}, pair.join(' = '))))],
  }))));
}

/** @param {Explanation} explanation */
function explanationItem({ resource: id, decision, promotion_score: promotion, causes, nodes }) {
  const scores = nodes.map(({ node, allowed, score, condition, reasons }) =>
    ({ key: node, cells: [node, allowed ? score : 'not allowed', [condition, ...reasons].map((text) => text && h('p', {}, text))] }));
  return h('div', { class: 'explanation', key: id },
    h('p', {}, h('strong', {}, decision), promotion && ` Its promotion score is ${promotion}.`),
    h('ol', {}, causes.map(({ text, failures }) => h('li', {}, text, failures.length > 0 && h('pre', {}, failures.join('\n'))))),
    h('details', {}, h('summary', {}, 'Scores'), table(['Node', 'Score', 'Reasons'], scores)));
}

/** @param {Cluster} cluster @param {ResourceRow} row @param {ResourcePage} page @returns {Content} */
function statusPanel(cluster, row, page) {
  const ids = [row.id, ...page.placement.map(({ id }) => id)];
  return [
    problemsCard(cluster.problems.filter((problem) => ids.includes(problem.resource))),
    page.details.length > 0 && card('Details from the agent', detailsTable(page.details)),
    page.replication && card('Replication', replicationTable(cluster, row, page.replication)),
    h('div', { class: 'pair', key: 'pair' },
      card('State on each node', placementTable(cluster, page.placement)), card('Monitor latency', latencyPlots(row.id))),
    card('Dependencies', dependencyGraph(cluster, row, page.graph)),
    card('Reasons for the placement', limited('reasons', page.explanations, 4, (shown) => shown.map(explanationItem))),
    card('Recent incidents', incidentList({ resource: row.id }, 3),
      h('a', { href: address('timeline', '', { resource: row.id }) }, 'Open the timeline')),
  ];
}

/** @param {ResourceRow} row @param {ResourcePage} page */
function parametersCard(row, page) {
  const { value, error } = query(`/agents/${encodeURIComponent(row.agent)}`, { pause: Infinity });
  const known = value?.parameters || [];
  const hasNone = value && known.length + Object.keys(page.parameters.values).length === 0;
  return card('Parameters', hasNone ? empty('This agent has no parameters.') : [error && notice(error),
    settingsForm(`Change the parameters of ${row.id}`, [groupOf(row), 'update', row.id], known, page.parameters,
      { path: viewPath('resource', row.id), pick: (view) => view.parameters })]);
}

/** @param {Cluster} cluster @param {Place} place @returns {Content} */
export function resource(cluster, { name }) {
  const row = cluster.resources.find(({ id }) => id === name);
  if (!row) {
    return [heading(name, ''), empty('This resource does not exist.')];
  }
  const subtitle = [row.agent || row.kind, row.parent && [' in ', link('resource', row.parent)], row.description && ` · ${row.description}`];
  return [
    heading([name, stateOf(row)], subtitle,
      row.kind === 'group' && h('a', { class: 'button', href: address('new', '', { group: name }) }, 'Add member'),
      resourceActions(cluster, row)),
    loaded(viewPath('resource', name), (/** @type {ResourcePage} */ page) => tabs({
      Status: () => statusPanel(cluster, row, page),
      ...(row.agent && { Parameters: () => parametersCard(row, page), Operations: () => operationsCard(name, page) }),
      'Meta attributes': () => card('Meta attributes', [
        h('p', { class: 'intro' }, 'An empty field inherits its value from the enclosing group or clone, then from the ',
          h('a', { href: address('properties', '', { tab: 'Resource defaults' }) }, 'resource defaults'), '.'),
        settingsForm(`Change the meta attributes of ${name}`, ['resource', 'meta', name],
          page.meta_options.map((option) => ({ ...option, default: '' })), page.meta,
          { path: viewPath('resource', name), pick: (view) => view.meta })]),
      Constraints: () => card('Constraints', constraintTable(cluster, page.constraints),
        addConstraintButton(cluster, outermost(cluster, row).id)),
    })),
  ];
}
