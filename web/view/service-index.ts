import { type GroupIndex, indexByMember } from '../../cib/view/view.js';
import type { ClusterView } from './view.js';

/** The service of each primitive. A view lists the parts of a service right after it. */
export function serviceIndexOf({ resources }: ClusterView): GroupIndex {
  const services: { id: string; members: string[] }[] = [];
  for (const { id, parent, agent, child } of resources) {
    if (parent === undefined) services.push({ id, members: [] });
    if (agent !== undefined) services.at(-1)?.members.push(child ?? id);
  }
  return indexByMember(services);
}
