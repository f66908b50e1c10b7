/**
 * sbd reads three facts from a CIB: whether there is a DC, whether there is quorum, and its node's state. It gets a CIB
 * with only those. The real one may have a schema or feature set that the host's libraries refuse, has timestamps where
 * Pacemaker before 2.1.7 expects words, and may not fit their buffers.
 */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { emptyCib } from '../../../cib/document/empty.js';
import { Element } from '../../../cib/xml/element.js';

/** For each state, `node_state` attributes that all versions of Pacemaker read alike. */
const STATES = {
  online: { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' },
  pending: { in_ccm: 'true', crmd: 'online', join: 'pending', expected: 'member' },
  unclean: { in_ccm: 'true', crmd: 'offline', join: 'down', expected: 'member' },
  offline: { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' },
} as const;

/** The facts by which sbd judges a node. */
export interface NodeHealth {
  readonly hasDc: boolean;
  readonly quorate: boolean;
  readonly state: keyof typeof STATES;
}

/** Used while there is no CIB. Without a DC, sbd neither counts a node as healthy nor resets it at once. */
export const UNKNOWN: NodeHealth = { hasDc: false, quorate: false, state: 'offline' };

export function nodeHealthIn(cluster: Cluster, name: string): NodeHealth {
  const node = findNode(cluster, name);
  const state = node?.online ? ((['unclean', 'pending'] as const).find((flag) => node[flag]) ?? 'online') : 'offline';
  return { hasDc: cluster.dc !== undefined, quorate: cluster.quorate, state };
}

/** The schema and feature set of Pacemaker 2.0.0, which all later releases read. */
const SCHEMA = 'pacemaker-3.0';
const FEATURE_SET = '3.1.0';

/** The smallest CIB in which a node has this health under each of its names. It is the DC, if there is one. */
export function minimalCib({ hasDc, quorate, state }: NodeHealth, ...names: string[]): Element {
  const cib = emptyCib(SCHEMA)
    .set('crm_feature_set', FEATURE_SET)
    .set('have-quorum', quorate ? '1' : '0');
  if (hasDc) cib.set('dc-uuid', '1');
  const distinct = new Map(names.map((name) => [name.toLowerCase(), name]));
  for (const [index, uname] of [...distinct.values()].entries()) {
    const node = { id: String(index + 1), uname };
    cib.child('configuration')?.child('nodes')?.append(new Element('node', node));
    cib.child('status')?.append(new Element('node_state', { ...node, ...STATES[state] }));
  }
  return cib;
}
