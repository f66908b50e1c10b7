import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Nearest folder upwards with a package of ours, wherever the compiled tests lie. */
export function repository(from: string): string {
  for (let folder = from; ; folder = dirname(folder)) {
    try {
      if (JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).name === 'metronome') return folder;
    } catch {
      if (dirname(folder) === folder) throw new Error('not inside the repository');
    }
  }
}

function defaultCases(): string {
  const root = repository(dirname(fileURLToPath(import.meta.url)));
  const fetched = join(root, '.conformance', 'cts', 'scheduler');
  return existsSync(fetched) ? fetched : join(root, '..', 'shared', 'conformance', 'scheduler');
}

/** Where Pacemaker's scheduler cases are, if they are anywhere. `npm run scheduler-cases` fetches them. */
export const CONFORMANCE = process.env['METRONOME_CONFORMANCE'] ?? defaultCases();
