/** The obstacles that the lists of the status do not show, each with what ends it. */

import { isFailureEntry } from '../../cib/cluster/history/operation.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { isMember } from '../../cib/cluster/node-state.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { tryOrUndefined } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { schedule } from '../scheduler/schedule.js';
import type { Correction } from '../services/explain/correction.js';
import { everythingIn, noticesIn } from '../services/obstacles/views.js';

type CommandOf = (correction: Correction) => string;

/** Only a shutdown needs a scheduler run, which shows a blocked stop. */
export function statusNotices(unpacked: Cluster, commandOf?: CommandOf): string[] {
  const { cib, run, nodes } = unpacked;
  const cluster = nodes.some(({ online, shutdown }) => online && shutdown) ? schedule(cib, run) : unpacked;
  return noticesIn(cluster, everythingIn(cluster), commandOf);
}

const isTrouble = (element: Element): boolean =>
  element.name === 'node_state' ? !isMember(element) : element.get('name') === 'shutdown' || isFailureEntry(element);

/** Like `statusNotices`, but a healthy cluster's CIB is not unpacked. */
export function findNotices(cib: Element, now: number, commandOf: CommandOf): string[] {
  if (!cib.child('status')?.some(isTrouble)) return [];
  return tryOrUndefined(() => statusNotices(unpack(cib, { now, noCounts: true }), commandOf)) ?? [];
}

/** For a command that takes nodes out of standby: what still keeps resources from them. */
export function nodeNotices(cib: Element, names: readonly string[], now: number, commandOf?: CommandOf): string[] {
  const cluster = tryOrUndefined(() => unpack(cib, { now, noCounts: true }));
  const nodes = cluster ? names.flatMap((name) => findNode(cluster, name) ?? []) : [];
  return cluster ? noticesIn(cluster, { nodes }, commandOf) : [];
}
