// @ts-check
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { at } from '../../build/bootstrap.mjs';

/**
 * Makes `tap` resolve to file.mjs in the compiled tests, by a package beside them. A loader hook would send every
 * import through another thread, and commands import their tables each time they run.
 */
export function aliasTap() {
  const directory = at('dist', 'js', 'test', 'node_modules', 'tap');
  const target = relative(directory, at('test', 'runner', 'file.mjs'));
  const index = join(directory, 'index.mjs');
  // Another run may be reading it.
  if (existsSync(join(directory, 'package.json')) && readFileSync(index, 'utf8').includes(target)) return;
  mkdirSync(directory, { recursive: true });
  writeFileSync(index, `export * from '${target}';\nexport { default } from '${target}';\n`);
  writeFileSync(join(directory, 'package.json'), JSON.stringify({ exports: './index.mjs' }));
}
