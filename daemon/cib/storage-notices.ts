import { announceStorageFailure, storageFailuresIn, withdrawStorageFailure } from '../../cib/document/storage.js';
import type { Request } from '../../cib/operations/request.js';
import type { Element } from '../../cib/xml/element.js';
import type { Peers } from './ordering.js';

const SILENT = 'its CIB manager (pacemaker-based) does not respond';

/**
 * The requests that update the storage failures in the status section. Each node reports its own disk, and the leader
 * reports unresponsive nodes.
 * @param failure why this node cannot store the CIB, if it cannot
 */
export function storageNotices(cib: Element, peers: Peers, leads: boolean, failure: string | undefined): Request[] {
  const { self, present, silent } = peers;
  const announced = new Map(storageFailuresIn(cib).map(({ node, reason }) => [node, reason]));
  const requests: Request[] = [];
  const update = (node: string, reason: string | undefined): void => {
    if (announced.get(node) === reason) return;
    requests.push(reason === undefined ? withdrawStorageFailure(node) : announceStorageFailure({ node, reason }));
  };
  update(self, failure);
  if (!leads) return requests;
  for (const node of silent) update(node, SILENT);
  for (const node of announced.keys()) if (!present.includes(node)) update(node, undefined);
  return requests;
}
