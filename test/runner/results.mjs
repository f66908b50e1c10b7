// @ts-check
/** The last verdict of each test file, for `--failed`. Each has a file, so that neither a kill nor a second run loses any. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { at } from '../../build/bootstrap.mjs';

const DIRECTORY = at('dist', 'results');

/** @param {string} id */
const fileOf = (id) => join(DIRECTORY, encodeURIComponent(id));

/** @param {string} id */
export const lastVerdict = (id) => (existsSync(fileOf(id)) ? readFileSync(fileOf(id), 'utf8') : undefined);

/** @param {string} id */
export const forgetVerdict = (id) => rmSync(fileOf(id), { force: true });

/**
 * @param {string} id
 * @param {'ok' | 'skip' | 'FAIL'} verdict
 */
export function saveVerdict(id, verdict) {
  mkdirSync(DIRECTORY, { recursive: true });
  writeFileSync(fileOf(id), verdict);
}
