import { compareNames } from '../../cib/cluster/model/names.js';
import { isPrimitive } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { item, type Outline } from '../command/outline.js';
import { agentText } from './primitive.js';
import type { Show } from './view.js';

/** Counts the active resources by agent and node. */
export function briefList(resources: readonly Resource[], show: Show): Outline[] {
  const total = new Map<string, number>();
  const active = new Map<string, Map<string, number>>();
  for (const resource of resources) {
    if (!isPrimitive(resource)) continue;
    const agent = agentText(resource);
    total.set(agent, (total.get(agent) ?? 0) + 1);
    for (const node of resource.activeNodes) {
      if (!node.unclean && !node.online && resource.managed) continue;
      const counts = active.get(node.name) ?? new Map<string, number>();
      active.set(node.name, counts.set(agent, (counts.get(agent) ?? 0) + 1));
    }
  }
  const entries: Outline[] = [];
  const nodes = [...active].sort(([a], [b]) => compareNames(a, b));
  for (const [agent, all] of [...total].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const countText = (count: number): string => (show.inactive ? `${count}/${all}` : String(count));
    let anywhere = false;
    for (const [node, counts] of nodes) {
      const count = counts.get(agent);
      if (count === undefined) continue;
      anywhere = true;
      entries.push(item(`${countText(count)}\t(${agent}):\tActive ${show.resourceOnly ? '' : node}`));
    }
    if (show.inactive && !anywhere) entries.push(item(`${countText(0)}\t(${agent}):\tActive`));
  }
  return entries;
}
