import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CONFORMANCE } from '../harness/repository.js';

export interface Sample {
  readonly name: string;
  readonly text: string;
}

/** The CIBs of Pacemaker's scheduler cases; none where they are missing. */
export function conformanceCibs(): Sample[] {
  if (!CONFORMANCE) return [];
  const folder = join(CONFORMANCE, 'xml');
  return readdirSync(folder)
    .filter((file) => file.endsWith('.xml'))
    .sort()
    .map((name) => ({ name, text: readFileSync(join(folder, name), 'utf8') }));
}
