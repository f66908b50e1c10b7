/**
 * sbd reads a CIB to learn three things: whether there is a coordinator, whether there is quorum, and how its
 * node is. It gets a CIB that says only that. The real one may be of a schema and a feature set that the host's
 * libraries refuse, has times where those before Pacemaker 2.1.7 want words, and may not fit their buffers.
 */
import { findNode } from '../../../cib/cluster/nodes.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { emptyCib } from '../../../cib/document/empty.js';
import { Element } from '../../../cib/xml/element.js';

/** A `node_state` that each version of Pacemaker takes for this. */
const STATES = {
  online: { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' },
  pending: { in_ccm: 'true', crmd: 'online', join: 'pending', expected: 'member' },
  unclean: { in_ccm: 'true', crmd: 'offline', join: 'down', expected: 'member' },
  offline: { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' },
} as const;

/** How a node stands in its cluster. */
export interface Standing {
  readonly hasCoordinator: boolean;
  readonly quorate: boolean;
  readonly state: keyof typeof STATES;
}

/** While there is no CIB. Without a coordinator sbd neither vouches for a node nor gives it up at once. */
export const UNKNOWN: Standing = { hasCoordinator: false, quorate: false, state: 'offline' };

/** @param now milliseconds since 1970-01-01 UTC @throws CibError as `unpack` */
export function standingIn(cib: Element, name: string, now: number): Standing {
  const cluster = unpack(cib, { now, noCounts: true });
  const node = findNode(cluster, name);
  const state = node?.online ? ((['unclean', 'pending'] as const).find((flag) => node[flag]) ?? 'online') : 'offline';
  return { hasCoordinator: cluster.dc !== undefined, quorate: cluster.quorate, state };
}

/** Those of Pacemaker 2.0.0, which all later ones read. */
const SCHEMA = 'pacemaker-3.0';
const FEATURE_SET = '3.1.0';

/** The smallest CIB in which a node stands so: it is alone there, and so the coordinator if there is any. */
export function cibOf({ hasCoordinator, quorate, state }: Standing, name: string): Element {
  const node = { id: '1', uname: name };
  const cib = emptyCib(SCHEMA)
    .set('crm_feature_set', FEATURE_SET)
    .set('have-quorum', quorate ? '1' : '0');
  if (hasCoordinator) cib.set('dc-uuid', node.id);
  cib.child('configuration')?.child('nodes')?.append(new Element('node', node));
  cib.child('status')?.append(new Element('node_state', { ...node, ...STATES[state] }));
  return cib;
}
