/** Extracts the state that a lab copy inherits from the original's status, and lists the state that it cannot copy. */

import { recordedId, withoutInstance } from '../../../cib/cluster/find.js';
import { hardErrorsIn } from '../../../cib/cluster/history/corrected.js';
import { Exit } from '../../../cib/cluster/history/operation.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { historyIdOn, type Instance } from '../../../cib/cluster/placement/instances.js';
import { parseScore } from '../../../cib/number/score.js';
import { settingsOf } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Conditions, CopiedCluster, Fault, InstanceRole } from '../../agents/stand-ins/model.js';

export interface CopiedInstance {
  readonly node: string;
  readonly resource: string;
  readonly role: InstanceRole;
}

/** A node's transient attributes, except those that the daemons derive from the node's own state. */
export function transientAttributes({ cib, resourcesById }: Cluster, { id, name }: Node): Record<string, string> {
  const states = cib.child('status')?.elements('node_state') ?? [];
  const state = states.find((each) => each.id === id) ?? states.find((each) => each.get('uname') === name);
  // Old releases put instance numbers in the promotion scores of anonymous clones. Strip them, because the lab copy
  // numbers its instances differently.
  const current = (key: string): string =>
    key.startsWith('master-') && !resourcesById.get(key.slice('master-'.length))?.unique ? withoutInstance(key) : key;
  const owner = state?.child('transient_attributes');
  const values = owner ? [...settingsOf(owner, 'instance_attributes').values()] : [];
  const pairs = values.map(([key, value]) => [current(key), value] as const);
  return Object.fromEntries(
    pairs.filter(([key, value]) => value && !/^(?:shutdown|terminate|#feature-set|)$/.test(key)),
  );
}

export const copiedInstance = ({ primitive, place, state, isPromoted }: Instance): CopiedInstance => ({
  node: place.name,
  resource: recordedId(primitive),
  role: state === 'failed' && !place.unclean ? 'failed' : isPromoted ? 'promoted' : 'started',
});

/** Whether an instance's parameters or agent have changed since it started. */
export function isOutdated({ primitive, place }: Instance): boolean {
  const entry = primitive.cluster.history.get(place.name)?.get(historyIdOn(primitive, place));
  return (
    primitive.actions.some(({ task, reason }) => task === 'start' && reason === 'resource definition change') ||
    ['class', 'provider', 'type'].some((part) => entry && entry.get(part) !== primitive.xml.get(part))
  );
}

/** The id of the element that defines an instance's parameters. */
export const definitionOf = ({ primitive }: Instance): string =>
  withoutInstance(((primitive.isReplicaContainer && bundleOf(primitive)) || primitive).id);

export function promotionScores(
  active: readonly Instance[],
  attributes: Conditions['attributes'],
): CopiedCluster['scores'] {
  const byName = new Map<string, { score: number; isPromoted: boolean }[]>();
  for (const { primitive, place, node, isPromoted } of active) {
    const name = `master-${recordedId(primitive)}`;
    const value = attributes[place.name]?.[name] ?? attributes[node]?.[name];
    const found = value === undefined ? [] : [{ score: parseScore(value) ?? 0, isPromoted }];
    byName.set(name, [...(byName.get(name) ?? []), ...found]);
  }
  const entries = [...byName].map(([name, all]) => {
    if (all.length === 0) return [name, null];
    const promoted = Math.max(1, ...all.map(({ score }) => score));
    const replicas = all.filter(({ score, isPromoted }) => score > 0 && !isPromoted).map(({ score }) => score);
    return [name, { promoted, started: replicas.length > 0 ? Math.min(...replicas) : 1 }];
  });
  return Object.fromEntries(entries);
}

export const hardErrors = (cluster: Cluster): Fault[] =>
  [...cluster.history].flatMap(([node, resources]) =>
    [...resources.values()].flatMap((history) => {
      const error = hardErrorsIn(cluster, node, history).find(({ isCorrected }) => !isCorrected);
      if (!error) return [];
      const { resource, exit } = error;
      return { resource, action: 'start', node: exit === Exit.notConfigured ? undefined : node, exit };
    }),
  );

/** With `on-fail=stop`, the history keeps a resource stopped, not its fail count. */
function staysStopped({ cluster, id, activeNodes, operations }: Resource): boolean {
  const stopsOnFailure = (each: Element): boolean =>
    (each.get('name') === 'on-fail' ? each.get('value') : each.get('on-fail')) === 'stop';
  return (
    activeNodes.length === 0 &&
    [operations, cluster.operationDefaults].some((parent) => parent?.some(stopsOnFailure)) &&
    cluster.failedOperations.some((entry) => entry.id?.startsWith(`${withoutInstance(id)}_`))
  );
}

export function lostState(cluster: Cluster, active: readonly Instance[]): string[] {
  const failed = active.filter(({ state, place }) => state === 'failed' && !place.unclean);
  const primitives = primitivesOf(cluster);
  const current = new Set(active.filter((each) => !isOutdated(each)).map(definitionOf));
  const configured = new Set(
    [...(cluster.cib.child('configuration')?.child('resources')?.walk() ?? [])].map(({ id }) => id),
  );
  const restarts = new Set(active.filter(isOutdated).map(definitionOf));
  return [
    ...[...restarts].filter((id) => current.has(id) || !configured.has(id)).map((id) => `the pending restart of ${id}`),
    ...failed.map(({ primitive, node }) => `the unrecovered failure of ${recordedId(primitive)} on ${node}`),
    ...primitives.filter(staysStopped).map(({ id }) => `the stop of ${id} after a failure`),
    ...cluster.nodes.filter((node) => node.standbyOnFail).map(({ name }) => `the standby of ${name} after a failure`),
    ...primitives.filter(({ lockNode }) => lockNode).map(({ id }) => `the shutdown lock of ${id}`),
    ...primitives.filter(({ migrationTarget }) => migrationTarget).map(({ id }) => `the running migration of ${id}`),
  ];
}
