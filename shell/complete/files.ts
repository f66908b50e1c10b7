import { isDirectory } from '../../lib/agents/files.js';
import { listDirectory } from '../../lib/os/fs/read.js';

/** The paths that begin with `partial`; directories end in a slash. As in a shell, hidden files need their dot. */
export function filesFor(partial: string): string[] {
  const directory = partial.slice(0, partial.lastIndexOf('/') + 1);
  const start = partial.slice(directory.length);
  return listDirectory(directory || '.')
    .filter((name) => name.startsWith(start) && (start !== '' || !name.startsWith('.')))
    .map((name) => directory + name + (isDirectory(directory + name) ? '/' : ''));
}
