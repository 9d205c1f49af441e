// SPDX-License-Identifier: Apache-2.0
// Answers that only some views need: asked for when they are shown, and again when the cluster has changed.

import { get, login } from './api.js';
import { live } from './live.js';

/** @typedef {{value?: any, error?: string, serial: number, at: number, asking: boolean}} Answer */

/** @type {Map<string, Answer>} */
const answers = new Map();
let owner = login.number;
let told = () => {};

/** @param {() => void} changed called when an answer has come */
export function onAnswer(changed) {
  told = changed;
}

/**
 * The last answer to a GET, while a newer one is on its way.
 * @param {string} path below /api/v1
 * @param {number} [gap] milliseconds between two questions; Infinity: what never changes
 * @returns {Answer}
 */
export function answer(path, gap = 1000) {
  if (owner !== login.number) {
    owner = login.number;
    answers.clear();
  }
  const known = answers.get(path) || { serial: -1, at: -Infinity, asking: false };
  answers.set(path, known);
  const stays = gap === Infinity && !known.error;
  const isOld = known.serial < 0 || (known.serial !== live.serial && !stays);
  if (isOld && !known.asking) {
    known.asking = true;
    // Where something has changed more is about to, and the host has better things to do.
    const pause = gap === Infinity ? 1000 : gap;
    setTimeout(() => ask(path, known), known.serial < 0 ? 0 : Math.max(pause / 2, known.at + pause - Date.now()));
  }
  return known;
}

/** @param {string} path @param {Answer} known */
async function ask(path, known) {
  known.serial = live.serial;
  try {
    known.value = await get(path);
    known.error = undefined;
  } catch (error) {
    known.error = String(error instanceof Error ? error.message : error);
  }
  known.at = Date.now();
  known.asking = false;
  told();
}
