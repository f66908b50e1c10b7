// @ts-check
/** The seconds that each slow test file takes. They are in the repository, so that a fresh clone has them. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { at } from '../../build/bootstrap.mjs';

const FILE = at('test', 'runner', 'times.json');
const MIN_RECORDED_SECONDS = 2;

/** @returns {Record<string, number>} by the id of a test file */
export const readTimes = () => JSON.parse(readFileSync(FILE, 'utf8'));

/** @param {string} id */
const hasSource = (id) => existsSync(at('test', `${id.split(' ')[0]}.test.ts`));

/**
 * Keeps the times of the other files.
 * @param {readonly { id: string, seconds: number }[]} results
 */
export function recordTimes(results) {
  const measured = Object.fromEntries(results.map(({ id, seconds }) => [id, seconds]));
  const times = Object.entries({ ...readTimes(), ...measured })
    .filter(([id, seconds]) => seconds >= MIN_RECORDED_SECONDS && hasSource(id))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([id, seconds]) => [id, Math.round(seconds)]);
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(times), undefined, 2)}\n`);
}
