import { CibError } from '../result/error.js';
import { parseInterval } from '../time/interval.js';
import { type ClusterLog, note } from './log.js';

const CACHE = new Map<string, number>();
const MAX_CACHE_ENTRIES = 10_000;
const MAX_INTERVAL_MS = 4_294_967_295;

/** Parses an interval into 32-bit milliseconds. Returns 0 if it is absent or invalid (which is logged). */
export function intervalMs(text: string | undefined, logger: ClusterLog): number {
  if (text === undefined) return 0;
  const known = CACHE.get(text);
  if (known !== undefined) return known;
  try {
    const value = parseInterval(text, ({ level, source, message }) => note(logger, level, source, message));
    if (CACHE.size >= MAX_CACHE_ENTRIES) CACHE.clear();
    CACHE.set(text, value);
    return value;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return error.code === 'ERANGE' && !/^\s*-/.test(text) ? MAX_INTERVAL_MS : 0;
  }
}

/** Rounds milliseconds to seconds. A nonzero value gives at least 1. */
export const toSeconds = (milliseconds: number): number =>
  milliseconds === 0 ? 0 : Math.max(1, Math.round(milliseconds / 1000));
