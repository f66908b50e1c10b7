import { spawnSync } from 'node:child_process';
import { compressed } from '../../lib/os/fs/text.js';

/** Options for a test that cannot run without bzip2. */
export const NEEDS_BZIP2 = { skip: spawnSync('bzip2', ['--help']).error !== undefined && 'bzip2 is not installed' };

/** The content of a saved scheduler input. Without bzip2 it stays plain: readers go by content, not by name. */
export const savedInput = async (cib: string, path: string): Promise<string | Uint8Array> =>
  NEEDS_BZIP2.skip ? cib : compressed(cib, path);
