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
import { readOutdated } from './outdated.js';
import { nodeStates, withRunningVotes } from './read-nodes.js';
import type { ClusterSetup } from './setup.js';

interface Files {
  readonly configuration: string;
  /** A candidate's file that differs from it. */
  readonly differing: string | undefined;
  readonly files: ReadonlyMap<string, string | undefined>;
}

/** The files of the cluster's reachable nodes, including one whose removal was interrupted. */
async function readFiles({ hosts, context }: HostEngine, candidates: readonly string[]): Promise<Files> {
  const files = new Map<string, string | undefined>();
  const read = (nodes: readonly string[]): Promise<void> =>
    everywhere(nodes, (node) => ifReachable(hosts.readConfiguration(node).then((text) => files.set(node, text))));
  await read(candidates);
  // A peer may have been rebuilt, and have no file or Debian's sample.
  const texts = [context.host, ...candidates].flatMap((node) => files.get(node) || []);
  const configuration = texts.find((text) => candidates.length === 1 || !isSampleConfiguration(text)) ?? '';
  const listed = namesIn(parseLeniently(configuration));
  await read(listed.filter((node) => !candidates.includes(node)));
  const isUnlistedMember = (node: string): boolean => {
    const names = namesIn(parseLeniently(files.get(node)));
    return (names.includes(node) || node === context.host) && names.some((name) => listed.includes(name));
  };
  const nodes = [...listed, ...candidates.filter(isUnlistedMember)].filter((node) => files.has(node));
  const differing = texts.find((text) => text !== configuration);
  return { configuration, differing, files: new Map(nodes.map((node) => [node, files.get(node)])) };
}

/**
 * @param candidates cluster nodes; the first one with a corosync.conf supplies the full node list
 * @param isEdited the operator has edited that file, so the state before is in the running votes, or in a peer's file
 * @returns undefined if the edit has changed nothing, and no skipped node is on record
 */
async function readSetup(
  engine: HostEngine,
  candidates: readonly string[],
  isEdited: boolean,
): Promise<ClusterSetup | undefined> {
  const { hosts } = engine;
  const { configuration: text, differing, files } = await readFiles(engine, candidates);
  const root = parseLeniently(text);
  const views = await viewsOf(engine, [...files.keys()]);
  const view = views.get(engine.context.host) ?? [...views.values()][0];
  const records = await readOutdated(engine, [...files.keys()]);
  const recorded = new Map([...records.values()].flatMap((record) => Object.entries(record)));
  const former = isEdited ? (view ? withRunningVotes(text, view) : differing) : text;
  if (former === undefined && recorded.size === 0) return undefined;
  const configuration = former ?? text;
  const sbd = new Map<string, NodeSbd>();
  const reachable = namesIn(root).filter((node) => files.has(node));
  await everywhere(reachable, async (node) => sbd.set(node, await hosts.readSbd(node)));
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
    nodes: nodeStates(text, files, views).map((node) => ({ ...node, recordedFile: recorded.get(node.name) })),
    records,
    hasQuorum: [...views.values()].some(({ isQuorate }) => isQuorate),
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
  isEdited: boolean,
): Promise<ClusterSetup | undefined> {
  try {
    return await readSetup(engine, nodes, isEdited);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    engine.interruption.check();
    const text = `Cannot check the effect on fencing and quorum: ${error.message}`;
    if (!engine.isForced) throw new CibError(error.code, text, {}, ['Repair that, or put --force before the command']);
    engine.warn(text);
    return undefined;
  }
}
