import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { type OptionName, withDashes } from '../cli/options.js';
import { checkedWait } from '../cli/wait.js';
import { byCharacters, listed, plural } from '../output/text.js';
import { disable, stageEnabled } from './enable-manage.js';
import { findResources, isImplicitIn, warnOfFenceDevices } from './find.js';
import { checkFencingRemains } from './removal.js';
import { simulation } from './simulation.js';

/** Disables resources only if no other resource is affected. */

/** @throws CommandLineError if `option` is combined with any of `others` */
function rejectIncompatible(context: PcsContext, option: OptionName, others: readonly OptionName[]): void {
  const found = others.filter((name) => context.has(name)).map(withDashes);
  if (context.has(option) && found.length > 0) {
    throw new CommandLineError(`'--${option}' cannot be used with ${listed(found)}`);
  }
}

/** `pcs resource disable` */
export async function disableCommand(ids: readonly string[], context: PcsContext): Promise<void> {
  rejectIncompatible(context, 'simulate', ['f', 'safe', 'wait']);
  rejectIncompatible(context, 'safe', ['f', 'simulate']);
  rejectIncompatible(context, 'no-strict', ['f']);
  if (context.has('simulate') || context.has('safe') || context.has('no-strict')) return disableIfSafe(ids, context);
  if (context.has('brief')) throw new CommandLineError("'--brief' cannot be used without '--simulate' or '--safe'");
  return disable(ids, context);
}

/** `pcs resource safe-disable` */
export async function safeDisable(ids: readonly string[], context: PcsContext): Promise<void> {
  rejectIncompatible(context, 'force', ['no-strict', 'simulate']);
  if (!context.has('force')) return disableIfSafe(ids, context);
  context.reports.warning(
    "option '--force' is specified therefore checks for disabling resource safely will be skipped",
  );
  return disable(ids, context);
}

async function disableIfSafe(ids: readonly string[], context: PcsContext): Promise<void> {
  if (ids.length === 0) throw new CommandLineError('You must specify resource(s) to disable');
  const { reports, world } = context;
  const workspace = await context.workspace();
  warnOfFenceDevices(context, workspace.cib, ids, 'pcs stonith disable');
  const wait = checkedWait(context);
  if (!context.has('simulate')) checkFencingRemains(context, workspace.cib, findResources(workspace.cib, ids));
  const disabled = await stageEnabled(context, workspace, ids, false);
  const others = await affectedResources(context, workspace, ids);
  const brief = context.has('brief');
  if (context.has('simulate')) {
    const text = brief ? others.join('\n') : await simulation(context, workspace.cib);
    if (text !== '') world.write(`${text}\n`);
    return;
  }
  if (others.length > 0) {
    reports.error(
      `Disabling specified ${plural(ids, 'resource')} would have an effect on ${plural(others, 'this', 'these')} ${plural(others, 'resource')}: ${listed(others)}`,
    );
    if (!brief) reports.info(`\nSimulation result:\n${await simulation(context, workspace.cib)}`);
  }
  await context.commit(workspace);
  await wait.done(disabled, false);
}

/** The other affected resources. With --no-strict, only stops count, and demotions without a promotion. */
async function affectedResources(context: PcsContext, workspace: Workspace, ids: readonly string[]): Promise<string[]> {
  const { predictTransition, withStatus } = await import('../../../lib/editing/impact.js');
  const client = await context.cib();
  const { output: status } = await client.call({ operation: 'query', section: 'status' });
  const before = withStatus(workspace.base, status);
  const after = withStatus(workspace.cib, status);
  const { effects } = await predictTransition(
    before,
    after,
    context.world.now().getTime(),
    await client.installedScheduler?.(),
  );
  const own = findResources(workspace.cib, ids).flatMap((resource) => [...resource.walk()]);
  const isOwn = (subject: string): boolean =>
    own.some(
      ({ id = '', name }) =>
        id === subject || (name === 'bundle' && isImplicitIn(id, subject) && !workspace.findResource(subject)),
    );
  const strict = !context.has('no-strict');
  const having = (verb?: string): string[] =>
    effects.flatMap(({ what, subject }) => (what === (verb ?? what) ? withoutInstance(subject) : []));
  const promoted = having('Promote');
  const subjects = strict ? having() : [...having('Stop'), ...having('Demote').filter((id) => !promoted.includes(id))];
  return [...new Set(subjects)].filter((id) => !isOwn(id)).sort(byCharacters);
}
