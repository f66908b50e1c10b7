import { NOUNS } from '../../tools/pcs/nouns.js';
import { runLine } from '../../tools/pcs/run.js';
import { inWorld, type Ran, type World } from './invoke.js';

/** Run a line of `pcs`, split at blanks. */
export function pcs(line: string | readonly string[], world: World = {}): Promise<Ran> {
  const argv = typeof line === 'string' ? line.split(' ').filter((word) => word !== '') : line;
  return inWorld('pcs', world, (make, streams) => runLine(NOUNS, argv, make, streams));
}

/** Split a script as a POSIX shell does. */
export function commandsIn(script: string): string[][] {
  const commands: string[][] = [[]];
  for (const [token] of script.matchAll(/\\\n|;|(?:'[^']*'|"[^"]*"|[^\s'";\\])+/g)) {
    if (token === ';') commands.push([]);
    else if (token !== '\\\n') commands.at(-1)?.push(token.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'));
  }
  return commands.filter((words) => words.length > 0);
}
