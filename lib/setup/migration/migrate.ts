/**
 * Another stack takes over a running cluster in maintenance mode, while the resources keep running. The record in the
 * CIB lets an interrupted migration resume on any node, in either direction.
 */

import { CibError } from '../../../cib/result/error.js';
import { runOperation, type Step } from '../../hosts/driver.js';
import { nodeError, onEach } from '../../hosts/fanout.js';
import { namesInConfiguration } from '../../hosts/members.js';
import type { Setup } from '../../hosts/setup.js';
import { EMPTY_RECORD, finishNodes } from '../rolling/maintenance.js';
import { DaemonRestart } from '../rolling/restart.js';
import { checkStacks } from './checks.js';
import { liveOrStoredCib, recordIn, removeVoidRecord } from './record.js';
import { redirectCommands, restoreCommands } from './redirect.js';
import { restartPcsd, selectStack } from './service.js';
import { memberNames, type Stack, StackTools } from './stack.js';
import { migrationStatus } from './status.js';
import { migrationSteps, restartStragglers } from './steps.js';
import { stopDaemons } from './stop.js';
import { onSurvivors } from './survivors.js';

/**
 * However it ends, Pacemaker's commands and pcsd afterwards reach the stack that runs.
 * @throws CibError; `EHOSTDOWN` also if it has finished, but without some nodes
 */
export async function migrate(setup: Setup, pacemaker: Stack, metronome: Stack, isBack: boolean): Promise<void> {
  const { env } = setup.context;
  const [theirs, ours] = [new StackTools(setup, pacemaker), new StackTools(setup, metronome)];
  const [old, next] = isBack ? [ours, theirs] : [theirs, ours];
  const restart = new DaemonRestart(setup, (node) => stopDaemons(setup, node, ours));
  const known = await liveOrStoredCib(setup, [ours, theirs]);
  // The nodes of a lab share the commands of their host
  const hosts = known && !(env['METRONOME_LAB'] && env['METRONOME_ENGINE']) ? memberNames(known) : [];
  const onHosts = async (task: (node: string) => Promise<unknown>): Promise<void> => {
    const results = await onEach(hosts, task);
    setup.interruption.check();
    for (const result of results)
      if (!result.ok) setup.note(`Could not update ${pacemaker.directory} on ${nodeError(result.node, result.error)}`);
  };
  /** A repeated command removes what an earlier attempt or an earlier build has left. */
  const tidy = async (): Promise<never> => {
    await onHosts((node) => selectStack(setup, node, next.stack));
    await restartStragglers(setup, hosts, old, next, restart);
    await removeVoidRecord(next);
    await finishNodes(setup, hosts);
    throw new CibError('EALREADY', `${next.stack.name} is already running`);
  };
  await runOperation(setup, {
    name: 'migration',
    nodes: namesInConfiguration(setup.context),
    async plan() {
      // The checks need Pacemaker's own commands.
      await onHosts((node) => restoreCommands(setup, node, pacemaker.directory));
      return (await plan(setup, old, next, restart)) ?? [{ run: tidy }];
    },
    async advice() {
      const cib = await liveOrStoredCib(setup, [next, old]);
      return cib && recordIn(cib) ? migrationStatus(setup, [next.stack, old.stack]) : [];
    },
    async cleanUp(hasFailed) {
      await onHosts(async (node) => {
        if (await ours.runsOn(node)) await redirectCommands(setup, node, pacemaker.directory, metronome.directory);
      });
      if (hasFailed) await onEach(restart.stopped, (node) => restartPcsd(setup, node));
    },
  });
}

/** @returns undefined if the next stack already runs the cluster */
async function plan(
  setup: Setup,
  old: StackTools,
  next: StackTools,
  restart: DaemonRestart,
): Promise<Step[] | undefined> {
  const found = await liveOrStoredCib(setup, [next, old]);
  const begun = found && recordIn(found);
  if (begun?.isUpgrade) throw new CibError('EBUSY', "An upgrade is unfinished; see 'crm cluster upgrade --status'");
  if (begun) setup.note('Resuming an interrupted migration');
  else if (await next.state()) return undefined;
  const state = await checkStacks(setup, old, next).catch((error) => {
    if (begun && error instanceof CibError && ['ENOTCONN', 'EHOSTDOWN'].includes(error.code)) return undefined;
    throw error;
  });
  const cib = found ?? (await old.cib());
  return migrationSteps({
    ...onSurvivors(setup, cib),
    setup,
    nodes: state?.nodes.map(({ name }) => name) ?? memberNames(cib),
    tools: old,
    record: begun ?? EMPTY_RECORD,
    isResumed: begun !== undefined,
    old,
    next,
    restart,
    isIntact: state !== undefined,
  });
}
