/** Finds the nodes that run the cluster. */
import type { Element } from '../../cib/xml/element.js';
import type { Unit } from '../corosync/stack.js';
import { nodesWhere } from './fanout.js';
import type { HostEngine } from './hosts.js';

type Engine = Pick<HostEngine, 'hosts' | 'context'>;

export const nodesRunning = ({ hosts }: Engine, nodes: readonly string[], unit: Unit): Promise<string[]> =>
  nodesWhere(nodes, async (node) => (await hosts.state(node, unit)).running);

/** One of the nodes that run Pacemaker, preferably this host. */
export async function liveNode(engine: Engine, nodes: readonly string[]): Promise<string | undefined> {
  const live = await nodesRunning(engine, nodes, 'pacemaker');
  return live.find((node) => node === engine.context.host) ?? live[0];
}

/** @param fallback the node whose stored CIB is read if none of the nodes runs Pacemaker */
export async function currentCib(
  engine: Engine,
  nodes: readonly string[],
  fallback = nodes[0],
): Promise<{ cib: Element | undefined; isLive: boolean; source: string | undefined }> {
  const live = await liveNode(engine, nodes);
  const source = live ?? fallback;
  const isLive = live !== undefined;
  return { cib: source === undefined ? undefined : await engine.hosts.readCib(source, isLive), isLive, source };
}
