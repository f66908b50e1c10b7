import { isTrue } from '../../../cib/options/boolean.js';
import { mayBe, nodeAttributes } from '../../../cib/view/view.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import { nodeNamesIn, nodesOf, spelledAsIn } from '../../../lib/editing/edits.js';
import type { Remark } from '../../../lib/editing/operations.js';
import { operate } from '../../change/immediate.js';
import { found, withWords } from '../../grammar/expectation.js';
import type { GivenOptions } from '../../grammar/options.js';
import { withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { rejection, remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { NODE } from '../arguments.js';
import { wholeCib } from '../schedule.js';
import { ALL_NODES } from '../shared-options.js';
import { attributeManager } from './attribute-change.js';
import { nodeName, splitSwitch } from './names.js';

const OPTIONS = { all: ALL_NODES };
const NODES = '[--all | <node> ...]';

async function setStandbyOf(
  session: Session,
  { options: { all }, words }: GivenOptions<typeof OPTIONS>,
  wanted: 'off' | 'reboot' | 'forever',
): Promise<CommandResult> {
  const verb = wanted === 'off' ? 'online' : 'standby';
  if (all && words.length > 0)
    return rejection('invalid', `${session.command}: Should either use --all or specific node(s)`);
  const present = await queryCib(await session.cib());
  const known = nodeNamesIn(present);
  const named = all ? known : words.length > 0 ? words : [await nodeName(session)];
  const targets = named.map((name) => spelledAsIn(known, name) ?? name);
  const unknown = targets.filter((name) => !known.includes(name));
  if (unknown.length > 0) return rejection('not-found', `Node "${unknown.join(', ')}" is not in the cluster`);
  const { setStandby } = await import('../../../lib/editing/operations.js');
  const manager = await attributeManager(session);
  const goals = verb === 'standby' ? targets.map((node) => ({ kind: 'standby', node }) as const) : [];
  const warnings: Remark[] = [];
  await operate(session, (cib) => setStandby(cib, targets, wanted, manager, warnings), { intents: goals }, warnings);
  for (const { text } of warnings) session.say('warning', text);
  if (verb === 'online') {
    const { nodeNotices } = await import('../../../lib/status/notices.js');
    for (const text of nodeNotices(present, targets, session.now().getTime())) session.say('warning', text);
  }
  return { ...remarks(...targets.map((name) => `${verb} node ${name}`)), goals };
}

export const STANDBY = command({
  name: 'standby',
  summary: 'Put nodes in standby',
  help: 'Defaults to the local node; `--all` selects all nodes. With `reboot`, standby lasts until the node restarts. With `off`, this is the same as `online`.',
  examples: ['standby alpha', 'standby alpha reboot', 'standby --all'],
  effect: 'edits',
  grammar: withOptions(OPTIONS, withWords(NODE, 'reboot', 'forever', 'on', 'off'), `${NODES} [reboot|forever|on|off]`),
  async run({ options, words }, session) {
    const { names, last } = await splitSwitch(session, words, ['reboot', 'forever']);
    return setStandbyOf(session, { options, words: names }, last === 'reboot' || last === 'off' ? last : 'forever');
  },
});

/** Completions for `online`: the nodes in standby. */
async function standbyNodes(session: Session): Promise<string[]> {
  return nodesOf(await wholeCib(session)).flatMap((node) =>
    mayBe(nodeAttributes(node).get('standby'), isTrue) ? (node.get('uname') ?? []) : [],
  );
}

export const ONLINE = command({
  name: 'online',
  summary: 'Take nodes out of standby',
  help: 'Defaults to the local node; `--all` selects all nodes.',
  effect: 'edits',
  grammar: withOptions(
    OPTIONS,
    found('<node>', ({ session }) => standbyNodes(session)),
    NODES,
  ),
  run: (given, session) => setStandbyOf(session, given, 'off'),
});
