import { dirname } from 'node:path';
import type { ClientEnvironment } from '../../lib/clients/cib/client.js';
import { shadowFile } from '../../lib/clients/cib/shadow.js';
import { listDirectory } from '../../lib/os/fs/read.js';

const PREFIX = 'shadow.';

/** The sorted names of all shadow copies. */
export function shadowNames(env: ClientEnvironment): string[] {
  const names = listDirectory(dirname(shadowFile('x', env)));
  return names.filter((name) => name.startsWith(PREFIX)).map((name) => name.slice(PREFIX.length));
}
