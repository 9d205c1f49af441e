// SPDX-License-Identifier: Apache-2.0
// Cluster properties and defaults.

import { settingsForm } from './form.js';
import { loaded } from './queries.js';
import { card, heading, tabs } from './widgets.js';

const SECTIONS = [
  { title: 'Cluster properties', owner: 'cluster', command: ['property', 'set'] },
  { title: 'Resource defaults', owner: 'resource', command: ['resource', 'defaults', 'update'] },
  { title: 'Operation defaults', owner: 'operation', command: ['resource', 'op', 'defaults', 'update'] },
];

/** @returns {Content} */
export const properties = () => [
  heading('Properties', 'Empty a field to restore its default.'),
  loaded('/views/policy', (/** @type {Policy} */ { options, settings }) => tabs(Object.fromEntries(SECTIONS.map(({ title, owner, command }) =>
    [title, () => card(title, settingsForm(`Change the ${title.toLowerCase()}`, command, options[owner], settings[owner],
      { path: '/views/policy', pick: (policy) => policy.settings[owner] }))])))),
];
