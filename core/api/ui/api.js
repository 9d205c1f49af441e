// SPDX-License-Identifier: Apache-2.0
// Requests to the host that serves this page.

// Passwords may take 20 s to be checked.
const PATIENCE_MS = 25_000;

/** What was asked for one login is nothing to the next. */
export const login = { number: 0 };

/** Tells the window, too. */
function over() {
  login.number += 1;
  dispatchEvent(new Event('logged-out'));
}

/** What the host said instead of an answer; `status` is 0 where there was none. */
export class Refusal extends Error {
  /** @param {number} status @param {{code?: string, message?: string, fix?: string}} error */
  constructor(status, error) {
    super(error.message || 'The request failed without an error message');
    this.status = status;
    this.fix = error.fix || '';
  }
}

/**
 * @param {string} method @param {string} path below /api/v1
 * @param {unknown} [body] @param {Record<string, string>} [headers]
 * @param {AbortSignal} [signal] when to wait no longer
 * @returns {Promise<any>} the answer
 */
async function request(method, path, body, headers = {}, signal = AbortSignal.timeout(PATIENCE_MS)) {
  const { number } = login;
  let response;
  let text;
  try {
    response = await fetch('/api/v1' + path, {
      method,
      headers: body === undefined ? headers : { 'Content-Type': 'application/json', ...headers },
      body: body === undefined ? undefined : JSON.stringify(body),
      cache: 'no-store',
      signal,
    });
    text = await response.text();
  } catch {
    throw new Refusal(0, { message: 'No response from this node' });
  }
  const isJson = (response.headers.get('Content-Type') || '').includes('json');
  const answer = isJson && text ? JSON.parse(text) : text;
  if (response.status === 401 && path !== '/session' && number === login.number) {
    over();
  }
  if (!response.ok) {
    throw new Refusal(response.status, answer.error || { message: `The API server returned HTTP status ${response.status}` });
  }
  return answer;
}

/** @param {string} path @param {AbortSignal} [signal] when to wait no longer */
export const get = (path, signal) => request('GET', path, undefined, {}, signal);

/** @param {string} user @param {string} password */
export async function logIn(user, password) {
  await request('POST', '/session', { user, password });
  login.number += 1;
}

export const logOut = () => request('DELETE', '/session').then(over);

/** Commands that do more than to change the configuration. */
const NO_PLAN = { version: '', plan: '', sentences: ['This command does not support a dry run. Apply runs it immediately.'], warnings: [] };

/**
 * @typedef {{version: string, plan: string, sentences: string[], warnings: string[], summary?: string, steps?: {text: string}[]}} Plan
 * @param {string[]} words of a command of `mainstay`
 * @returns {Promise<Plan>} what it would do
 */
export const plan = (words) => request('POST', '/plan', { words }).catch((error) => {
  if (error.status === 501) {
    return NO_PLAN;
  }
  throw error;
});

/**
 * Does what was planned, once, however often it is sent with that key. It may take as long as the cluster needs.
 * @param {string[]} words @param {Plan} planned @param {string} reason @param {string} key
 * @param {AbortSignal} signal when to wait no longer
 * @returns {Promise<{messages: string[], warnings: string[]}>}
 */
export const carryOut = (words, planned, reason, key, signal) => request('POST', '/commands',
  { words, ...(planned.plan && { plan: planned.plan }), ...(reason && { reason }) },
  { 'If-Match': planned.version ? `"${planned.version}"` : '*', 'Idempotency-Key': key }, signal);
