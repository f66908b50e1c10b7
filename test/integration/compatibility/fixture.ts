import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Test } from 'tap';
import { CHECKOUT } from '../../harness/examples.js';

/** A directory of `test/golden/stores`. Its copies are removed when their test ends. */
export function fixture(name: string) {
  const source = join(CHECKOUT, 'test/golden/stores', name);
  const read = (file: string): string => readFileSync(join(source, file), 'utf8');
  const list = (directory: string): string[] => readdirSync(join(source, directory));
  const copyFixture = (t: Test): string => {
    const directory = mkdtempSync(join(tmpdir(), 'store-'));
    t.teardown(() => rmSync(directory, { recursive: true }));
    cpSync(source, directory, { recursive: true });
    return directory;
  };
  return { read, list, copyFixture };
}
