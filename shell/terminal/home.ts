import { shellLine } from '../../lib/os/processes/shell-line.js';
import { scanWords } from '../grammar/words.js';
import type { Session } from '../session.js';
import { targetOf } from '../target.js';
import type { Route } from './route.js';

/** Expands an unquoted `~` or `~/` at the start of a word. A statement's words are the cluster's, and stay. */
export async function withHome({ env }: Session, route: Route): Promise<Route> {
  const home = env['HOME'];
  if (!home || !route.line.includes('~')) return route;
  const { command } = await targetOf(route.level, route.line);
  if (command?.isStatement || command?.raw) return route;
  let { line } = route;
  for (const { start } of scanWords(line).toReversed())
    if (/^~(\/|\s|$)/.test(line.slice(start))) line = line.slice(0, start) + shellLine([home]) + line.slice(start + 1);
  return { ...route, line };
}
