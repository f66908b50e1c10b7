/** Derives each node's state from the files and the votes that the reachable nodes report. */

import { isSampleConfiguration } from '../../clients/node/wipe.js';
import { addSection, parseLeniently, setAt, valuesAt, writeDocument } from '../../corosync/document.js';
import { matchesConfiguration, type QuorumView } from '../../corosync/tally.js';
import { votersIn, votesIn } from '../../corosync/votes.js';
import { deleteDevice, deleteNodes, ensureSections, nodeSections, setValues } from '../corosync/edit.js';
import { entryOf, isSameNode, type NodeState, type NodeVotes, votesOf } from './nodes.js';

/** Rewrites the corosync.conf text to match the votes of the running Corosync. */
export function withRunningVotes(text: string, view: QuorumView): string {
  const root = parseLeniently(text);
  const listed = votersIn(root);
  const { expected } = votesIn(root);
  const names = valuesAt(root, 'nodelist.node.name');
  // Corosync reports a node without a name by a reverse lookup of its address.
  const addresses = new Map(listed.filter(({ name }) => !names.includes(name)).map(({ id, name }) => [id, name]));
  const nodes = view.members.map(({ id, name, votes }) => ({ id, name: addresses.get(id) ?? name, votes }));
  const missing = (): number => nodes.reduce((rest, { votes }) => rest - votes, view.expected - view.deviceVotes);
  for (const node of listed) if (missing() > 0 && !nodes.some(({ name }) => name === node.name)) nodes.push(node);
  // A stopped node that the file no longer lists.
  if (missing() > 0 && expected < view.expected)
    nodes.push({ id: Number.MAX_SAFE_INTEGER, name: 'deleted nodes', votes: missing() });
  deleteNodes(root, nodeSections(root));
  for (const { id, name, votes } of nodes) {
    const values = { [addresses.has(id) ? 'ring0_addr' : 'name']: name, nodeid: `${id}`, quorum_votes: `${votes}` };
    setValues([addSection(ensureSections(root, 'nodelist')[0], 'node')], Object.entries(values));
  }
  if (view.deviceVotes === 0 && nodes.length > 1) deleteDevice(root);
  else setAt(root, 'quorum.device.votes', `${view.deviceVotes}`);
  if (view.deviceVotes > 0) setAt(root, 'quorum.device.model', 'net');
  const options = { expected_votes: `${view.expected}`, two_node: view.isTwoNode ? '1' : '0' };
  const tieBreaker = { auto_tie_breaker: view.tieBreaker === undefined ? '0' : '1', auto_tie_breaker_node: '' };
  setValues(ensureSections(root, 'quorum'), Object.entries({ ...options, ...tieBreaker }));
  return writeDocument(root);
}

function runningVotes(file: string, view: QuorumView): NodeVotes {
  // Corosync does not report which node breaks a tie.
  const { tieBreaker, tieBreakers } = votesOf(file, view.tieBreaker !== undefined);
  return { ...votesOf(withRunningVotes(file, view)), tieBreaker, tieBreakers };
}

const partitionOf = (view: QuorumView | undefined): number | undefined =>
  view && Math.min(...view.members.map(({ id }) => id));

function reachableNode(
  name: string,
  file: string | undefined,
  view: QuorumView | undefined,
  configuration: string,
): NodeState {
  const listed = [configuration, file].flatMap((text) => votesOf(text).nodes);
  // The local host name may differ from the node name.
  const entry = listed.find((each) => each.name === name) ?? listed.find(({ id }) => id === view?.self);
  const node = { id: entry?.id ?? Number.NaN, name: entry?.name ?? name, access: 'reachable' } as const;
  // A rebuilt node may run Debian's sample, which has no votes in this cluster.
  if (isSampleConfiguration(file) && file !== configuration) return { ...node, running: view && votesOf('') };
  return { ...node, file, running: view && runningVotes(file ?? configuration, view), partition: partitionOf(view) };
}

/** @param files of the reachable nodes */
export function nodeStates(
  file: string,
  files: ReadonlyMap<string, string | undefined>,
  views: ReadonlyMap<string, QuorumView>,
): NodeState[] {
  const reachable = [...files].map(([name, own]) => reachableNode(name, own, views.get(name), file));
  const seen = [...files.keys()].flatMap((name, at) => (reachable[at]?.file ? (views.get(name) ?? []) : []));
  const configured = votesOf(file);
  const loaded = seen[0] && runningVotes(file, seen[0]);
  const presumed =
    seen[0] && matchesConfiguration(seen[0], parseLeniently(file)) ? [configured, loaded] : [loaded, configured];
  // A partition with quorum has fenced the absent nodes that the operator has deleted from the file.
  const deleted = seen.some(({ isQuorate }) => isQuorate) ? seen.flatMap(({ members }) => members) : loaded?.nodes;
  const absent = [...configured.nodes, ...(deleted ?? [])].map(({ id, name }): NodeState => {
    const view = seen.find(({ members }) => members.some((member) => isSameNode(member, { id, name })));
    // Only another partition may know of a node that the operator has deleted from the file.
    const running = presumed.find((votes) => entryOf(votes, { id, name })) ?? (view && runningVotes(file, view));
    return { id, name, access: view ? 'member' : 'unknown', file, running, partition: partitionOf(view) };
  });
  return [...reachable, ...absent].filter((node, _, all) => all.find((other) => isSameNode(node, other)) === node);
}
