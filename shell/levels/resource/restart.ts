import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { type CibClient, liveSource } from '../../../lib/clients/cib/client.js';
import { checkHold, restartResources } from '../../../lib/editing/holds.js';
import type { Operation } from '../../../lib/editing/operations.js';
import {
  activeNodes,
  busyAmong,
  currentState,
  missedGoal,
  stateIn,
  unmanagedPart,
} from '../../../lib/waiting/waiting.js';
import { operate } from '../../change/immediate.js';
import type { CommandResult } from '../../level.js';
import { failure, rejection } from '../../result.js';
import type { Session } from '../../session.js';
import { idleCluster, waiterOf } from '../../wait.js';
import { selected } from '../resource-selection.js';
import { resourcesOf } from '../selector.js';
import { setMeta } from './meta.js';

export async function restartSelected(session: Session, words: readonly string[]): Promise<CommandResult | undefined> {
  if (!liveSource(await session.cib())) {
    throw new CibError('ENOTCONN', 'waiting for resources to stop needs a running cluster on this node');
  }
  const workspace = await session.workspace();
  const ids = await selected(session, words, 'templates', workspace);
  const unknown = ids.find((id) => resourcesOf(workspace, id).length === 0);
  if (unknown !== undefined) throw new CibError('ENXIO', `resource ${unknown} does not exist`);
  // Without a DC, the resources would stop unexpectedly later, once a DC is elected.
  if (!session.previews && (await session.currentDc()) === undefined) throw new CibError('ENOTCONN', "can't find DC");
  const { cluster } = await currentState(await session.cib(), session.now());
  const running = ids.filter((id) => activeNodes(cluster, id).length > 0);
  const toStart = ids.filter((id) => !running.includes(id) && words.includes(id));
  const chosen = [...running, ...toStart];
  requireManaged(cluster, chosen);
  if (chosen.length === 0) return rejection('refused', `cannot restart ${ids.join(', ')}: not running`);
  for (const id of ids.filter((each) => !chosen.includes(each))) {
    session.say('info', `${id} is not running, and stays stopped`);
  }
  if (running.length > 0 && toStart.length > 0 && session.options.ifPlan !== undefined)
    return rejection('refused', `--if-plan admits one change, but ${toStart.join(', ')} would be started by another`);
  const problems = [...(await restart(session, running)), ...(await start(session, toStart))];
  // It has waited by itself, and not for unrelated resources.
  session.change.add({ kind: 'settled' });
  return problems.length > 0 ? failure(...problems) : undefined;
}

function requireManaged(cluster: Cluster, ids: readonly string[]): void {
  for (const id of ids) {
    const part = unmanagedPart(cluster, id);
    const problem = `cannot restart ${id}: ${part === id ? 'it' : part} is unmanaged`;
    if (part !== undefined) throw new CibError('ECANCELED', problem, { object: id });
  }
}

/**
 * A dry run writes no hold, so it tries one on the cluster. That lacks what earlier lines of a script have created.
 * @throws CibError `EACCES`
 */
async function checkPermission({ original }: CibClient, ids: readonly string[]): Promise<void> {
  if (!original) return;
  await checkHold(original, ids).catch((error: unknown) => {
    if (!(error instanceof CibError) || error.code === 'EACCES') throw error;
  });
}

/** @returns the problems, a line each */
async function restart(session: Session, ids: readonly string[]): Promise<string[]> {
  if (ids.length === 0) return [];
  const client = await session.cib();
  let problems: string[] | undefined;
  const send = async (reviewed: Element | undefined): Promise<void> => {
    if (session.previews) return checkPermission(client, ids);
    if (!problems) session.say('info', `ordering ${ids.join(', ')} to restart`);
    problems = [];
    const announce = (): undefined => {
      session.change.add({ kind: 'awaited' });
    };
    const result = await restartResources(client, await waiterOf(session), { ids, reviewed, announce });
    for (const text of result.warnings) session.say('warning', text);
    problems = result.problems.map(({ text }) => text);
  };
  const operation: Operation = async (cib) => {
    requireManaged((await stateIn(cib, client, session.now())).cluster, ids);
    return { cib, restarted: ids, send: (_, wasPlanned) => send(wasPlanned ? cib : undefined) };
  };
  await operate(session, operation, { intents: ids.map((id) => ({ kind: 'restart', id })) });
  return problems ?? [];
}

async function start(session: Session, ids: readonly string[]): Promise<string[]> {
  if (ids.length === 0) return [];
  session.say('info', `ordering ${ids.join(', ')} to start`);
  const downIn = (cluster: Cluster): string[] => ids.filter((id) => missedGoal(cluster, { kind: 'start', id }));
  const isDone = (cluster: Cluster): boolean => downIn(cluster).length + busyAmong(cluster, ids).length === 0;
  const isSet = await setMeta(session, ids, 'target-role', 'Started');
  if (isSet && session.previews) return [];
  const down = isSet ? downIn(await idleCluster(session, isDone)) : ids;
  return down.map((id) => `${id} did not start: see \`crm resource why ${id}\``);
}
