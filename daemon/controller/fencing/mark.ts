import { existsSync, rmSync, writeFileSync } from 'node:fs';
import type { Log } from '../../../lib/os/logging/log.js';

/** A node's own record that this boot was fenced. It outlives the daemons, and needs no disk. */
export interface FencedMark {
  isSet(): boolean;
  set(isFenced: boolean): void;
}

/** An empty file in the run directory, which is in memory, so that even a full one can take it. */
export function fencedMarkIn(runDirectory: string, boot: string, log: Log): FencedMark {
  const path = `${runDirectory}/fenced-${boot}`;
  return {
    isSet: () => existsSync(path),
    set(isFenced) {
      try {
        if (isFenced) writeFileSync(path, '');
        else rmSync(path, { force: true });
      } catch (error) {
        log('error', `Could not update ${path}: ${(error as Error).message}`);
      }
    },
  };
}
