// @ts-check
/**
 * Preloaded into a test process, and imported by modules with probes. Appends to a log as each test file begins and as
 * it first reaches each mutant's site. The processes that a test starts append to the same log.
 */
import { subscribe } from 'node:diagnostics_channel';
import { appendFileSync } from 'node:fs';
import { at } from '../../../build/bootstrap.mjs';

/**
 * @typedef {object} Entry
 * @property {number} pid
 * @property {number} time
 * @property {string} [began] a test file
 * @property {string} [reached] a mutant's id
 * @property {string} [loaded] a module whose top level has run
 * @property {number} [cpuSeconds] what the process has used since its last such entry
 */

export const LOG = at('dist', 'probes.jsonl');

/** @type {Set<string>} */
const seen = new Set();

/** @param {Partial<Entry>} entry */
const log = (entry) => appendFileSync(LOG, `${JSON.stringify({ ...entry, pid: process.pid, time: Date.now() })}\n`);

/** @param {string} id */
export function reach(id) {
  if (seen.has(id)) return;
  seen.add(id);
  log({ reached: id });
}

/** @param {string} source */
export const loaded = (source) => log({ loaded: source });

let loggedSeconds = 0;

function logCpuTime() {
  const { user, system } = process.cpuUsage();
  const seconds = (user + system) / 1e6;
  log({ cpuSeconds: seconds - loggedSeconds });
  loggedSeconds = seconds;
}

process.on('exit', logCpuTime);
subscribe('test-file', (file) => {
  logCpuTime();
  seen.clear();
  log({ began: String(file) });
});
