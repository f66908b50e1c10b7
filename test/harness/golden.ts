import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tap';
import { repository } from './repository.js';

/** Compares a text with a file in `test/golden/`, which `UPDATE_GOLDEN=1` rewrites. */
export function matchGolden(t: Test, name: string, text: string): void {
  const path = join(repository(import.meta.dirname), 'test', 'golden', name);
  if (process.env['UPDATE_GOLDEN']) writeFileSync(path, text);
  t.equal(text, readFileSync(path, 'utf8'), name);
}
