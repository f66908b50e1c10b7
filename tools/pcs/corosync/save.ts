import type { Section } from '../../../lib/corosync/document.js';
import type { Step } from '../../../lib/hosts/driver.js';
import type { HostEngine } from '../../../lib/hosts/hosts.js';
import { UNFENCED } from '../../../lib/hosts/protection/effects.js';
import { checkVotes, configurationStep, isInAnyFile } from '../../../lib/hosts/steps/configuration.js';
import { deviceSteps } from '../../../lib/hosts/steps/device.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { listed, plural } from '../output/text.js';
import { requestOrReport, requireAnyHost } from '../pcsd/client.js';
import { changeHosts, pcsdEngine } from '../pcsd/engine.js';
import { isKnown } from '../pcsd/known.js';
import { membersOf } from './facts.js';
import { accessing, layout, pathOf } from './file.js';

/** The requirements of a change to corosync.conf. */
export interface ChangeRequirements {
  /** Corosync applies the change only at startup. */
  readonly stopped?: boolean;
  /** corosync-qdevice must reread the configuration. */
  readonly device?: boolean;
  /**
   * Steps to run before the file is distributed.
   * @param nodes its recipients
   */
  prepare?(engine: HostEngine, nodes: readonly string[]): Promise<Step[]>;
}

/**
 * Write the file given with --corosync_conf, or else corosync.conf on all nodes.
 * @throws Refused on failure
 */
export async function saveCorosync(
  context: PcsContext,
  root: Section,
  requirements: ChangeRequirements = {},
): Promise<void> {
  context.reports.check();
  if (!context.has('corosync_conf')) return update(context, root, requirements);
  const path = pathOf(context);
  accessing(path, `Unable to write ${path}`, () => writeDurably(path, layout(root), 0o644));
}

/**
 * The cluster's node names.
 * @throws Refused if a node has no name, which pcs needs to reach it
 */
export function nodeNames(root: Section): string[] {
  const members = membersOf(root);
  if (members.some(({ name }) => !name)) {
    throw new Refused(
      'Some nodes are missing names in corosync.conf, unable to continue. Edit corosync.conf and make sure all nodes have their name set.',
    );
  }
  return members.map(({ name }) => name as string);
}

/**
 * The nodes to send a change to.
 * @throws Refused if a node is unreachable, or runs Corosync when `stopped` is set
 */
export async function readyNodes(context: PcsContext, root: Section, stopped = false): Promise<string[]> {
  const { reports } = context;
  const names = nodeNames(root);
  const online = await requestOrReport(
    context,
    names,
    stopped ? 'status' : 'check_auth',
    stopped ? { version: '2' } : {},
  );
  reports.check();
  requireAnyHost(online.size);
  if (stopped) {
    const running = [...online].filter(([, body]) => isRunning(body)).map(([name]) => name);
    if (running.length > 0) {
      reports.error(
        `Corosync is running on ${plural(running, 'node')} ${listed(running)}. Requested change can only be made if the cluster is stopped. In order to proceed, stop the cluster.`,
      );
    }
  }
  reports.check();
  return [...online.keys()];
}

async function update(
  context: PcsContext,
  root: Section,
  { stopped, device, prepare }: ChangeRequirements,
): Promise<void> {
  const nodes = await readyNodes(context, root, stopped);
  const configuration = layout(root);
  // Tolerate fencing gaps, because a rename updates corosync.conf before it updates the fence devices.
  await changeHosts(context, 'reconfiguration', { nodes, tolerated: UNFENCED }, async (engine) => {
    if (device) return deviceSteps(engine, { nodes, configuration, isIdle: true, keepsBootState: true });
    if (!stopped) await checkVotes(engine, nodes, configuration);
    return [...((await prepare?.(engine, nodes)) ?? []), configurationStep(engine, nodes, configuration, !stopped)];
  });
}

/** Whether Corosync runs, according to pcsd's `status` reply. */
export function isRunning(body: string): boolean {
  const { node } = JSON.parse(body) as { node?: { corosync?: boolean } };
  return node?.corosync !== false;
}

/** The authenticated nodes, which can be checked for an interrupted command. */
export const knownNodes = (context: PcsContext, root: Section): string[] =>
  context.has('corosync_conf')
    ? []
    : membersOf(root).flatMap(({ name }) => (name && isKnown(context, name) ? name : []));

/** Whether any node's corosync.conf lacks a change in the local file, as after an interrupted command. */
export const isAnyNodeBehind = (
  context: PcsContext,
  root: Section,
  isOld: (other: Section) => boolean,
): Promise<boolean> => isInAnyFile(pcsdEngine(context), knownNodes(context, root), isOld);
