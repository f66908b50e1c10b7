import { appendFileSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Environment } from '../../lib/os/environment.js';
import { readIfReadable } from '../../lib/os/fs/read.js';

const MAX_LINES = 1000;

/** The command history, newest first. File errors are ignored. */
export interface HistoryFile {
  readonly lines: string[];
  add(line: string): void;
}

function pathFor(env: Environment): string | undefined {
  const base = env['XDG_DATA_HOME'] || (env['HOME'] && `${env['HOME']}/.local/share`);
  return base ? `${base}/crmsh/history` : undefined;
}

export function openHistory(env: Environment): HistoryFile {
  const path = pathFor(env);
  let last = '';
  return {
    lines: (readIfReadable(path ?? '') ?? '').split('\n').filter(Boolean).slice(-MAX_LINES).reverse(),
    add(line) {
      if (path === undefined || line === last || line.trim() === '') return;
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
