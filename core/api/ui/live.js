// SPDX-License-Identifier: Apache-2.0
// What is known of the cluster now: the host says that something has changed, the status is asked for then.

import { get, login } from './api.js';

// The host says something every 15 s. After a silence it is asked anew, and has a moment until people are told.
const SILENCE_MS = 18_000;
const ANSWER_MS = 5_000;
const RETRY_MS = 2_000;

export const live = {
  /** @type {Cluster | null} null until the first response */
  status: null,
  /** counts the answers */
  serial: 0,
  /** when that was surely the cluster's state */
  sure: 0,
  /** whether this host speaks @type {'asked' | 'open' | 'lost'} */
  link: 'asked',
  /** why there was no answer to the last question */
  problem: '',
  needsLogin: false,
  /** aborted when this host has been silent for so long that no answer will come */
  silence: new AbortController(),
};

/** @type {EventSource | null} */
let stream = null;
let told = () => {};
let asking = false;
let askAgain = false;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let watch;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let retry;

/** @param {() => void} changed called whenever `live` is another one */
export function follow(changed) {
  told = changed;
  // Browsers allow six connections to a host, over all tabs.
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) {
      close();
      told();
    } else if (!live.needsLogin) {
      open();
    }
  });
  addEventListener('logged-out', () => {
    close();
    Object.assign(live, { status: null, problem: '', needsLogin: true });
    told();
  });
  open();
}

/** After a login. */
export function begin() {
  live.needsLogin = false;
  open();
}

function open() {
  close();
  if (document.hidden) {
    return; // until it is looked at
  }
  refresh();
  stream = new EventSource('/api/v1/events');
  stream.onopen = heard;
  stream.addEventListener('alive', heard);
  stream.addEventListener('changed', () => {
    heard();
    refresh();
  });
  stream.onerror = () => {
    close();
    live.link = 'lost';
    watch = setTimeout(open, RETRY_MS);
    told();
  };
  // A slow network may need longer than people should wait for the news.
  watch = setTimeout(() => {
    live.link = 'lost';
    live.silence.abort();
    live.silence = new AbortController();
    watch = setTimeout(open, SILENCE_MS);
    told();
  }, ANSWER_MS);
}

function close() {
  stream?.close();
  stream = null;
  clearTimeout(watch);
  clearTimeout(retry);
  live.link = live.link === 'open' ? 'asked' : live.link;
}

function heard() {
  clearTimeout(watch);
  watch = setTimeout(open, SILENCE_MS);
  live.sure = live.problem ? live.sure : Date.now();
  if (live.link !== 'open') {
    live.link = 'open';
    told();
  }
}

async function refresh() {
  askAgain = asking;
  if (asking) {
    return;
  }
  asking = true;
  clearTimeout(retry);
  const { number } = login;
  /** @type {Partial<typeof live>} */
  let news;
  try {
    // What was asked before a silence must not hold up the question after it.
    const signal = AbortSignal.any([live.silence.signal, AbortSignal.timeout(SILENCE_MS)]);
    news = { status: await get('/views/cluster', signal), serial: live.serial + 1, sure: Date.now(), problem: '' };
  } catch (error) {
    news = { problem: String(error instanceof Error ? error.message : error) };
  }
  asking = false;
  if (number === login.number) {
    Object.assign(live, news);
    retry = live.problem && stream ? setTimeout(refresh, RETRY_MS) : undefined;
    told();
  }
  if (askAgain) {
    refresh();
  }
}
