import { CibError } from '../../cib/result/error.js';
import type { Runner } from '../../lib/hosts/runner.js';
import { type Action, actionsOf } from './actions.js';
import { Executor } from './executor.js';
import type { Script, UserValues } from './model.js';
import { resolve } from './parameters.js';
import type { Progress } from './progress.js';
import { isYesValue } from './source.js';

/** The dependencies of a script run. */
export interface ScriptHost {
  readonly runner: Runner;
  /** Name of this node. */
  readonly self: string;
  /** Nodes of the cluster. */
  nodes(): Promise<readonly string[]>;
  /** Runs a file of crm commands, or loads one as configuration. The output includes stderr. */
  crm(how: 'run' | 'load', file: string, force: boolean): Promise<{ readonly ok: boolean; readonly output: string }>;
  /** The directory of crmsh's Python helper modules. */
  readonly helpers: string;
  readonly isRoot: boolean;
  /** Called before a run that acts on hosts, which a shadow copy does not protect. */
  announceLiveActions(): Promise<void>;
}

/**
 * Run a script, or a single action of it.
 * @returns whether every action succeeded
 * @throws CibError `EINVAL` if it cannot be run with these parameters
 */
export async function runScript(
  script: Script,
  given: UserValues,
  progress: Progress,
  host: ScriptHost,
): Promise<boolean> {
  const resolved = resolve(script, given);
  const { common } = resolved;
  if (!isYesValue(common.dry_run) && !/^(?:no?|false|off|0)$/i.test(common.dry_run ?? 'no')) {
    throw new CibError('EINVAL', `invalid dry_run=${common.dry_run}: expected yes or no`);
  }
  const actions = actionsOf(script, resolved);
  const nodes = common.nodes ? common.nodes.split(/[\s,]+/).filter(Boolean) : await host.nodes();
  if (nodes.length === 0) throw new CibError('EINVAL', 'No hosts');
  const chosen = selectActions(actions, common.action, common.statefile);
  const actsOnHosts = chosen.some(({ kind }) => kind !== 'cib' && kind !== 'crm');
  if (actsOnHosts && !isYesValue(common.dry_run)) await host.announceLiveActions();
  progress.started(script, nodes);
  const executor = new Executor(script, resolved, nodes, isYesValue(common.dry_run), progress, host);
  try {
    await executor.prepare(chosen);
    if (common.statefile && common.action !== '1') executor.restore(common.statefile);
    for (const action of chosen) {
      const { ok, output } = await executor.perform(action);
      progress.finished(action, ok, output);
      if (common.statefile) executor.saveState(common.statefile);
      if (!ok) return false;
    }
    return true;
  } finally {
    await executor.cleanUp();
  }
}

function selectActions(
  actions: readonly Action[],
  number: string | undefined,
  statefile: string | undefined,
): readonly Action[] {
  if (number === undefined && statefile === undefined) return actions;
  if (!number || !statefile) throw new CibError('EINVAL', 'Must set both action and statefile');
  if (!/^\d+$/.test(number)) throw new CibError('EINVAL', 'action parameter must be an index');
  const action = actions[Number(number) - 1];
  if (!action) throw new CibError('EINVAL', 'action index out of range');
  return [action];
}
