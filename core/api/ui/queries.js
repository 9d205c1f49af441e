// SPDX-License-Identifier: Apache-2.0
// Data that only some views need. It is fetched when a view renders it, and again after the cluster has changed.

import { errorText, get, login } from './api.js';
import { h, redraw } from './dom.js';
import { live } from './live.js';

const MAX_ENTRIES = 40;

/** @typedef {{value?: any, error?: string, serial: number, at: number, pending: boolean}} Entry */
/** @type {Map<string, Entry>} */
const entries = new Map();
let owner = login.number;

/** @param {string} name @param {string} subject */
export const viewPath = (name, subject) => `/views/${name}?${new URLSearchParams({ subject })}`;

/**
 * @typedef {object} Refresh
 * @property {number} [pause] the shortest time between two requests; Infinity if changes of the cluster do not matter
 * @property {number} [maxAge] the age at which the data is fetched again without any change
 */

/**
 * The latest response to a GET.
 * @param {string} path @param {Refresh} [refresh] @returns {Entry}
 */
export function query(path, { pause = 500, maxAge = Infinity } = {}) {
  if (owner !== login.number) {
    owner = login.number;
    entries.clear();
  }
  const entry = entries.get(path) || { serial: -1, at: 0, pending: false };
  entries.delete(path);
  entries.set(path, entry);
  [...entries.keys()].slice(0, -MAX_ENTRIES).forEach((oldest) => entries.delete(oldest));
  const age = Date.now() - entry.at;
  const isOutdated = entry.serial < 0 || age > (entry.error ? 5000 : maxAge) || (entry.serial !== live.serial && pause < Infinity);
  if (isOutdated && !entry.pending && !document.hidden) {
    entry.pending = true;
    setTimeout(() => fetchEntry(path, entry), pause < Infinity ? Math.max(0, pause - age) : 0);
  }
  return entry;
}

/** @param {string} path @param {Entry} entry */
async function fetchEntry(path, entry) {
  entry.serial = live.serial;
  try {
    Object.assign(entry, { value: await get(path), error: undefined });
  } catch (error) {
    entry.error = errorText(error);
  }
  Object.assign(entry, { at: Date.now(), pending: false });
  redraw();
}

/**
 * Renders the response to a GET, or its error, or a placeholder.
 * @param {string} path @param {(value: any) => Content} render @param {Refresh} [refresh] @returns {Content}
 */
export function loaded(path, render, refresh) {
  const { value, error } = query(path, refresh);
  if (value === undefined) {
    return h('p', { class: error ? 'notice' : 'empty loading', key: `wait ${path}` }, error || 'Loading…');
  }
  return [error && h('p', { class: 'notice', key: `error ${path}` }, `The data below may be out of date: ${error}`), render(value)];
}
