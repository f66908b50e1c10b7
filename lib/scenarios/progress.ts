/** The state of a running scenario, and the resolution of its resource and node references. */

import type { Node } from '../../cib/cluster/model/node.js';
import type { Instance } from '../../cib/cluster/placement/instances.js';
import { nodesOf, serviceOf } from '../../cib/cluster/placement/services.js';
import { hostsOf } from '../health/survey.js';
import type { Outcome } from '../prediction/engine/predict.js';
import type { Situation } from '../prediction/engine/split.js';
import { primitivesNamed } from './names.js';
import { type NodeReference, type ResourceReference, referenceText } from './scenario.js';

export interface Progress {
  readonly current: Outcome;
  readonly situation: Situation;
  /** One outcome per event so far. Before the first event, this holds the baseline. */
  readonly outcomes: readonly Outcome[];
  /** The current values of `each node` and `that node`. */
  readonly each: string | undefined;
  readonly that: readonly string[];
}

/** An expectation does not hold, or an event cannot happen. */
export class StepFailure extends Error {
  /** @param resource the resource whose placement `resource why` should explain */
  constructor(
    message: string,
    readonly resource?: string,
  ) {
    super(message);
  }
}

export const servicesNamed = ({ current }: Progress, id: string): string[] => [
  ...new Set(primitivesNamed(current.cluster, id).flatMap((each) => serviceOf(each) ?? [])),
];

export const instancesIn = ({ current }: Progress, service: string, role: ResourceReference['role']): Instance[] =>
  (current.placement.get(service) ?? []).filter(({ isPromoted }) => !role || isPromoted === (role === 'promoted'));

/** The instances that may be active in a role. They satisfy neither `started` nor `stopped`. */
export const doubtfulIn = ({ current }: Progress, service: string, role?: ResourceReference['role']): Instance[] =>
  (current.doubtful().get(service) ?? []).filter(({ isPromoted }) => role !== 'promoted' || isPromoted);

/** For example `db is promoted on n1, and started on n2, n3`. */
export function stateText(progress: Progress, service: string): string {
  const parts = (['promoted', 'unpromoted'] as const).flatMap((role) => {
    const nodes = nodesOf(instancesIn(progress, service, role));
    return nodes.length === 0 ? [] : `${role === 'promoted' ? role : 'started'} on ${nodes.join(', ')}`;
  });
  const doubtful = nodesOf(doubtfulIn(progress, service));
  if (doubtful.length > 0) parts.push(`failed on ${doubtful.join(', ')}, where it may be active`);
  return `${service} is ${parts.join(', and ') || 'not running'}`;
}

/** The nodes of each service in a resource. @throws StepFailure if one of them does not have the role anywhere */
export function placesOf(progress: Progress, { id, role }: ResourceReference): { service: string; nodes: string[] }[] {
  return servicesNamed(progress, id).map((service) => {
    const nodes = nodesOf(instancesIn(progress, service, role));
    if (nodes.length === 0) throw new StepFailure(stateText(progress, service), service);
    return { service, nodes };
  });
}

export function nodeNames(progress: Progress, reference: NodeReference): readonly string[] {
  switch (reference.kind) {
    case 'name':
      return [reference.name];
    case 'list':
      return [...new Set(reference.items.flatMap((item) => nodeNames(progress, item)))];
    case 'selection': {
      const { name, value } = reference;
      const { cluster, facts } = progress.current;
      const selected = hostsOf(cluster).filter(
        (node) => (facts.off.get(node.name)?.get(name) ?? node.attributes.get(name)) === value,
      );
      if (selected.length === 0) throw new StepFailure(`no node has ${name}=${value}`);
      return selected.map((node) => node.name);
    }
    case 'each':
      return progress.each === undefined ? [] : [progress.each];
    case 'all':
      return hostsOf(progress.current.cluster).map(({ name }) => name);
    case 'that':
      if (progress.that.length === 0) throw new StepFailure("'that node' needs an earlier event on a node");
      return progress.that;
    case 'host': {
      const nodes = [...new Set(placesOf(progress, reference.resource).flatMap((place) => place.nodes))];
      if (nodes.length > 1)
        throw new StepFailure(
          `${referenceText(reference.resource)} runs on ${nodes.join(', ')}: name one node, or a role that only one has`,
        );
      return nodes;
    }
  }
}

export function nodesNamed(progress: Progress, reference: NodeReference): Node[] {
  const names = nodeNames(progress, reference);
  return progress.current.cluster.nodes.filter(({ name }) => names.includes(name));
}
