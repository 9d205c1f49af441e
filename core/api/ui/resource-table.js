// SPDX-License-Identifier: Apache-2.0
// Resources as a tree, with the problems first.

import { h, redraw } from './dom.js';
import { counted } from './format.js';
import { badge, empty, icon, limited, link, table, tag } from './widgets.js';

const { compare } = new Intl.Collator('en', { numeric: true });

/** The groups and clones that the user has opened or closed under one filter. @type {Map<string, boolean>} */
const toggled = new Map();
let toggledAt = '';

/** @param {ResourceRow} row @returns {Content} */
export const stateOf = (row) => [badge(row.state), !row.managed && tag('unmanaged'), row.has_failed && row.urgency < 2 && tag('failed earlier')];

/** @param {ResourceRow} row */
function nodeList({ nodes, promoted }) {
  const ordered = [...promoted, ...nodes.filter((name) => !promoted.includes(name))];
  return nodes.length > 0 && h('span', { class: 'nodes' },
    ordered.slice(0, 4).map((name) => h('span', {}, link('node', name), promoted.includes(name) && tag('promoted'))),
    ordered.length > 4 && h('span', { class: 'quiet' }, `and ${ordered.length - 4} more`));
}

/** @typedef {{row: ResourceRow, depth: number, members: ResourceRow[], isOpen: boolean}} Line */

/** @param {Line} line */
function cellsOf({ row, depth, members, isOpen }) {
  const onclick = () => {
    toggled.set(row.id, !isOpen);
    redraw();
  };
  const content = members.length === 1 && members[0].agent ? members[0].agent : counted(members.length, 'member');
  return [
    h('span', { class: `tree depth-${Math.min(depth, 2)}` },
      members.length > 0
        ? h('button', { type: 'button', class: 'fold', 'aria-expanded': String(isOpen), 'aria-label': `Members of ${row.id}`, onclick }, icon('chevron'))
        : h('span', { class: 'fold' }),
      link('resource', row.id)),
    stateOf(row),
    nodeList(row),
    row.agent || `${row.kind}, ${content}`,
    [row.description, row.parameter || (!isOpen && members.find((member) => member.parameter)?.parameter)].filter(Boolean).join(' · '),
  ];
}

/**
 * A group or clone is folded, unless a member has a problem or is the only reason why it matches.
 * @param {ResourceRow[]} rows @param {(row: ResourceRow) => boolean} [isMatch] @param {number} [limit] of the rows that are shown at first
 * @returns {Content}
 */
export function resourceTable(rows, isMatch = () => true, limit = 40) {
  if (toggledAt !== location.hash) {
    toggledAt = location.hash;
    toggled.clear();
  }
  /** @type {Map<string, ResourceRow[]>} */
  const children = new Map([['', []]]);
  for (const row of rows) {
    children.set(row.id, []);
    (children.get(row.parent) || children.get(''))?.push(row);
  }
  /** @param {ResourceRow} row @param {number} depth @param {boolean} isIncluded @returns {Line[]} */
  const linesOf = (row, depth, isIncluded) => {
    const members = children.get(row.id) || [];
    const isOwn = isIncluded || isMatch(row);
    const below = members.flatMap((member) => linesOf(member, depth + 1, isOwn));
    const isOpen = toggled.get(row.id) ?? (!isOwn || row.has_failed || row.urgency === 2);
    return isOwn || below.length > 0 ? [{ row, depth, members, isOpen }, ...(isOpen ? below : [])] : [];
  };
  const lines = (children.get('') || []).sort((a, b) => b.urgency - a.urgency || compare(a.id, b.id))
    .flatMap((row) => linesOf(row, 0, false));
  return lines.length === 0 ? empty('No matching resources.') : limited('resources', lines, limit, (shown) =>
    table(['Resource', 'State', 'Nodes', 'Agent', 'Details'], shown.map((line) => ({ key: line.row.id, cells: cellsOf(line) })), 'resources'));
}
