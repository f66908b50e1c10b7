import { appendFileSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { maskedLine } from '../../lib/editing/objects.js';
import type { Environment } from '../../lib/os/environment.js';
import { readIfReadable } from '../../lib/os/fs/read.js';

const MAX_LINES = 1000;
/** `resource secret RSC set`, also abbreviated. */
const SETS_SECRET = /(^|\s)se?c?r?e?t?\s+\S+\s+set\s/i;

/** The command history, newest first. File errors are ignored. */
export interface HistoryFile {
  readonly lines: string[];
  add(line: string): void;
}

function pathFor(env: Environment): string | undefined {
  const base = env['XDG_DATA_HOME'] ?? (env['HOME'] === undefined ? undefined : `${env['HOME']}/.local/share`);
  return base === undefined ? undefined : `${base}/crmsh/history`;
}

/** Lines with secrets are not saved, even masked: rerunning a masked line would store the mask as the value. */
export const hasSecret = (line: string, secret: RegExp | undefined): boolean =>
  maskedLine(line, secret) !== line || SETS_SECRET.test(line);

/** @param secret the names of the attributes whose values must not reach the file */
export function openHistory(env: Environment, secret?: RegExp): HistoryFile {
  const path = pathFor(env);
  let last = '';
  return {
    lines: (readIfReadable(path ?? '') ?? '').split('\n').filter(Boolean).slice(-MAX_LINES).reverse(),
    add(line) {
      if (path === undefined || line === last || line.trim() === '' || hasSecret(line, secret)) return;
      last = line;
      try {
        mkdirSync(dirname(path), { recursive: true });
        appendFileSync(path, `${line.replaceAll('\n', ' ')}\n`, { mode: 0o600 });
      } catch {
        // History is optional, so a write error must not disturb the user.
      }
    },
  };
}
