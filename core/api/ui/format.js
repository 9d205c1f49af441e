// SPDX-License-Identifier: Apache-2.0
// Numbers, times and commands as text.

/** @param {number} count @param {string} noun */
export const counted = (count, noun) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

/** @param {number} ms */
export function duration(ms) {
  /** @type {[string, number][]} */
  const units = [['d', 86_400_000], ['h', 3_600_000], ['min', 60_000], ['s', 1000]];
  const [unit, size] = units.find((each) => ms >= each[1]) || ['ms', 1];
  return `${Number((ms / size).toFixed(1))} ${unit}`;
}

const CLOCK = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
const DAY = new Intl.DateTimeFormat('en-GB', { month: 'short', day: 'numeric' });

/** In the browser's time zone, with the date unless it is today. @param {number} ms */
export function moment(ms) {
  const isToday = new Date(ms).toDateString() === new Date().toDateString();
  return isToday ? CLOCK.format(ms) : `${DAY.format(ms)} ${CLOCK.format(ms)}`;
}

/** A command line for a shell, with its passwords hidden. @param {string[]} args */
export function commandLine(args) {
  const masked = args.map((arg) => arg.replace(/^([^=]*(?:passw|secret|token)[^=]*=).+/is, '$1******'));
  return ['mainstay', ...masked.map((arg) => (/^[\w@%+=:,./-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`))].join(' ');
}

/** Splits at blanks outside quotes. @param {string} line */
export const splitArguments = (line) =>
  (line.match(/(?:"[^"]*"|'[^']*'|\S)+/g) || []).map((arg) => arg.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));

/** NAME=VALUE for each value that is set. @param {Values} values */
export const assignments = (values) => Object.entries(values).filter(([, value]) => value).map(([name, value]) => `${name}=${value}`);

/** The names in a list that a user has typed. @param {string} text */
export const namesIn = (text) => text.split(/[\s,]+/).filter(Boolean);
