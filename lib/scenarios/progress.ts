/** The state of a running scenario, and the resolution of its resource and node references. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Instance } from '../../cib/cluster/placement/instances.js';
import { configuredIdOf, nodesOf } from '../../cib/cluster/placement/services.js';
import { groupBy } from '../../cib/order/lists.js';
import { hostsOf } from '../health/survey.js';
import type { Prediction } from '../prediction/engine/predict.js';
import type { Situation } from '../prediction/engine/split.js';
import { doubtfulAs, type Presence, presenceOf, workingAs } from '../services/presence.js';
import { primitivesNamed } from './names.js';
import { type NodeReference, type ResourceReference, referenceText } from './scenario.js';
import { StepFailure } from './step-failure.js';

/** One state of a cluster, which is either predicted or real. */
export interface Scene {
  readonly current: { readonly cluster: Cluster } & Partial<
    Pick<Prediction, 'placement' | 'doubtful' | 'facts' | 'members'>
  >;
  /** The current values of `each node` and `that node`. */
  readonly each?: string | undefined;
  readonly that?: readonly string[];
}

export interface Progress extends Scene {
  readonly current: Prediction;
  readonly each: string | undefined;
  readonly that: readonly string[];
  readonly situation: Situation;
  /** One prediction per event so far. Before the first event, this holds the baseline. */
  readonly predictions: readonly Prediction[];
}

export const servicesNamed = ({ current }: Scene, id: string): string[] => [
  ...new Set(primitivesNamed(current.cluster, id).flatMap((each) => configuredIdOf(each) ?? [])),
];

/** A prediction also knows the instances that the cluster cannot see. */
export function presenceIn({ current: { cluster, placement, doubtful } }: Scene, service: string): Presence {
  if (placement) return { working: placement.get(service) ?? [], doubtful: doubtful?.().get(service) ?? [] };
  return presenceOf(primitivesOf(cluster).filter((each) => !each.removed && configuredIdOf(each) === service));
}

const byNode = (instances: Instance[]): Instance[] => instances.sort((a, b) => (a.node < b.node ? -1 : 1));

export const instancesIn = (scene: Scene, service: string, role: ResourceReference['role']): Instance[] =>
  byNode(workingAs(presenceIn(scene, service), role));

export const doubtfulIn = (scene: Scene, service: string, role?: ResourceReference['role']): Instance[] =>
  byNode(doubtfulAs(presenceIn(scene, service), role));

/** For example `db is promoted on n1, and started on n2, n3`. */
export function stateText(scene: Scene, service: string): string {
  const parts = (['promoted', 'unpromoted'] as const).flatMap((role) => {
    const nodes = nodesOf(instancesIn(scene, service, role));
    return nodes.length === 0 ? [] : `${role === 'promoted' ? role : 'started'} on ${nodes.join(', ')}`;
  });
  for (const [state, instances] of groupBy(doubtfulIn(scene, service), ({ state }) => state)) {
    const nodes = nodesOf(instances).join(', ');
    if (state === 'changing') parts.push(`starting or changing its role on ${nodes}`);
    else if (state === 'stopping') parts.push(`stopping on ${nodes}`);
    else parts.push(`${state} on ${nodes}, where it may be active`);
  }
  return `${service} is ${parts.join(', and ') || 'not running'}`;
}

/**
 * The nodes of each service in a resource.
 * @throws StepFailure if one of them does not have the role anywhere
 */
export function placesOf(scene: Scene, { id, role }: ResourceReference): { service: string; nodes: string[] }[] {
  return servicesNamed(scene, id).map((service) => {
    const nodes = nodesOf(instancesIn(scene, service, role));
    if (nodes.length === 0) throw new StepFailure(stateText(scene, service), service);
    return { service, nodes };
  });
}

export function nodeNames(scene: Scene, reference: NodeReference): readonly string[] {
  switch (reference.kind) {
    case 'name':
      return [reference.name];
    case 'list':
      return [...new Set(reference.items.flatMap((item) => nodeNames(scene, item)))];
    case 'selection': {
      const { name, value } = reference;
      const { cluster, facts } = scene.current;
      const selected = hostsOf(cluster).filter(
        (node) => (facts?.off.get(node.name)?.get(name) ?? node.attributes.get(name)) === value,
      );
      if (selected.length === 0) throw new StepFailure(`no node has ${name}=${value}`);
      return selected.map((node) => node.name);
    }
    case 'each':
      return scene.each === undefined ? [] : [scene.each];
    case 'all':
      return hostsOf(scene.current.cluster).map(({ name }) => name);
    case 'that':
      if (!scene.that?.length) throw new StepFailure("'that node' needs an earlier event on a node");
      return scene.that;
    case 'host': {
      const nodes = [...new Set(placesOf(scene, reference.resource).flatMap((place) => place.nodes))];
      if (nodes.length > 1)
        throw new StepFailure(
          `${referenceText(reference.resource)} runs on ${nodes.join(', ')}: name one node, or a role that only one has`,
        );
      return nodes;
    }
  }
}

export function nodesNamed(scene: Scene, reference: NodeReference): Node[] {
  const names = nodeNames(scene, reference);
  return scene.current.cluster.nodes.filter(({ name }) => names.includes(name));
}
