/**
 * Only a parent gets an exit status. So that a launcher can detect the failure of a daemon that it has adopted, the
 * daemon creates a marker file, and removes it on a clean exit.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { localSystem, type RunFiles } from './system.js';

const markerPath = (runDirectory: string, pid: number): string => join(runDirectory, `running-${pid}`);

export function createExitMarker(runDirectory: string): void {
  process.prependOnceListener('exit', (status) => {
    if (status === 0) removeExitMarker(runDirectory, process.pid);
  });
  try {
    writeFileSync(markerPath(runDirectory, process.pid), '', { flag: 'wx' });
  } catch {
    // The cluster must start even if /run is full.
  }
}

/** @returns whether the process had left a marker */
export function removeExitMarker(runDirectory: string, pid: number, files: RunFiles = localSystem.files): boolean {
  try {
    files.remove(markerPath(runDirectory, pid));
    return true;
  } catch {
    return false;
  }
}
