// SPDX-License-Identifier: Apache-2.0
// The one way in which the document changes: elements are described by h(), and show() makes what is there equal to them.
// What stays the same element keeps focus, selection and what was typed. Text is only ever set as text.

const SVG_TAGS = new Set(['svg', 'g', 'rect', 'path', 'line', 'polyline', 'text', 'title']);

/** Requests that the page is rendered again. */
export const redraw = () => { dispatchEvent(new Event('redraw')); };

/**
 * An element. Properties that begin with "on" are handlers, all others attributes; false and null leave one out.
 * `key` tells siblings apart that change places.
 * @param {string} tag
 * @param {Record<string, any>} [properties]
 * @param {...Content} children
 * @returns {Element}
 */
export function h(tag, properties = {}, ...children) {
  const element = SVG_TAGS.has(tag) ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
  for (const [name, value] of Object.entries(properties)) {
    if (name.startsWith('on')) {
      /** @type {any} */ (element)[name] = value;
    } else if (value !== false && value != null) {
      element.setAttribute(name === 'key' ? 'data-key' : name, value === true ? '' : String(value));
    }
  }
  element.append(...nodes(children));
  return element;
}

/**
 * Makes the children of `parent` what is wanted.
 * @param {Element} parent
 * @param {...Content} wanted
 */
export function show(parent, ...wanted) {
  const all = nodes(wanted);
  const keys = new Set(all.map(keyOf));
  // First, so that what stays need not move, which would take the focus from it.
  [...parent.childNodes].filter((old) => keyOf(old) !== null && !keys.has(keyOf(old))).forEach((old) => old.remove());
  let place = parent.firstChild;
  for (const node of all) {
    const old = counterpart(place, node);
    if (!old) {
      parent.insertBefore(node, place);
      continue;
    }
    if (old !== place) {
      parent.insertBefore(old, place);
    }
    place = old.nextSibling;
    adjust(old, node);
  }
  while (place) {
    const next = place.nextSibling;
    place.remove();
    place = next;
  }
}

/** @param {Content[]} content @returns {Node[]} */
function nodes(content) {
  return /** @type {unknown[]} */ (content).flat(Infinity).filter((each) => each != null && each !== false && each !== '')
    .map((each) => (each instanceof Node ? each : document.createTextNode(String(each))));
}

const HANDLERS = ['onclick', 'onsubmit', 'onchange', 'oninput'];

/**
 * The node from `place` on that is to become `node`: with a key the one that has it, else only `place` itself.
 * @param {ChildNode | null} place @param {Node} node @returns {ChildNode | null}
 */
function counterpart(place, node) {
  const key = keyOf(node);
  for (let old = place; old; old = old.nextSibling) {
    if (old.nodeName === node.nodeName && keyOf(old) === key) {
      return old;
    }
    if (key === null) {
      return null;
    }
  }
  return null;
}

/** @param {Node} node */
function keyOf(node) {
  return node instanceof Element ? node.getAttribute('data-key') : null;
}

/** @param {ChildNode} old @param {Node} node */
function adjust(old, node) {
  if (!(old instanceof Element) || !(node instanceof Element)) {
    if (old.nodeValue !== node.nodeValue) {
      old.nodeValue = node.nodeValue;
    }
    return;
  }
  for (const { name } of [...old.attributes]) {
    // Whether people have opened it is theirs to say.
    if (!node.hasAttribute(name) && !(name === 'open' && old.nodeName === 'DETAILS')) {
      old.removeAttribute(name);
    }
  }
  for (const { name, value } of node.attributes) {
    if (old.getAttribute(name) !== value) {
      old.setAttribute(name, value);
    }
  }
  for (const handler of HANDLERS) {
    /** @type {any} */ (old)[handler] = /** @type {any} */ (node)[handler];
  }
  show(old, ...node.childNodes);
  // The program, not the user, owns the value of a control with this attribute.
  const value = node.getAttribute('data-value');
  if (value !== null && 'value' in old && old.value !== value) {
    old.value = value;
  }
}
