import { CibError } from '../../../cib/result/error.js';
import { parseSpan } from '../../../cib/time/span.js';
import type { Operation } from '../../../lib/editing/operations.js';
import {
  banLines,
  lifetimeLines,
  type Relocation,
  type Relocations,
  relocateAll,
  relocatedRelatives,
} from '../../../lib/editing/operations.js';
import type { Configuration } from '../../../lib/editing/workspace.js';
import { operate } from '../../change/immediate.js';
import type { Grammar } from '../../grammar/argument.js';
import type { Expectation } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { linesText, rejection, remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { inForm } from '../../show.js';
import {
  isNodeIn,
  namesResources,
  selected,
  selectedOn,
  selection,
  selectionAndNode,
  splitNode,
} from '../resource-selection.js';
import { wholeCib } from '../schedule.js';
import { patternOf } from '../selector.js';
import { PINNED_FIRST, pinnedResources } from './relevant.js';

/** Words that are meant as a lifetime, valid or not. */
const LIFETIME = /^(P\d|P\w*T\d|\d{4}-|reboot$|forever$)/;
const isLifetime = (word: string): boolean => LIFETIME.test(word) || parseSpan(word) !== undefined;

/** To pcs, `1M` is a month, so that stays invalid here. */
function isoLifetime(word: string): string {
  const span = /M$/.test(word) ? undefined : parseSpan(word);
  return span === undefined ? word : `PT${Math.ceil(span / 1000)}S`;
}

const LIFETIMES = ['PT1H', 'P1D', 'forever'];

/** Completes what follows the resources: first a node, then a lifetime. */
const targetAfter = (words: readonly string[]): Expectation => ({
  title: '<node>|<lifetime>|force',
  unlisted: /^(P|reboot$|forever$)/,
  complete(sources) {
    const last = words.slice(1).findLast((text) => text !== 'force');
    const nodes = sources.nodes();
    const next = last !== undefined && nodes.includes(last) ? LIFETIMES : isLifetime(last ?? '') ? [] : nodes;
    return [
      ...next.map((text) => ({ text, rank: 'required' as const })),
      ...(words.includes('force') ? [] : [{ text: 'force' }]),
    ];
  },
});

const SELECTION = selection({ isAfter: (text, sources) => isNodeIn(text, sources) || isLifetime(text) });

const GRAMMAR: Grammar<string[]> = {
  usage: `${SELECTION.usage} [<node>] [<lifetime>] [force]`,
  read(reader, session) {
    const words = SELECTION.read(reader, session);
    reader.expect(targetAfter(words));
    return words;
  },
};

/** The word of plain English that may precede the node. */
const FILLERS = { move: 'to', ban: 'from' };

const STARTS_TIME = /^(until|for|\d\d?:\d\d)$/;

/** After a resource, the last words are meant as the lifetime if they look like one, or can be nothing else after a node. */
function splitLifetime(configuration: Configuration, words: readonly string[]): { words: string[]; timing: string[] } {
  const known = words.findLastIndex((text) => configuration.isNode(text) || namesResources(configuration, text));
  const start = words.findIndex((text, at) => {
    if (at === 0 || configuration.isNode(text)) return false;
    if (at <= known) return at === words.length - 1 && isLifetime(text);
    return isLifetime(text) || STARTS_TIME.test(text) || (at > 1 && configuration.isNode(words[at - 1] ?? ''));
  });
  return start < 0 ? { words: [...words], timing: [] } : { words: words.slice(0, start), timing: words.slice(start) };
}

/**
 * The ISO 8601 period, if the constraint is to end.
 * @param lineWith the command's line with another lifetime
 * @throws CibError `EINVAL`
 */
function lifetimeOf(timing: readonly string[], lineWith: (lifetime: string) => string): string | undefined {
  const last = timing.at(-1);
  if (last === undefined || timing.join(' ') === 'forever') return undefined;
  const period = isoLifetime(last);
  if (timing.length === 1 && period.startsWith('P')) return period;
  const expected = 'a duration such as 30min, 2h or P1D, or forever';
  const example = lineWith(/^PT?\d/.test(period) ? last : '2h');
  throw new CibError('EINVAL', `invalid lifetime '${timing.join(' ')}': expected ${expected}, as in \`${example}\``);
}

/** @throws CibError for an unknown resource or node, or an invalid lifetime */
async function targetOf(session: Session, action: 'move' | 'ban', given: readonly string[], force: boolean) {
  const workspace = await session.workspace();
  const isFiller = (text: string, at: number): boolean =>
    text === FILLERS[action] && at > 0 && !namesResources(workspace, text) && !workspace.isNode(text);
  const { words, timing } = splitLifetime(
    workspace,
    given.filter((text, at) => at === given.length - 1 || !isFiller(text, at)),
  );
  const placed = splitNode(workspace, words);
  const node = placed.node === undefined ? undefined : workspace.nodeName(placed.node);
  if (placed.node !== undefined && node === undefined) throw new CibError('ENXIO', `Not our node: ${placed.node}`);
  const subjects = words.map((text) => (patternOf(text) ? `'${text}'` : text));
  if (action === 'move' && node === undefined && !force) subjects.push('NODE');
  const lifetime = lifetimeOf(
    timing,
    (text) => `resource ${action} ${subjects.join(' ')} ${text}${force ? ' force' : ''}`,
  );
  return { ids: await selected(session, placed.words, 'outermost', workspace), node, lifetime };
}

async function constrain(
  session: Session,
  action: 'move' | 'ban',
  given: readonly string[],
  clears = false,
): Promise<CommandResult> {
  const title = action === 'move' ? 'Move' : 'Ban';
  const words = given.filter((text, at) => at === 0 || text !== 'force');
  const force = words.length < given.length || session.options.force;
  const { ids, node, lifetime } = await targetOf(session, action, words, force);
  if (clears) return (await import('./move-and-clear.js')).moveAndClear(session, ids, node, lifetime);
  if (action === 'move' && node === undefined && !force) {
    throw new CibError('EINVAL', `No target node: ${title} requires either a target node or 'force'`);
  }
  const { relocated } = await relocateNow(session, ids, { action, node, lifetime, force, pins: true });
  const bans = relocated.flatMap(({ ban }) => ban ?? []);
  const explained = (): string => (action === 'move' ? '' : linesText(bans.flatMap((ban) => banLines(ban))));
  const brief = (): string => linesText(lifetimeLines(relocated[0]?.preference ?? bans[0]));
  if (!session.answer) session.narrate(await inForm(session, explained, brief));
  for (const ban of action === 'move' && node !== undefined ? bans : [])
    session.say('warning', `force also bans ${ban.resource} from ${ban.node}, so it cannot fail over to that node`);
  const place = node === undefined ? '' : ` to ${node}`;
  const result = remarks(
    ...ids.map((id) => `${title} constraint created for ${id}${place}`),
    `Use \`crm resource clear ${ids.join(' ')}\` to remove ${ids.length > 1 ? 'these constraints' : 'this constraint'}`,
  );
  return {
    ...result,
    goals: relocated.map(({ before }, at) => ({ kind: action, id: ids[at] as string, node, before })),
  };
}

async function relocateNow(
  session: Session,
  ids: readonly string[],
  how: Omit<Relocation, 'id'>,
): Promise<Relocations> {
  const { stateIn } = await import('../../../lib/waiting/waiting.js');
  const client = await session.cib();
  const { action: kind, force: withoutQuorum } = how;
  let result: Relocations | undefined;
  const operation: Operation = async (cib) => {
    const state = await stateIn(cib, client, session.now());
    result = await relocateAll(
      state,
      ids.map((id) => ({ ...how, id })),
      session.now(),
    );
    return result;
  };
  const intents = kind === 'clear' ? [] : ids.map((id) => ({ kind, id }));
  await operate(session, operation, { intents, settings: { withoutQuorum } });
  return result as Relocations;
}

export const MOVE = command({
  name: 'move',
  aliases: ['migrate'],
  summary: 'Move resources to another node',
  help: 'Creates a location constraint that prefers the node. Without a node, `force` bans the resource from its current node; with a node, it creates both constraints. A constraint lasts until `clear`, or for a lifetime such as 30min, 2h or the ISO 8601 period P1D. For a promotable clone it moves the primary: to switch over, use `move CLONE NODE --clear`. After that, the primary stays on the node if the agent raises its promotion score, as most do, or with stickiness. A resource that is already on the node gets the constraint too.',
  examples: ['move vip alpha', 'move vip alpha --clear', 'move vip alpha 2h', 'move vip force'],
  effect: 'edits',
  grammar: optionsAnd(
    { clear: { flags: ['--clear'], summary: 'wait for the move, and then remove its constraint' } },
    GRAMMAR,
  ),
  skill: 'administrator',
  run: ({ options, input }, session) => constrain(session, 'move', input, options.clear),
});

export const BAN = command({
  name: 'ban',
  summary: 'Ban resources from a node',
  help:
    'Creates a location constraint that bans the resource from the node (default: its current node). It lasts ' +
    'until `clear`, or for a lifetime such as 30min, 2h or the ISO 8601 period P1D.',
  examples: ['ban vip alpha', 'ban vip alpha P1D'],
  effect: 'edits',
  grammar: GRAMMAR,
  skill: 'administrator',
  run: (words, session) => constrain(session, 'ban', words),
});

async function clearExpired(
  session: Session,
  ids: readonly string[],
  node: string | undefined,
): Promise<CommandResult> {
  const pinned = ids.length > 0 ? ids : pinnedResources(await wholeCib(session));
  const { relocated } = await relocateNow(session, pinned, { action: 'clear', node, expired: true });
  const removed = relocated.flatMap((each) => each.removed);
  return removed.length > 0 ? remarks(...removed.map((id) => `Removed ${id}`)) : remarks('no constraint has expired');
}

export const CLEAR = command({
  name: 'clear',
  aliases: ['unmove', 'unban', 'unmigrate'],
  summary: 'Clear the constraints that move and ban created',
  help: 'With a node, clears only those that name it. Clearing a group does not lift the ban of one member: clear that member.',
  effect: 'edits',
  examples: ['clear web', 'clear --expired'],
  grammar: optionsAnd(
    {
      expired: {
        flags: ['--expired'],
        summary: 'clear only those whose lifetime has ended, by default of all resources',
      },
    },
    selectionAndNode({ isOptional: true, expectation: PINNED_FIRST }),
  ),
  skill: 'administrator',
  async run({ input: words, options: { expired } }, session) {
    if (words.length === 0 && !expired) return rejection('invalid', 'expected a resource, or --expired');
    const { ids, node } = await selectedOn(session, words);
    if (expired) return clearExpired(session, ids, node);
    const { cib, relocated: cleared } = await relocateNow(session, ids, { action: 'clear', node });
    for (const id of relocatedRelatives(cib, ids, node))
      session.say(
        'warning',
        `${id} still has a move or ban: use \`crm resource clear ${id}${node ? ` ${node}` : ''}\``,
      );
    return remarks(
      ...ids.map((id, at) =>
        cleared[at]?.removed.length
          ? `Removed migration constraints for ${id}`
          : `${id} has no migration constraints${node ? ` on ${node}` : ''}`,
      ),
    );
  },
});
