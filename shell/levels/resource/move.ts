import { CibError } from '../../../cib/result/error.js';
import { parseSpan } from '../../../cib/time/span.js';
import { banLines, type Relocated, type Relocation, relocate } from '../../../lib/editing/locations.js';
import type { CommitEdits } from '../../../lib/editing/workspace.js';
import { type Grammar, optional, sequence } from '../../grammar/argument.js';
import type { Expectation } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { rejection, remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { node as nodeArgument, resource } from '../arguments.js';
import { commitNow } from '../edits.js';

/** Words that are meant as a lifetime, valid or not. */
const LIFETIME = /^(P\d|P\w*T\d|\d{4}-|reboot$|forever$)/;
const isLifetime = (word: string): boolean => LIFETIME.test(word) || parseSpan(word) !== undefined;

/** To pcs, `1M` is a month, so that stays invalid here. */
function isoLifetime(word: string): string {
  const span = /M$/.test(word) ? undefined : parseSpan(word);
  return span === undefined ? word : `PT${Math.ceil(span / 1000)}S`;
}

const LIFETIMES = ['PT1H', 'P1D', 'forever'];

/** Completes the next argument: first a node, then a lifetime. */
const targetAfter = (words: readonly string[]): Expectation => ({
  title: '<node>|<lifetime>|force',
  unlisted: /^(P|reboot$|forever$)/,
  complete(sources) {
    const rest = words.filter((text) => text !== 'force');
    const [node] = rest;
    const next = node === undefined ? sources.nodes() : rest.length === 1 ? LIFETIMES : [];
    return [...next, ...(words.includes('force') ? [] : ['force'])].map((text) => ({ text }));
  },
});

const GRAMMAR: Grammar<MoveRequest> = {
  usage: '<rsc> [<node>] [<lifetime>] [force]',
  read(reader, session) {
    const id = resource.read(reader, session);
    const words: string[] = [];
    while (!reader.done) words.push(reader.any(targetAfter(words)));
    reader.expect(targetAfter(words));
    return { id, words };
  },
};

interface MoveRequest {
  readonly id: string;
  readonly words: readonly string[];
}

async function constrain(
  session: Session,
  action: 'move' | 'ban',
  { id, words }: MoveRequest,
): Promise<CommandResult | undefined> {
  const title = action === 'move' ? 'Move' : 'Ban';
  const force = words.includes('force') || session.options.force;
  const rest = words.filter((text) => text !== 'force');
  if (rest.length > 2) throw new CibError('EINVAL', `usage: ${action} ${GRAMMAR.usage}`);
  const [first, second] = rest;
  const node = first === undefined ? undefined : (await session.workspace()).nodeName(first);
  if (first !== undefined && node === undefined && (second !== undefined || !isLifetime(first))) {
    throw new CibError('ENXIO', `Not our node: ${first}`);
  }
  const given = node === undefined ? first : second;
  const lifetime = given === 'forever' ? undefined : given && isoLifetime(given);
  if (lifetime !== undefined && !lifetime.startsWith('P')) {
    throw new CibError(
      'EINVAL',
      `invalid lifetime '${lifetime}': expected a duration such as 30min, 2h or P1D, or forever`,
    );
  }
  if (action === 'move' && node === undefined && !force) {
    throw new CibError('EINVAL', `No target node: ${title} requires either a target node or 'force'`);
  }
  let relocated: Relocated;
  try {
    relocated = await relocateNow(session, { action, id, node, lifetime, force });
    if (action === 'ban' && !session.answer) session.narrate(`${banLines(relocated.ban).join('\n')}\n`);
  } catch (error) {
    if (!(error instanceof CibError) || error.code !== 'already') throw error;
    return rejection(
      'refused',
      `${id} already runs on ${node}: nothing was changed (\`force\` creates the constraint anyway)`,
    );
  }
  const place = node === undefined ? '' : ` to ${node}`;
  const result = remarks(
    `${title} constraint created for ${id}${place}`,
    `Use \`crm resource clear ${id}\` to remove this constraint`,
  );
  return { ...result, goals: [{ kind: action, id, node, before: relocated.before }] };
}

async function relocateNow(session: Session, relocation: Relocation): Promise<Relocated> {
  const commit: CommitEdits = (edits) => commitNow(session, edits, { withoutQuorum: relocation.force });
  return relocate(await session.cib(), relocation, session.now(), commit);
}

export const MOVE = command({
  name: 'move',
  aliases: ['migrate'],
  summary: 'Move a resource to another node',
  help: 'Creates a location constraint that prefers the node. Without a node, `force` bans the resource from its current node. The constraint lasts until `clear`, or for a lifetime such as 30min, 2h or the ISO 8601 period P1D. For a promotable clone it moves the primary: to switch over, `crm -w resource move CLONE NODE`, then `clear CLONE`. It stays there if the agent raises its promotion score, as most do, or with stickiness.',
  examples: ['move vip alpha', 'move vip alpha 2h', 'move vip force'],
  effect: 'edits',
  grammar: GRAMMAR,
  skill: 'administrator',
  run: (request, session) => constrain(session, 'move', request),
});

export const BAN = command({
  name: 'ban',
  summary: 'Ban a resource from a node',
  help:
    'Creates a location constraint that bans the resource from the node (default: its current node). It lasts ' +
    'until `clear`, or for a lifetime such as 30min, 2h or the ISO 8601 period P1D.',
  examples: ['ban vip alpha', 'ban vip alpha P1D'],
  effect: 'edits',
  grammar: GRAMMAR,
  skill: 'administrator',
  run: (request, session) => constrain(session, 'ban', request),
});

export const CLEAR = command({
  name: 'clear',
  aliases: ['unmove', 'unban', 'unmigrate'],
  summary: 'Clear the constraints that move and ban created',
  help: 'With a node, clears only those that name it.',
  effect: 'edits',
  grammar: sequence({ id: resource, node: optional(nodeArgument) }),
  skill: 'administrator',
  async run({ id, node }, session) {
    const { removed } = await relocateNow(session, { action: 'clear', id, node });
    return remarks(
      removed.length > 0
        ? `Removed migration constraints for ${id}`
        : `${id} has no migration constraints${node ? ` on ${node}` : ''}`,
    );
  },
});
