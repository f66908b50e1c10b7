import type { Log } from '../../lib/os/logging/log.js';
import type { RunFiles } from '../../lib/os/processes/system.js';

/** A flag that survives daemon restarts but no reboot, and needs no disk. */
export interface Mark {
  isSet(): boolean;
  set(isOn: boolean): void;
}

/** The mark is an empty file in the in-memory run directory, so it can be created even if that file system is full. */
export function openMark(files: RunFiles, path: string, log: Log): Mark {
  return {
    isSet: () => files.exists(path),
    set(isOn) {
      try {
        if (isOn) files.write(path, '');
        else if (files.exists(path)) files.remove(path);
      } catch (error) {
        log('error', `Could not update ${path}: ${(error as Error).message}`);
      }
    },
  };
}
