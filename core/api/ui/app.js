// SPDX-License-Identifier: Apache-2.0
// The frame of the page: the menu, the health banner, and the view that the URL selects.

import { errorText, logOut } from './api.js';
import { announce } from './change.js';
import { h, redraw, show } from './dom.js';
import { duration } from './format.js';
import { begin, follow, live } from './live.js';
import { login } from './login.js';
import { place } from './route.js';
import { configuration } from './view-configuration.js';
import { constraints } from './view-constraints.js';
import { create } from './view-create.js';
import { fencing } from './view-fencing.js';
import { node } from './view-node.js';
import { overview } from './view-overview.js';
import { properties } from './view-properties.js';
import { resource } from './view-resource.js';
import { resources } from './view-resources.js';
import { timeline } from './view-timeline.js';
import { whatIf } from './view-what-if.js';
import { button, marker } from './widgets.js';

const header = /** @type {HTMLElement} */ (document.getElementById('top'));
const main = /** @type {HTMLElement} */ (document.getElementById('main'));

/** @type {{name: string, label?: string, below?: string, render: (cluster: Cluster, place: Place) => Content}[]} */
const VIEWS = [
  { name: 'overview', label: 'Overview', render: overview },
  { name: 'resources', label: 'Resources', render: resources },
  { name: 'timeline', label: 'Timeline', render: timeline },
  { name: 'what-if', label: 'What if', render: whatIf },
  { name: 'constraints', label: 'Constraints', render: constraints },
  { name: 'fencing', label: 'Fencing', render: fencing },
  { name: 'properties', label: 'Properties', render: properties },
  { name: 'configuration', label: 'Configuration', render: configuration },
  { name: 'resource', below: 'resources', render: resource },
  { name: 'new', below: 'resources', render: create },
  { name: 'node', below: 'overview', render: node },
];

let isMenuOpen = false;

/** Why the status may be out of date. A short gap between two connections does not count. @param {Cluster} cluster */
function connectionProblem({ local_node: name }) {
  if (live.link === 'open') {
    return live.problem;
  }
  return Date.now() - live.sure < 3000 ? '' : `${live.link === 'lost' ? 'No response from' : 'Connecting to'} ${name}`;
}

/** @param {Cluster} cluster @param {string} current @param {string} problem */
function menu(cluster, current, problem) {
  const setOpen = (/** @type {boolean} */ isOpen) => {
    isMenuOpen = isOpen;
    redraw();
  };
  return [
    h('div', { class: 'brand' }, h('span', {}, 'mainstay'), h('strong', {}, cluster.name || cluster.local_node)),
    button('Menu', () => setOpen(!isMenuOpen), { class: 'menu-button', 'aria-expanded': String(isMenuOpen) }),
    h('div', { class: isMenuOpen ? 'menu open' : 'menu' },
      h('nav', { 'aria-label': 'Views', onclick: () => { if (isMenuOpen) { setOpen(false); } } }, VIEWS.map(({ name, label }) =>
        label && h('a', { href: `#${name}`, 'aria-current': name === current && 'page' }, label))),
      h('p', {}, `${problem ? 'No current data from' : 'Live from'} ${cluster.local_node}`),
      button('Log out', () => logOut().catch((error) => announce(`You are still logged in: ${errorText(error)}`)))),
  ];
}

/** @param {Cluster} cluster @param {string} problem */
function healthBanner(cluster, problem) {
  const severity = problem ? 'warning' : cluster.health.severity;
  const others = cluster.nodes.map(({ name }) => name).filter((name) => name !== cluster.local_node && /^[\w.-]+$/.test(name));
  return h('div', { class: `health ${severity}`, key: 'health' }, marker(severity),
    h('p', {}, h('span', { role: 'status' }, problem ? `${problem}.` : cluster.health.text),
      problem && [` The status below is ${duration(Math.round((Date.now() - live.sure) / 1000) * 1000)} old.`,
        others.length > 0 && ' Try another node:',
        others.map((name) => [' ', h('a', { href: `https://${name}:${location.port}/` }, name)])]));
}

function render() {
  const hadFocus = main.contains(document.activeElement);
  const cluster = live.status;
  if (cluster) {
    const at = place();
    const view = VIEWS.find(({ name }) => name === at.view) || VIEWS[0];
    const problem = connectionProblem(cluster);
    // A hidden tab receives no updates, so its title must not show a health.
    document.title = [!document.hidden && (problem || cluster.health.text), cluster.name || 'mainstay'].filter(Boolean).join(' – ');
    show(header, menu(cluster, view.below || view.name, problem));
    show(main, healthBanner(cluster, problem), h('div', { key: `${view.name}/${at.name}` }, view.render(cluster, at)));
  } else {
    document.title = live.needsLogin ? 'Log in – mainstay' : 'mainstay';
    show(header, h('div', { class: 'brand' }, h('span', {}, 'mainstay'), h('strong', {}, location.hostname)));
    show(main, live.needsLogin ? login(render, begin) : h('p', { class: 'empty', role: 'status' }, live.problem || 'Loading the status…'));
  }
  if (hadFocus && !main.contains(document.activeElement)) {
    main.focus({ preventScroll: true });
  }
}

addEventListener('hashchange', ({ oldURL, newURL }) => {
  render();
  if (oldURL.split('?')[0] !== newURL.split('?')[0]) {
    scrollTo(0, 0);
    main.focus({ preventScroll: true });
  }
});
addEventListener('redraw', render);
/** @type {HTMLElement} */ (document.querySelector('.skip')).onclick = (event) => {
  event.preventDefault(); // The fragment of the URL selects the view.
  main.focus();
};
setInterval(render, 5000); // Queries with a maximum age are repeated when they are rendered.
setInterval(() => live.link !== 'open' && render(), 1000);
follow(render);
render();
