import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { isPromotable } from '../../configuration/workspace/meta.js';
import { banLines, lifetimeLines } from '../../resources/locations/text.js';
import type { PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { prepareWait, rolesAmong, settle } from '../cli/wait.js';
import { findElement, notOfType, notThere, RESOURCES } from '../editing/elements.js';
import { containerOf, isClone } from './find.js';
import { knownNodes } from './remote.js';

type Action = 'move' | 'ban' | 'clear';

interface Target {
  readonly id: string;
  readonly node?: string | undefined;
  readonly lifetime?: string | undefined;
}

/** `<resource id> [<node>] [lifetime=<lifetime>]` */
function targetIn(words: readonly string[], action: Action): Target {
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
  if (!resource) reports.error(notThere(id, ...RESOURCES));
  else if (!RESOURCES.includes(resource.name)) reports.error(notOfType(id, ...RESOURCES));
  else for (const problem of problemsOf(resource, action, context.has('promoted'))) reports.error(problem);
  if (node !== undefined && action !== 'clear') {
    const members = cib.child('configuration')?.child('nodes')?.elements('node') ?? [];
    const isMember = members.some((member) => member.get('uname') === node);
    if (!isMember && !(await knownNodes(context, cib)).names.has(node)) {
      reports.error(`Node '${node}' does not appear to exist in configuration`);
    }
  }
  reports.check();
}

function problemsOf(resource: Element, action: Action, promoted: boolean): string[] {
  const problems: string[] = [];
  if (resource.get('class') === 'stonith') problems.push('This command does not accept stonith resource.');
  const container = containerOf(resource);
  const outer = container?.name === 'group' ? containerOf(container) : container;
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
  const isInside = clone !== undefined && isPromotable(clone);
  if (action === 'move' && clone && !isInside) {
    return [...problems, `to move clone resources you must use the clone id (${clone.id})`];
  }
  if (promoted && !(isClone(resource) && isPromotable(resource))) {
    const hint = isInside ? ` (${clone.id})` : '';
    problems.push(`when specifying --promoted you must use the promotable clone id${hint}`);
  } else if (action === 'move' && isInside) {
    problems.push(`to move promotable clone resources you must use the promotable clone id (${clone.id})`);
  }
  return problems;
}

const BAN_WORDING = { creating: 'Warning: Creating location constraint', removed: 'removed' };

/** @throws Refused if it cannot be done */
async function carryOut(context: PcsContext, action: Action, { id, node, lifetime }: Target): Promise<void> {
  const { relocate } = await import('../../resources/locations/relocate.js');
  const relocation = {
    action,
    id,
    node,
    lifetime: lifetime || undefined,
    promoted: context.has('promoted'),
    expired: context.has('expired'),
  };
  const { preference, ban, removed } = await relocate(await context.cib(), relocation, context.world.now()).catch(
    (error) => refuse(error, action, id),
  );
  const lines =
    action === 'clear'
      ? removed.map((constraint) => `Removing constraint: ${constraint}`)
      : [...lifetimeLines(preference), ...banLines(ban, BAN_WORDING)];
  if (lines.length > 0) context.reports.info(lines.join('\n'));
  else if (preference) {
    context.reports.warning(
      `A move constraint has been created and the resource '${id}' may or may not move depending on other configuration`,
    );
  }
}

async function refuse(error: unknown, action: Action, id: string): Promise<never> {
  const { NodeRequired } = await import('../../resources/locations/plan.js');
  if (!(error instanceof CibError)) throw error;
  if (!(error instanceof NodeRequired)) {
    throw new Refused([`cannot ${action} resource '${id}'`, error.message, ...error.details].join('\n'));
  }
  if (error.activeCount === 0) throw new Refused('You must specify a node when moving/banning a stopped resource');
  throw new Refused(
    `more than one instance of resource '${id}' is running, thus the resource cannot be ${action === 'ban' ? 'banned' : 'moved'}, please specify a node`,
  );
}

const byConstraint = (action: Action, syntax: string, help: string): PcsCommand => ({
  syntax,
  help,
  options: ['f', 'promoted', 'wait', ...(action === 'clear' ? (['expired'] as const) : [])],
  async run(words, context) {
    const target = targetIn(words, action);
    if (action === 'clear' && target.lifetime !== undefined) throw new CommandLineError();
    const wait = prepareWait(context);
    wait.check();
    await check(context, target, action);
    await carryOut(context, action, target);
    await wait.done([target.id]);
  },
});

const PLACE = '<resource id> [destination node] [--promoted] [lifetime=<lifetime>]';

export const moveWithConstraint = byConstraint(
  'move',
  PLACE,
  'Move a resource to a node, or off its current node, with a location constraint that lasts until it is cleared ' +
    'or expires.',
);
export const ban = byConstraint(
  'ban',
  '<resource id> [node] [--promoted] [lifetime=<lifetime>]',
  'Ban a resource from a node (default: its current node).',
);
export const clear = byConstraint(
  'clear',
  '<resource id> [node] [--promoted] [--expired]',
  'Clear the move and ban constraints of a resource.',
);

/** `pcs resource move`: the constraint goes when the resource is where it should be. */
export const move: PcsCommand = {
  syntax: '<resource id> [destination node] [--promoted] [--strict]',
  help: 'Move a resource to a node, or off its current node, without leaving a constraint.',
  options: ['promoted', 'strict', 'wait'],
  changed: '0.12',
  async run([id, node, ...more], context) {
    if (id === undefined) throw new CommandLineError('must specify a resource to move');
    if (more.length > 0) throw new CommandLineError();
    const target = { id, node };
    await check(context, target, 'move');
    const before = await rolesAmong(context, id);
    if (before === '') {
      throw new Refused(
        `It is not possible to move resource '${id}' as it is not running at the moment, use 'pcs resource move-with-constraint' or 'pcs constraint location' commands instead`,
      );
    }
    await carryOut(context, 'move', target);
    context.reports.info(`Location constraint to move resource '${id}' has been created`);
    await settle(context);
    await checkStays(context, target, before);
    await carryOut(context, 'clear', target);
    context.reports.info(`Location constraint created to move resource '${id}' has been removed`);
    await settle(context);
    context.reports.info(`resource '${id}' is ${await rolesAmong(context, id)}`);
  },
};

/** Has it moved, and would it stay without the constraint? @throws Refused if not */
async function checkStays(context: PcsContext, { id, node }: Target, before: string): Promise<void> {
  if ((await rolesAmong(context, id)) === before) {
    throw new Refused(
      `Unable to move resource '${id}' using a location constraint. Current location of the resource may be affected by some other constraint.`,
    );
  }
  const { impactOfEdits } = await import('../../configuration/impact/edits.js');
  const workspace = await context.workspace();
  workspace.edit((editor) => {
    for (const constraint of editor.section('constraints').elements('rsc_location')) {
      if (/^cli-(?:prefer|ban)-/.test(constraint.id ?? '') && constraint.get('rsc') === id) constraint.remove();
    }
    return [];
  });
  const { effects } = await impactOfEdits(workspace, await context.cib(), context.world.now().getTime());
  const strict = context.has('strict');
  if (!effects.some(({ subject }) => strict || subject === id || subject.startsWith(`${id}:`))) return;
  const others = strict ? ' or other resources' : '';
  const place = node === undefined ? '' : ` ${node}`;
  throw new Refused(
    `Unable to ensure that moved resource '${id}'${others} will stay on the same node after a constraint used for moving it is removed. The constraint to move the resource has not been removed from configuration. Consider removing it manually. Be aware that removing the constraint may cause resources to move to other nodes. Run 'pcs resource clear ${id}${place}' to remove the constraint.`,
  );
}
