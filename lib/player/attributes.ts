/** Simulates the `ping` and `attribute` agents, which maintain a node attribute. */

import { attributeOf } from '../../cib/cluster/attribute-agents.js';
import { parameters } from '../../cib/cluster/meta.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Operation } from './history.js';
import type { World } from './world.js';

/** @returns whether the update aborts the transition. Ping's updates are dampened, so they do not. */
export function updateAttribute(world: World, { primitive, node, task }: Operation): boolean {
  const name = attributeOf(primitive, node);
  const starts = task === 'start' || task === 'migrate_from';
  if (name === undefined || (!starts && task !== 'stop')) return false;
  const params = parameters(primitive, node);
  if (primitive.agent.type === 'attribute') {
    const value = starts ? params.get('active_value') || '1' : params.get('inactive_value') || '0';
    const isNew = world.simulated.attribute(world.stateOf(node), name) !== value;
    world.setAttribute(node, name, value);
    return isNew;
  }
  saveAndDelete(world, node, name);
  if (!starts) return false;
  const known = world.facts.connectivity.get(`${node.name} ${name}`);
  const hosts = params.get('host_list')?.match(/\S+/g)?.length ?? 0;
  if (known === undefined) world.assumptions.add(`${primitive.xml.id} reaches all its hosts when it starts`);
  world.setAttribute(node, name, known ?? String(hosts * Number(params.get('multiplier') || 1)));
  return false;
}

function saveAndDelete(world: World, node: Node, name: string): void {
  const value = world.simulated.attribute(world.stateOf(node), name);
  if (value !== undefined) world.facts.connectivity.set(`${node.name} ${name}`, value);
  world.deleteAttributes(node, (each) => each === name);
}

/** Deletes these agents' attributes from a node that has just booted, since no agent runs there yet. */
export function withdrawAttributes(world: World, cluster: Cluster, node: Node): void {
  for (const name of new Set(primitivesOf(cluster).flatMap((each) => attributeOf(each, node) ?? [])))
    saveAndDelete(world, node, name);
}
