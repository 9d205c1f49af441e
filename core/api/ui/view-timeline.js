// SPDX-License-Identifier: Apache-2.0
// A chart of what ran where, and the incidents of the same period.

import { h } from './dom.js';
import { counted, duration, moment } from './format.js';
import { incidentList, JOURNAL_REFRESH } from './incidents.js';
import { loaded } from './queries.js';
import { address, searchOf } from './route.js';
import { card, filter, heading, limited, link } from './widgets.js';

const PERIODS = [['-15min', 'Last 15 minutes'], ['-1h', 'Last hour'], ['', 'Last 24 hours'], ['-7d', 'Last 7 days'], ['-30d', 'Last 30 days']];
const NODE_COLORS = 6;
/** @type {Values} */
const KINDS = { unplanned: 'Unplanned outage', planned: 'Planned outage', disabled: 'Disabled or offline', unknown: 'Not monitored' };

/** @param {Availability} data @returns {Content} */
function chart(data) {
  // A young cluster would leave most of the chart empty.
  const [gap] = data.unknown;
  const begin = gap && gap.from <= data.from && gap.to < data.to ? gap.to : data.from;
  const percent = (/** @type {number} */ ms) => Math.max(0, 100 * (ms - begin) / (data.to - begin));
  const colorOf = (/** @type {string} */ name) => `node-${Math.max(0, data.nodes.findIndex(({ node }) => node === name)) % NODE_COLORS}`;

  /** An outage of milliseconds must stay visible. @param {Span} span @param {string} style @param {string} text */
  const bar = ({ from, to }, style, text, { lane = 0, lanes = 1, isLabeled = false } = {}) => {
    const width = Math.max(0.4, percent(to) - percent(from));
    const x = Math.min(percent(from), 100 - width);
    return to > begin && h('svg', { x: `${x}%`, width: `${width}%`, y: `${100 * lane / lanes}%`, height: `${100 / lanes}%` },
      h('rect', { class: style, width: '100%', height: '100%' }, h('title', {}, `${text}: ${moment(from)}, for ${duration(to - from)}`)),
      isLabeled && lanes === 1 && width * innerWidth > 9000 && h('text', { x: 8, y: 15 }, text));
  };
  const gaps = () => data.unknown.map((span) => bar(span, 'unknown', KINDS.unknown));
  /** @param {string} key @param {Content} name @param {string} summary @param {Content} bars @param {string} figure */
  const track = (key, name, summary, bars, figure) => h('div', { class: 'track', key }, h('span', {}, name),
    h('svg', { role: 'img', 'aria-label': summary }, bars), h('span', { class: 'quiet' }, figure));

  const nodeTrack = (/** @type {Availability['nodes'][0]} */ { node, offline }) => {
    const fenced = data.fencing.filter((each) => each.node === node);
    return track(`node ${node}`, link('node', node), `Offline ${counted(offline.length, 'time')}. ${fenced.map(({ text }) => text).join('. ')}`, [
      bar({ from: begin, to: data.to }, colorOf(node), node), offline.map((span) => bar(span, 'disabled', 'offline', { isLabeled: true })), gaps(),
      fenced.map(({ at, text }) => h('svg', { x: `${percent(at)}%`, class: 'mark' },
        h('path', { class: 'fenced', d: 'M0 2l9 9-9 9-9-9z' }, h('title', {}, `${moment(at)}: ${text}`)))),
    ], '');
  };
  const resourceTrack = (/** @type {Availability['resources'][0]} */ { resource, spans, outages, availability_percent: share }) => {
    const nodes = [...new Set(spans.map(({ node }) => node))];
    const overlaps = [...spans].sort((a, b) => a.from - b.from).some((span, index, all) => index > 0 && span.from < all[index - 1].to);
    const [id, role] = resource.split(':');
    const down = outages.filter(({ kind }) => kind.endsWith('planned'));
    return track(resource, h('a', { href: address('resource', id) }, role ? `${id} (${role})` : id),
      `Ran on ${nodes.join(', ') || 'no node'}. ${counted(down.length, 'outage')}.`, [
        spans.map((span) => bar(span, colorOf(span.node), span.node, overlaps ? { lane: nodes.indexOf(span.node), lanes: nodes.length } : { isLabeled: true })),
        gaps(), outages.map((span) => bar(span, span.kind, KINDS[span.kind])),
      ], share === null ? '' : `${Math.floor(share * 1000) / 1000} %`);
  };
  const swatch = (/** @type {Content} */ shape, /** @type {string} */ text) => h('li', {}, h('svg', { 'aria-hidden': 'true' }, shape), text);
  return [
    h('ul', { class: 'legend' }, Object.entries(KINDS).map(([kind, text]) => swatch(h('rect', { class: kind, width: 12, height: 12 }), text)),
      swatch(h('path', { class: 'fenced', d: 'M6 0l6 6-6 6-6-6z' }), 'Fencing')),
    h('div', { class: 'track axis' }, h('span', {}),
      h('div', {}, [0, 1, 2, 3, 4].map((step) => h('span', {}, moment(begin + step * (data.to - begin) / 4)))), h('span', {}, 'Available')),
    h('div', { class: 'tracks' }, data.nodes.map(nodeTrack)),
    limited('tracks', data.resources, 12, (shown) => h('div', { class: 'tracks' }, shown.map(resourceTrack))),
  ];
}

/** @param {Cluster} cluster @param {Place} place @returns {Content} */
export function timeline(cluster, { query: { since, resource, node, severity } }) {
  return [
    heading('Timeline', 'Resources with the most downtime come first. Times are in your time zone.'),
    h('div', { class: 'filters' },
      filter('since', 'Period', PERIODS),
      filter('resource', 'Resource', [['', 'All resources'], ...cluster.resources.map(({ id }) => id).sort()]),
      filter('node', 'Node', [['', 'All nodes'], ...cluster.nodes.map(({ name }) => name)]),
      filter('severity', 'Severity of incidents', [['', 'All severities'], ['warning', 'Warning or critical'], ['critical', 'Critical']])),
    card('Placement and outages', loaded(`/availability${searchOf({ since, resource, node })}`, chart, JOURNAL_REFRESH)),
    card('Incidents', incidentList({ since, resource, node, severity }, 20)),
  ];
}
