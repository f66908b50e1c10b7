// @ts-check
/** Remembers what has passed, for `--failed`. One file for each, so that neither a kill nor a second run loses any. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { at } from '../../build/bootstrap.mjs';

const DIRECTORY = at('dist', 'passed');

/** @param {string} id */
const markerOf = (id) => join(DIRECTORY, encodeURIComponent(id));

/** @param {string} id */
export const hasPassed = (id) => existsSync(markerOf(id));

/** @param {string} id */
export const forgetResult = (id) => rmSync(markerOf(id), { force: true });

/** @param {string} id */
export function markPassed(id) {
  mkdirSync(DIRECTORY, { recursive: true });
  writeFileSync(markerOf(id), '');
}
