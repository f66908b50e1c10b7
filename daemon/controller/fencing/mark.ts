import { existsSync, rmSync, writeFileSync } from 'node:fs';
import type { Log } from '../../../lib/os/logging/log.js';

/** A local record that the node was fenced during this boot. It survives daemon restarts, and needs no disk. */
export interface FencedMark {
  isSet(): boolean;
  set(isFenced: boolean): void;
}

/** The mark is an empty file in the in-memory run directory, so it can be created even if that file system is full. */
export function openFencedMark(runDirectory: string, boot: string, log: Log): FencedMark {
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
