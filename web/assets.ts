import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * The bundled files in `dist/page`, by name; empty if they were not built. The executable embeds them, and
 * `build/page.mjs` replaces this module there.
 */
export function readAssets(): ReadonlyMap<string, string> {
  const directory = join(dirname(process.argv[1] ?? ''), '..', 'page');
  const names = existsSync(directory) ? readdirSync(directory) : [];
  return new Map(names.map((name) => [name, readFileSync(join(directory, name), 'utf8')]));
}
