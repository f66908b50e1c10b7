import { readFileSync } from 'node:fs';

/** Whether a shell has run this process from a typed line or from `ssh -t HOST LINE`, and not from a script. */
export function isTypedCommand(): boolean {
  try {
    const status = readFileSync('/proc/self/stat', 'utf8');
    const [, parent, group, session] = status
      .slice(status.lastIndexOf(')') + 2)
      .split(' ')
      .map(Number);
    const [program = '', option] = readFileSync(`/proc/${parent}/cmdline`, 'utf8').split('\0');
    // Only a shell with job control gives each pipeline a process group.
    return program.endsWith('sh') && (group === process.pid || (parent === session && option === '-c'));
  } catch {
    return false;
  }
}
