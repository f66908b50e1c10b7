import { readFileSync } from 'node:fs';
import type { Environment } from '../../../lib/os/environment.js';

function textOf(path: string | undefined): string | undefined {
  try {
    return path ? readFileSync(path, 'utf8') : undefined;
  } catch {
    // Readline also ignores a file that it cannot read.
    return undefined;
  }
}

/** Whether readline's start-up file selects vi's keys for all programs. */
export function prefersVi({ INPUTRC, HOME }: Environment): boolean {
  const text = textOf(INPUTRC || (HOME && `${HOME}/.inputrc`)) ?? textOf(HOME && '/etc/inputrc') ?? '';
  let depth = 0;
  let mode = '';
  for (const line of text.split('\n').map((each) => each.trim().toLowerCase())) {
    depth += Number(line.startsWith('$if')) - Number(line.startsWith('$endif'));
    if (depth === 0) mode = /^set\s+editing-mode\s+(\w+)/.exec(line)?.[1] ?? mode;
  }
  return mode === 'vi';
}
