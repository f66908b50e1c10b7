import { unpack } from '../../cib/cluster/unpack.js';
import type { Element } from '../../cib/xml/element.js';

/**
 * Names of the nodes that are online according to the status section.
 * @param now milliseconds since 1970-01-01 UTC
 */
export function onlineNodes(cib: Element, now: number): Set<string> {
  return new Set(unpack(cib, { now }).nodes.flatMap(({ online, name }) => (online ? [name] : [])));
}
