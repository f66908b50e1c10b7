// @ts-check
/** Follows the imports of compiled tests, as far as they stay in test code. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { at } from '../../build/bootstrap.mjs';

const TESTS = at('dist', 'js', 'test');
const IMPORT = /^(?:import|export) (?:[^;]*?from )?'([^']+)';/gm;

/**
 * @param {readonly string[]} files
 * @returns {Set<string>} those files, the test code that they import, and the modules of Node.js that any of it imports
 */
export function importedBy(files) {
  const reached = new Set(files);
  for (const file of reached) {
    if (file.startsWith('node:')) continue;
    for (const [, target = ''] of readFileSync(file, 'utf8').matchAll(IMPORT)) {
      const path = join(dirname(file), target);
      if (target.startsWith('node:')) reached.add(target);
      else if (target.startsWith('.') && path.startsWith(TESTS)) reached.add(path);
    }
  }
  return reached;
}

/**
 * Whether one of the tests can start a process, and so needs the executable.
 * @param {readonly string[]} files
 */
export const startsProcesses = (files) => importedBy(files).has('node:child_process');
