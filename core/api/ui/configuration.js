// SPDX-License-Identifier: Apache-2.0
// What the CIB says of options and constraints.

import { answer } from './answers.js';

/** @type {{text: string, cib: Document | null}} */
let parsed = { text: '', cib: null };

/** @returns {{cib: Document | null, error?: string}} */
export function configuration() {
  const { value, error } = answer('/cib');
  if (typeof value === 'string' && value !== parsed.text) {
    parsed = { text: value, cib: new DOMParser().parseFromString(value, 'application/xml') };
  }
  return { cib: parsed.cib, error };
}

/** @param {ParentNode | null} holder @param {string} block @returns {Record<string, string>} by name */
function pairs(holder, block) {
  const found = holder ? [...holder.querySelectorAll(`:scope > ${block} > nvpair`)] : [];
  return Object.fromEntries(found.map((pair) => [pair.getAttribute('name'), pair.getAttribute('value') || '']));
}

/** @param {Document} cib @param {string} name */
export const parametersOf = (cib, name) =>
  pairs(cib.querySelector(`resources primitive[id="${CSS.escape(name)}"]`), 'instance_attributes');

/** @param {Document} cib */
export const propertiesOf = (cib) => pairs(cib.querySelector('crm_config'), 'cluster_property_set');

/** @param {Document} cib */
export const groupsOf = (cib) => [...cib.querySelectorAll('resources group')].map((group) => group.id);

/**
 * The constraints that name a resource, as sentences.
 * @param {Document} cib @param {string} name
 * @returns {{id: string, text: string}[]}
 */
export const constraintsOf = (cib, name) => [...cib.querySelectorAll('constraints > *')]
  .filter((each) => NAMING.some((attribute) => each.getAttribute(attribute) === name)
    || [...each.querySelectorAll('resource_ref')].some((ref) => ref.id === name))
  .map((each) => ({ id: each.id, text: sentence(each) }));

/** Attributes that name resources. */
const NAMING = ['rsc', 'with-rsc', 'first', 'then'];

/** @param {Element} constraint */
function sentence(constraint) {
  const of = (/** @type {string} */ name) => constraint.getAttribute(name) || '';
  const score = of('score');
  switch (constraint.childElementCount ? '' : constraint.localName) {
    case 'rsc_location':
      return score.startsWith('-') ? `${of('rsc')} avoids ${of('node')} (${score})` : `${of('rsc')} prefers ${of('node')} (${score})`;
    case 'rsc_colocation':
      return score.startsWith('-') ? `${of('rsc')} is not colocated with ${of('with-rsc')} (${score})`
        : `${of('rsc')} is colocated with ${of('with-rsc')} (${score || 'INFINITY'})`;
    case 'rsc_order':
      return `${of('first')} first, then ${of('then')}${of('kind') ? ` (${of('kind')})` : ''}`;
    default:
      return `${constraint.localName} ${constraint.id}`;
  }
}
