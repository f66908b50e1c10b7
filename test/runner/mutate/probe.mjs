// @ts-check
/**
 * Preloaded into a test process, and imported by modules with probes. Appends to a log as each test file begins and as
 * it first reaches each mutant's site. The processes that a test starts append to the same log.
 */
import { subscribe } from 'node:diagnostics_channel';
import { appendFileSync } from 'node:fs';
import { at } from '../../../build/bootstrap.mjs';

/** @typedef {{ began?: string, reached?: string, loaded?: string, pid: number, time: number }} Entry */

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

subscribe('test-file', (file) => {
  seen.clear();
  log({ began: String(file) });
});
