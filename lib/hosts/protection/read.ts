/** Reads a `ClusterSetup` from the hosts. */

import { CibError } from '../../../cib/result/error.js';
import { isSampleConfiguration } from '../../clients/node/wipe.js';
import type { NodeSbd } from '../../clients/sbd/description.js';
import { parseLeniently } from '../../corosync/document.js';
import { quorumOption, votesIn } from '../../corosync/votes.js';
import { everywhere, ifReachable } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { namesIn } from '../members.js';
import { viewsOf } from '../quorum.js';
import { currentCib } from '../running.js';
import { fencingDisks } from '../steps/cib.js';
import type { ClusterSetup } from './setup.js';

/** @param candidates cluster nodes; the first one with a corosync.conf supplies the full node list */
export async function readSetup(engine: HostEngine, candidates: readonly string[]): Promise<ClusterSetup> {
  const { hosts } = engine;
  let configuration = '';
  // A peer may have been rebuilt, and have no file or Debian's sample.
  for (const node of [...candidates.filter((each) => each === engine.context.host), ...candidates]) {
    configuration ||= (await ifReachable(hosts.readConfiguration(node))) ?? '';
    if (candidates.length > 1 && isSampleConfiguration(configuration)) configuration = '';
  }
  const root = parseLeniently(configuration);
  const sbd = new Map<string, NodeSbd>();
  await everywhere(namesIn(root), async (node) => {
    const found = await ifReachable(hosts.readSbd(node));
    if (found) sbd.set(node, found);
  });
  const reachable = namesIn(root).filter((node) => sbd.has(node));
  const views = await viewsOf(engine, reachable);
  const { cib, isLive, source = '' } = await currentCib(engine, [...views.keys()], reachable[0]);
  // The local host name may differ from the node name.
  const isEditable = isLive && (source === engine.context.host || !sbd.has(engine.context.host));
  const ids = views.get(source)?.members.map(({ id }) => id) ?? [];
  const written = fencingDisks(cib);
  const unaware = reachable.filter((node) => written.some((disk) => !sbd.get(node)?.configured?.disks.includes(disk)));
  await everywhere(unaware, async (node) => void sbd.set(node, await hosts.readSbd(node, written)));
  // Corosync suspends the tie breaker while the votes are odd, and then does not report it.
  const isSuspended = quorumOption(root, 'auto_tie_breaker') === '1' && !votesIn(root).tieBreaker;
  return {
    configuration,
    cib,
    sbd,
    running: new Set(views.keys()),
    partition: isEditable ? [...views].flatMap(([node, { self }]) => (ids.includes(self) ? node : [])) : undefined,
    runsTieBreaker: isSuspended || [...views.values()].every(({ tieBreaker }) => tieBreaker !== undefined),
  };
}

/**
 * Like `readSetup`, but a forced operation only warns about a read error, which the change may be meant to fix. Returns
 * undefined in that case.
 */
export async function readSetupToJudge(
  engine: HostEngine,
  nodes: readonly string[],
): Promise<ClusterSetup | undefined> {
  try {
    return await readSetup(engine, nodes);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    engine.interruption.check();
    const text = `Cannot check the effect on fencing and quorum: ${error.message}`;
    if (!engine.isForced) throw new CibError(error.code, text, {}, ['Repair that, or put --force before the command']);
    engine.warn(text);
    return undefined;
  }
}
