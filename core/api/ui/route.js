// SPDX-License-Identifier: Apache-2.0
// The URL, which selects the view and holds its filters.

import { redraw } from './dom.js';


/** @returns {Place} */
export function place() {
  const [path, search] = location.hash.slice(1).split('?');
  try {
    const [view, name = ''] = path.split('/').map(decodeURIComponent);
    return { view, name, query: Object.fromEntries(new URLSearchParams(search)) };
  } catch {
    return { view: '', name: '', query: {} };
  }
}

/** Omits empty values. @param {Values} query */
export function searchOf(query) {
  const text = String(new URLSearchParams(Object.entries(query).filter(([, value]) => value)));
  return text && `?${text}`;
}

/** @param {string} view @param {string} [name] @param {Values} [query] */
export const address = (view, name = '', query = {}) => `#${view}${name && `/${encodeURIComponent(name)}`}${searchOf(query)}`;

/** Changes filters without moving the focus or adding to the browser's history. @param {Values} changes */
export function setQuery(changes) {
  const { view, name, query } = place();
  history.replaceState(null, '', address(view, name, { ...query, ...changes }));
  redraw();
}
