import { RESOURCES } from '../../../cib/document/elements.js';
import { resourceView, sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { currentState, type Placement } from '../../../lib/editing/live.js';
import { banLines, lifetimeLines, type Relocated, relocateAll } from '../../../lib/editing/operations.js';
import type { PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { checkedWait } from '../cli/wait.js';
import { findElement, notFound, notOfType } from '../editing/elements.js';
import { cloneOrBundleOf, isClone, warnOfFenceDevices } from './find.js';
import { constraintLeft, refuseRelocation } from './move-messages.js';
import { knownNodes } from './remote.js';

type Action = 'move' | 'ban' | 'clear';

interface Target {
  readonly id: string;
  readonly node?: string | undefined;
  readonly lifetime?: string | undefined;
}

/** `<resource id> [<node>] [lifetime=<lifetime>]` */
function parseTarget(words: readonly string[], action: Action): Target {
  const [id, ...rest] = words;
  if (id === undefined) throw new CommandLineError(`must specify a resource to ${action}`);
  const lifetimes = rest.filter((word) => word.startsWith('lifetime='));
  const nodes = rest.filter((word) => !lifetimes.includes(word));
  if (nodes.length > 1 || lifetimes.length > 1) throw new CommandLineError();
  const lifetime = lifetimes[0]?.split('=')[1];
  return { id, node: nodes[0], lifetime: lifetime && /^\d/.test(lifetime) ? `P${lifetime}` : lifetime };
}

/** Report why a resource cannot be moved, banned or cleared. */
async function check(context: PcsContext, { id, node }: Target, action: Action): Promise<void> {
  const { reports } = context;
  const { cib } = await context.workspace();
  const resource = findElement(cib, id);
  warnOfFenceDevices(context, cib, [id]);
  // A constraint cannot refer to a resource by the name of its guest node.
  if (!resource || (resource.id !== id && action !== 'clear')) reports.error(notFound(id, ...RESOURCES));
  else if (!RESOURCES.has(resource.name)) reports.error(notOfType(id, ...RESOURCES));
  else for (const problem of problemsOf(resource, action, context.has('promoted'))) reports.error(problem);
  if (node !== undefined && action !== 'clear') {
    const members = sectionEntries(cib, 'nodes', 'node');
    const isMember = members.some((member) => member.get('uname') === node);
    if (!isMember && !(await knownNodes(context, cib)).names.has(node)) {
      reports.error(`Node '${node}' does not appear to exist in configuration`);
    }
  }
  reports.check();
}

function problemsOf(resource: Element, action: Action, promoted: boolean): string[] {
  const problems: string[] = [];
  const outer = cloneOrBundleOf(resource);
  const bundle = outer?.name === 'bundle' ? outer : undefined;
  const clone = outer && isClone(outer) ? outer : undefined;
  if (bundle && action === 'move') {
    problems.push(
      `Resources cannot be moved out of their bundles. If you want to move a bundle, use the bundle id (${bundle.id})`,
    );
  }
  if (bundle && action === 'ban') {
    problems.push(
      `Resource '${resource.id}' is in a bundle and cannot be banned. If you want to ban the bundle, use the bundle id (${bundle.id})`,
    );
  }
  const isInPromotable = clone !== undefined && resourceView(clone).isPromotable;
  if (action === 'move' && clone && !isInPromotable) {
    return [...problems, `to move clone resources you must use the clone id (${clone.id})`];
  }
  if (promoted && !resourceView(resource).isPromotable) {
    const hint = isInPromotable ? ` (${clone.id})` : '';
    problems.push(`when specifying --promoted you must use the promotable clone id${hint}`);
  } else if (action === 'move' && isInPromotable) {
    problems.push(`to move promotable clone resources you must use the promotable clone id (${clone.id})`);
  }
  return problems;
}

const BAN_WORDING = { creating: 'Warning: Creating location constraint', removed: 'removed' };

/**
 * @returns the resource's previous placement
 * @throws Refused on failure
 */
async function applyRelocation(
  context: PcsContext,
  action: Action,
  { id, node, lifetime }: Target,
): Promise<Placement> {
  const relocation = {
    action,
    id,
    node,
    lifetime: lifetime || undefined,
    promoted: context.has('promoted'),
    expired: context.has('expired'),
  };
  const relocate = async (): Promise<Relocated> => {
    const state = await currentState(await context.cib(), context.world.now());
    const { cib, relocated } = await relocateAll(state, [relocation], context.world.now());
    await context.write({ base: state.cib, cib });
    return relocated[0] as Relocated;
  };
  const { preference, ban, removed, before } = await relocate().catch((error) => refuseRelocation(error, action, id));
  const lines =
    action === 'clear'
      ? removed.map((constraint) => `Removing constraint: ${constraint}`)
      : [...lifetimeLines(preference), ...banLines(ban, BAN_WORDING)];
  if (lines.length > 0) context.reports.info(lines.join('\n'));
  else if (preference) {
    context.warnOfUnchecked(
      `A move constraint has been created and the resource '${id}' may or may not move depending on other configuration`,
    );
  }
  return before;
}

const constraintCommand = (action: Action, syntax: string, help: string): PcsCommand => ({
  syntax,
  help,
  options: ['f', 'promoted', 'wait', ...(action === 'clear' ? (['expired'] as const) : [])],
  async run(words, context) {
    const target = parseTarget(words, action);
    if (action === 'clear' && target.lifetime !== undefined) throw new CommandLineError();
    const wait = checkedWait(context);
    await check(context, target, action);
    const before = await applyRelocation(context, action, target);
    const { id, node } = target;
    if (action === 'clear') return wait.done([id]);
    await wait.reached([{ kind: action, id, node, before }]).catch((error: unknown) => {
      context.reports.warning(constraintLeft(id, node));
      throw error;
    });
  },
});

const MOVE_SYNTAX = '<resource id> [destination node] [--promoted] [lifetime=<lifetime>]';

export const moveWithConstraint = constraintCommand(
  'move',
  MOVE_SYNTAX,
  'Move a resource to a node, or off its current node, with a location constraint that lasts until it is cleared ' +
    'or expires.',
);
export const ban = constraintCommand(
  'ban',
  '<resource id> [node] [--promoted] [lifetime=<lifetime>]',
  'Ban a resource from a node (default: its current node).',
);
export const clear = constraintCommand(
  'clear',
  '<resource id> [node] [--promoted] [--expired]',
  'Clear the move and ban constraints of a resource.',
);

/** `pcs resource move`: removes its constraint after the move. */
export const move: PcsCommand = {
  syntax: '<resource id> [destination node] [--promoted] [--strict] [--wait[=n]]',
  help: 'Move a resource to a node, or off its current node, without leaving a constraint. Changes nothing if a simulation shows that it would not move, or would move back. With --strict, no other resource may be affected.',
  options: ['promoted', 'strict', 'wait'],
  hasPlan: true,
  changed: '0.12',
  async run([id, node, ...more], context) {
    if (id === undefined) throw new CommandLineError('must specify a resource to move');
    if (more.length > 0) throw new CommandLineError();
    await check(context, { id, node }, 'move');
    await (await import('./move-and-clear.js')).moveAndClear(context, id, node);
  },
};
