/** The nodes that `fencing-loop-limit` keeps out of the cluster. */
import { countedFencings, FENCING_RECORD, loopLimitCount, readFencingRecord } from '../document/fencings.js';
import { noticeTime } from '../document/notices.js';
import { clusterOptions } from '../view/cluster.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';

export function hasLoopLimit({ cib, nodes, run }: Cluster): boolean {
  const option = clusterOptions(cib).at('fencing-loop-limit', { now: run.now });
  return loopLimitCount(option, nodes.filter(({ kind }) => kind === 'cluster').length) > 0;
}

/** Why a node is held, as a predicate for its name. Undefined if it is not held. */
export function heldOutText({ cib }: Cluster, node: Node): string | undefined {
  if (node.online || node.kind !== 'cluster') return undefined;
  const records = cib.child('status')?.elements(FENCING_RECORD).map(readFencingRecord) ?? [];
  const held = countedFencings(records).find((record) => record.node === node.id && record.outcome === 'held');
  if (!held) return undefined;
  const fencings = held.count === 1 ? 'a fencing' : `${held.count} fencings, the last`;
  const cause = held.reason ? ` (${held.reason})` : '';
  return `is held out of the cluster by fencing-loop-limit after ${fencings} at ${noticeTime(held.time * 1000)}${cause}`;
}

export const releaseText = ({ name }: Node): string => `Remove the cause, and then run: crm cluster start ${name}`;
