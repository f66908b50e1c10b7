import { readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { isDirectory } from '../../lib/os/fs/kinds.js';

const withHome = (path: string): string => (path.startsWith('~/') ? homedir() + path.slice(1) : path);

/** The paths in the directory of `partial`; directories end in a slash. As in a shell, hidden files need their dot. */
export function filesFor(partial: string): string[] {
  const directory = partial.slice(0, partial.lastIndexOf('/') + 1);
  try {
    return readdirSync(withHome(directory) || '.', { withFileTypes: true })
      .filter(({ name }) => partial !== directory || !name.startsWith('.'))
      .map((entry) => {
        const path = directory + entry.name;
        return entry.isDirectory() || (entry.isSymbolicLink() && isDirectory(withHome(path))) ? `${path}/` : path;
      })
      .sort();
  } catch {
    return [];
  }
}
