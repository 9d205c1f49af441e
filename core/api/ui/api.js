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

/** @typedef {{args: string[], input?: string}} Command the arguments of `mainstay`, and its standard input */

/**
 * @param {Command} command
 * @returns {Promise<Plan | string | null>} the plan; the output of a command that changes nothing; or null if it has no dry run
 */
export async function plan(command) {
  try {
    const result = await request('POST', '/plan', command);
    return typeof result === 'string' || result.plan ? result : JSON.stringify(result, null, 2);
  } catch (error) {
    if (error instanceof Refusal && error.status === 501) {
      return null;
    }
    throw error;
  }
}

/**
 * Applies the command only if its plan is unchanged, and only once for each key.
 * @param {Command} command @param {Plan | null} planned @param {string} reason @param {string} key
 * @param {AbortSignal} signal ends the wait, which has no timeout
 * @returns {Promise<{messages: string[], warnings: string[], output?: string}>}
 */
export const apply = (command, planned, reason, key, signal) => request('POST', '/commands',
  { ...command, plan: planned?.plan, reason },
  { 'If-Match': planned ? `"${planned.version}"` : '*', 'Idempotency-Key': key }, signal);

/** @param {unknown} error */
export function errorText(error) {
  const text = error instanceof Error ? error.message : String(error);
  return error instanceof Refusal && error.fix ? `${text} (${error.fix})` : text;
}
