/** Resolves the names in a scenario. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf } from '../../../cib/cluster/model/relations.js';
import { isSameName } from '../../clients/membership/registry.js';
import { type NodeReference, type ResourceReference, referenceText } from '../scenario.js';
import { StepFailure } from '../step-failure.js';
import { configuredName, type Facts, type ObservedInstance } from './facts.js';
import { primitivesNamed } from './resources.js';

export interface Scope {
  /** For the configuration, nodes, quorum and failures. The facts say what runs. */
  readonly cluster: Cluster;
  /** No node runs, so the status in `cluster` is outdated. */
  readonly isDown?: boolean;
  readonly facts: Facts;
  readonly each: string | undefined;
  readonly that: readonly string[];
}

/** The names of all cluster, remote and guest nodes, except bundle nodes. */
export const hostNames = ({ nodes }: Cluster): string[] =>
  nodes
    .filter(({ kind, remote }) => kind === 'cluster' || (remote && !remote.removed && !bundleOf(remote)))
    .map(({ name }) => name);

const nodeNamed = ({ nodes }: Cluster, wanted: string): string | undefined =>
  nodes.find(({ name }) => isSameName(name, wanted))?.name;

/** The service names for a resource reference. A group has one per member. */
export function servicesOf({ cluster }: Scope, { id }: ResourceReference): string[] {
  const services = new Set(primitivesNamed(cluster, id).map(configuredName));
  return services.size > 0 ? [...services] : [id];
}

export const select = <T extends ObservedInstance>(
  all: readonly T[],
  service: string | undefined,
  role: ResourceReference['role'],
): T[] =>
  all.filter((each) => each.service === service && (role === undefined || each.isPromoted === (role === 'promoted')));

export const isOn = ({ node, place }: ObservedInstance, nodes: readonly string[]): boolean =>
  nodes.includes(node) || nodes.includes(place);

/** @throws StepFailure */
export function nodesOf(scope: Scope, reference: NodeReference): readonly string[] {
  const { cluster, facts, each, that } = scope;
  switch (reference.kind) {
    case 'name':
      return [nodeNamed(cluster, reference.name) ?? reference.name];
    case 'all':
      return hostNames(cluster);
    case 'each':
      return each === undefined ? [] : [each];
    case 'that':
      if (that.length === 0) throw new StepFailure('no earlier event names a node');
      return that;
    case 'list':
      return [...new Set(reference.items.flatMap((item) => nodesOf(scope, item)))];
    case 'selection': {
      const found = cluster.nodes.filter(({ attributes }) => attributes.get(reference.name) === reference.value);
      if (found.length === 0) throw new StepFailure(`no node has ${reference.name}=${reference.value}`);
      return found.map(({ name }) => name);
    }
    case 'host': {
      const { resource } = reference;
      const instances = select(facts.active, servicesOf(scope, resource)[0], resource.role);
      const nodes = [...new Set(instances.map(({ node }) => node))];
      if (nodes.length === 1) return nodes;
      throw new StepFailure(
        `${referenceText(resource)} ${nodes.length === 0 ? 'is not running' : `runs on several nodes: ${nodes.sort().join(', ')}`}`,
      );
    }
  }
}
