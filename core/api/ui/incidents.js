// SPDX-License-Identifier: Apache-2.0
// The list of incidents.

import { h } from './dom.js';
import { counted, duration, moment } from './format.js';
import { loaded } from './queries.js';
import { searchOf } from './route.js';
import { empty, limited, marker, notice, tag } from './widgets.js';

/** Each request reads the journals of all nodes. */
export const JOURNAL_REFRESH = { pause: 5000, maxAge: 60_000 };

/** @param {Incident} incident */
const incidentItem = (incident) => h('details', { class: 'incident', key: incident.id },
  h('summary', {}, marker(incident.severity),
    h('span', {}, incident.title, incident.status !== 'resolved' && tag(incident.status)), h('time', {}, moment(incident.from))),
  h('dl', {},
    incident.actions.map(({ at, text }) => [h('dt', {}, `+${duration(at - incident.from)}`), h('dd', {}, text)]),
    incident.omitted_actions > 0 && [h('dt', {}, 'Omitted'), h('dd', {}, counted(incident.omitted_actions, 'action'))],
    incident.result && [h('dt', {}, 'Result'), h('dd', {}, incident.result)],
    incident.outages.length > 0 && [h('dt', {}, 'Downtime'),
      h('dd', {}, incident.outages.map((each) => `${each.resource} ${duration(each.downtime_ms)}`).join(', '))]));

/** The newest first. @param {Values} selection the query of GET /incidents @param {number} first how many to show at first */
export const incidentList = (selection, first) => loaded(`/incidents${searchOf(selection)}`, (/** @type {Incidents} */ found) => [
  found.warnings.map(notice),
  found.omitted_incidents > 0 && notice(`${counted(found.omitted_incidents, 'older incident')} omitted. Choose a shorter period.`),
  found.incidents.length === 0 && empty('No incidents in this period.'),
  limited('incidents', [...found.incidents].reverse(), first, (shown) => shown.map(incidentItem)),
], JOURNAL_REFRESH);
