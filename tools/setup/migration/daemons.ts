import { join } from 'node:path';
import { isNewerFeatureSet } from '../../../cib/document/empty.js';
import { CibError } from '../../../cib/result/error.js';
import { CIB_DIRECTORY, CIB_FILE } from '../../../cib/store/disk.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { type NodeResult, nodeError, onEach } from '../../hosts/fanout.js';
import type { Host } from '../../hosts/runner.js';
import { must, type Setup } from '../../hosts/setup.js';
import { cibOnDisk } from './record.js';
import { selectStack } from './service.js';
import type { StackTools } from './stack.js';

/**
 * The daemons of one stack stop on all nodes, and then those of another start. Each step finds out what is
 * still to be done, so that all of it can be done again from wherever it stopped.
 */

const SERVICE = 'pacemaker';
/** Seconds until Corosync should have missed a node. */
const LOOKS = 20;

/**
 * @returns nodes that were lost meanwhile; those that had been told start the new daemons when they are back
 * @throws CibError if the old ones do not stop everywhere: then they run on where they can
 */
export async function replaceDaemons(
  setup: Setup,
  nodes: readonly string[],
  from: StackTools,
  to: StackTools,
): Promise<readonly string[]> {
  // Whatever happens from here on, a node that starts anew starts what the others will have.
  const told = await attempt(setup, nodes, (node) => selectStack(setup, node, to.stack));
  if (told.refused.length > 0) await takeBack(setup, nodes, from, to, told.refused);
  // Who has started alone, on a CIB of newer daemons, may never join: all that are not in the cluster start again
  const there = (await to.state())?.nodes.filter(({ online }) => online).map(({ name }) => name) ?? [];
  const rest = told.done.filter((node) => !there.includes(node));
  if (rest.length === 0) return told.lost;
  setup.note(`Stopping ${from.stack.name} on ${rest.join(', ')}`);
  const stopped = await attempt(setup, rest, (node) => stop(setup, node));
  if (stopped.refused.length > 0) await takeBack(setup, nodes, from, to, stopped.refused);
  setup.note(`Starting ${to.stack.name}`);
  const started = await onEach(stopped.done, async (node) => {
    await adoptFeatures(setup, node, to);
    await start(setup, node);
  });
  const unstarted = started.filter(isFault);
  for (const { node, error } of unstarted) setup.note(nodeError(node, error));
  return [...told.lost, ...stopped.lost, ...unstarted.map(({ node }) => node)];
}

type Fault = Extract<NodeResult<unknown>, { ok: false }>;

const isFault = (result: NodeResult<unknown>): result is Fault => !result.ok;

/** Do something on all nodes; to have been lost is no refusal. */
async function attempt(setup: Setup, nodes: readonly string[], task: (node: string) => Promise<void>) {
  const results = await onEach(nodes, task);
  const faults = results.filter(isFault);
  const lost = await lostOf(
    setup,
    faults.filter(({ error }) => error.code === 'ENOTCONN').map(({ node }) => node),
  );
  return {
    done: results.flatMap(({ node, ok }) => (ok ? [node] : [])),
    lost,
    refused: faults.filter(({ node }) => !lost.includes(node)),
  };
}

/** Which of the nodes that cannot be reached are no members any more: Corosync takes a while to miss them. */
async function lostOf({ context, runner }: Setup, unreached: readonly string[]): Promise<readonly string[]> {
  for (let looks = 0; unreached.length > 0 && looks < LOOKS; looks++) {
    const { status, stdout } = await runner.run(undefined, ['corosync-quorumtool', '-l']);
    const members = stdout.split(/\s+/);
    if (status === 0 && !unreached.some((node) => members.includes(node))) return unreached;
    await context.sleep(1000);
  }
  return [];
}

/** @throws CibError the first of what led here */
async function takeBack(
  setup: Setup,
  nodes: readonly string[],
  from: StackTools,
  to: StackTools,
  faults: readonly Fault[],
): Promise<never> {
  setup.note(`Reverting to ${from.stack.name}`);
  await onEach(nodes, async (node) => {
    await selectStack(setup, node, from.stack);
    if (await to.runsOn(node)) {
      await stop(setup, node);
      await adoptFeatures(setup, node, from);
    }
    await start(setup, node);
  });
  const [{ node, error }] = faults as [Fault];
  throw new CibError(error.code, nodeError(node, error));
}

export const stop = ({ hosts }: Setup, node: string): Promise<void> => hosts.stop(node, SERVICE);

export const start = ({ services }: Setup, node: string): Promise<void> => services.start(node, SERVICE);

/** The `crm_feature_set` of a stack's installed version. */
export async function featureSetOf(setup: Setup, node: Host, { command }: StackTools): Promise<string> {
  return parseXml(await must(setup, node, command('cibadmin', '--empty'))).get('crm_feature_set') ?? '';
}

/** An older Pacemaker refuses each change of a CIB that says it was made by a newer one. */
async function adoptFeatures(setup: Setup, node: string, tools: StackTools): Promise<void> {
  const written = (await cibOnDisk(setup, node))?.get('crm_feature_set');
  const own = await featureSetOf(setup, node, tools);
  if (written === undefined || !isNewerFeatureSet(written, own)) return;
  const change = tools.command('cibadmin', '--modify', '--xml-text', `<cib crm_feature_set="${own}"/>`);
  await must(setup, node, ['env', `CIB_file=${join(CIB_DIRECTORY, CIB_FILE)}`, ...change]);
}
