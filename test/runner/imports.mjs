// @ts-check
/** Tells from a test's imports whether it needs the executable. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { at } from '../../build/bootstrap.mjs';

const TESTS = at('dist', 'js', 'test');

/**
 * Whether one of the compiled test files, or test code that it imports, can start a process.
 * @param {readonly string[]} files
 */
export function startsProcesses(files) {
  const reached = new Set(files);
  for (const file of reached) {
    for (const [, target = ''] of readFileSync(file, 'utf8').matchAll(/^(?:import|export) [^;]*?from '([^']+)';/gm)) {
      if (target === 'node:child_process') return true;
      const path = join(dirname(file), target);
      if (target.startsWith('.') && path.startsWith(TESTS)) reached.add(path);
    }
  }
  return false;
}
