/** How steps change a `ClusterSetup`. */

import { emptyCib } from '../../../cib/document/empty.js';
import type { Element } from '../../../cib/xml/element.js';
import type { NodeSbd } from '../../clients/sbd/description.js';
import { parseLeniently } from '../../corosync/document.js';
import { quorumOption, totalVotes } from '../../corosync/votes.js';
import type { ProtectionCode } from '../../protection/findings.js';
import { namesByAddress } from '../corosync/names.js';
import { entryOf, isSameNode, type NodeState, runningIn, votesOf } from './nodes.js';
import type { ClusterSetup } from './setup.js';

export type SetupChange = (setup: ClusterSetup) => ClusterSetup;

/** `divergence`: the hazards of nodes that have different files or votes. */
export type Tolerated = ProtectionCode | 'divergence';

/** Only warnings when a node is added, because its fence device is usually configured afterwards. */
export const UNFENCED: readonly ProtectionCode[] = ['fencing-impossible', 'fencing-heuristics-alone'];

const NO_SBD: NodeSbd = { configured: undefined, running: undefined, headers: [] };

/** A setup identifies a node as corosync.conf does, which may be by its address. */
const labelOf = ({ configuration, cib }: ClusterSetup, node: string): string =>
  [...namesByAddress(parseLeniently(configuration), cib)].find(([, name]) => name === node)?.[0] ?? node;

const changesNodes =
  (names: readonly string[], change: (node: NodeState) => Partial<NodeState>): SetupChange =>
  (setup) => {
    const labels = names.map((name) => labelOf(setup, name));
    const isChanged = ({ name, access }: NodeState): boolean => access === 'reachable' && labels.includes(name);
    return { ...setup, nodes: setup.nodes.map((node) => (isChanged(node) ? { ...node, ...change(node) } : node)) };
  };

export const writesConfiguration =
  (names: readonly string[], file: string): SetupChange =>
  (setup) => {
    const labels = names.map((name) => labelOf(setup, name));
    const written = votesOf(file).nodes.filter(({ name }) => labels.includes(name));
    const added = written.filter((entry) => !setup.nodes.some((node) => isSameNode(node, entry)));
    const nodes = [...setup.nodes, ...added.map(({ id, name }): NodeState => ({ id, name, access: 'reachable' }))];
    const isWritten = (node: NodeState): boolean =>
      labels.includes(node.name) || written.some((entry) => isSameNode(node, entry));
    return { ...setup, configuration: file, nodes: nodes.map((node) => (isWritten(node) ? { ...node, file } : node)) };
  };

/** Each member of these nodes' partitions loads its own file, but expects at least the votes that are present. */
export const reloadsPartitions =
  (names: readonly string[]): SetupChange =>
  (setup) => {
    const labels = names.map((name) => labelOf(setup, name));
    const nodes = setup.nodes.map((node) => {
      const members = setup.nodes.filter(({ partition }) => partition !== undefined && partition === node.partition);
      if (!members.some(({ name }) => labels.includes(name))) return node;
      const votes = votesOf(node.file, setup.runsTieBreaker);
      const present = totalVotes(members.flatMap((member) => entryOf(votes, member) ?? []));
      return { ...node, running: { ...votes, expected: Math.max(votes.expected, present + votes.device) } };
    });
    return { ...setup, nodes };
  };

/** The operator has confirmed that the nodes which cannot be reached are powered off. */
export const dropsUnknownNodes: SetupChange = (setup) => ({
  ...setup,
  nodes: setup.nodes.map((node) =>
    node.access === 'unknown' ? { id: node.id, name: node.name, access: 'reachable' } : node,
  ),
});

export const editsCib =
  (edit: (cib: Element) => void): SetupChange =>
  (setup) => {
    const cib = setup.cib?.clone() ?? emptyCib();
    edit(cib);
    return { ...setup, cib };
  };

export const changesSbd =
  (nodes: readonly string[], change: (sbd: NodeSbd, node: string) => NodeSbd): SetupChange =>
  (setup) => {
    const sbd = new Map(setup.sbd);
    for (const node of nodes) {
      const label = labelOf(setup, node);
      sbd.set(label, change(sbd.get(label) ?? NO_SBD, node));
    }
    return { ...setup, sbd };
  };

export const stopsNodes =
  (nodes: readonly string[]): SetupChange =>
  (setup) => {
    const known = nodes.filter((node) => setup.sbd.has(labelOf(setup, node)));
    const stopped = changesNodes(nodes, () => ({ running: undefined, partition: undefined }))(setup);
    return changesSbd(known, (sbd) => ({ ...sbd, running: undefined }))(stopped);
  };

export const wipesNodes =
  (nodes: readonly string[]): SetupChange =>
  (setup) =>
    changesNodes(nodes, () => ({ file: undefined }))(stopsNodes(nodes)(setup));

export const startsNodes =
  (nodes: readonly string[]): SetupChange =>
  (setup) => {
    const running = runningIn(setup);
    const stopped = nodes.map((node) => labelOf(setup, node)).filter((node) => !running.includes(node));
    const runsTieBreaker =
      running.length > 0
        ? setup.runsTieBreaker
        : quorumOption(parseLeniently(setup.configuration), 'auto_tie_breaker') === '1';
    const started = changesNodes(stopped, ({ file }) => ({ running: votesOf(file) }))({ ...setup, runsTieBreaker });
    const known = stopped.filter((node) => setup.sbd.has(node));
    return changesSbd(known, (sbd) => ({ ...sbd, running: sbd.configured }))(started);
  };
