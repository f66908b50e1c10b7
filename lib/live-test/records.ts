/** Turns a real cluster's status and logs into the records and facts that the judge reads. */

import { recordedId } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { type Instance, instancesWithin } from '../../cib/cluster/placement/instances.js';
import type { InstanceRole, StandInRecord } from '../agents/stand-ins/model.js';
import { type Fact, type Operation, operationStart } from '../history/incidents/evidence.js';
import { timeText } from '../history/incidents/incident.js';
import { roleFound } from '../history/incidents/outages.js';
import { configuredName, type Facts, type ObservedInstance } from '../scenarios/observed/facts.js';

const ROLE_AFTER: Readonly<Record<string, InstanceRole>> = {
  start: 'started',
  migrate_from: 'started',
  demote: 'started',
  promote: 'promoted',
  migrate_to: 'stopped',
  stop: 'stopped',
};

const observed = ({ primitive, place, node, isPromoted }: Instance): ObservedInstance => ({
  service: configuredName(primitive),
  resource: recordedId(primitive),
  place: place.name,
  node,
  isPromoted,
});

export function instancesIn(cluster: Cluster): Pick<Facts, 'active' | 'blocked'> {
  const all = primitivesOf(cluster).flatMap(instancesWithin);
  return {
    active: all.filter(({ state }) => state === 'active').map(observed),
    blocked: all.filter(({ state }) => state !== 'active').map(observed),
  };
}

export const unloggedOperation = (resource: string, action: string, node: string, at: number): Operation => ({
  kind: 'action',
  at,
  time: timeText(at),
  node,
  program: 'crm',
  resource,
  action,
  interval: 0,
  target: node,
  took: 0,
  result: 'ok',
  failed: false,
});

/** What runs at a time, as probes that find it. The logs need not reach back to its start. */
export const asProbes = (cluster: Cluster, at: number): Operation[] =>
  instancesIn(cluster).active.map(({ resource, place, isPromoted }) => ({
    ...unloggedOperation(resource, 'monitor', place, at),
    result: isPromoted ? 'promoted' : 'ok',
  }));

/** @param before the cluster before these facts, which shows where the guest nodes ran */
export function recordsOf(facts: readonly Fact[], before: Cluster): StandInRecord[] {
  const timed = facts.flatMap((fact) => {
    const ends = endsOf(fact, before).map((record) => ({ at: fact.at, record }));
    if (fact.kind !== 'action' || !ROLE_AFTER[fact.action]) return ends;
    const record: StandInRecord = { kind: 'begin', node: fact.target, resource: fact.resource, action: fact.action };
    return [{ at: operationStart(fact), record }, ...ends];
  });
  return timed.sort((a, b) => a.at - b.at).map(({ record }) => record);
}

function endsOf(fact: Fact, before: Cluster): StandInRecord[] {
  if (fact.kind === 'fenced' && fact.succeeded && fact.action !== 'on') {
    const { target, node } = fact;
    const containers = before.nodes.flatMap(({ remote }) => remote?.container ?? []);
    const lost = containers.filter(({ activeNodes }) => activeNodes.some(({ name }) => name === target));
    return [
      ...lost.flatMap(({ id }) => crashRecords(target, id, before)),
      { kind: 'power-off', node: target },
      { kind: 'fence', node, resource: fact.id, target, exit: 0 },
    ];
  }
  if (fact.kind !== 'action') return [];
  const { target: node, resource, action, failed, interval } = fact;
  const role = ROLE_AFTER[action];
  if (role) return [{ kind: 'end', node, resource, action, exit: failed ? 1 : 0, role }];
  if (action !== 'monitor') return [];
  const found = roleFound(fact);
  if (!found) return interval > 0 && failed ? crashRecords(node, resource, before) : [];
  return [{ kind: 'copied', node, resource, role: found === 'Promoted' ? 'promoted' : 'started' }];
}

/** A guest node's resources end with its container. */
function crashRecords(node: string, resource: string, before: Cluster): StandInRecord[] {
  const guests = before.nodes.filter(({ remote }) => remote?.container?.id === resource);
  return [
    { kind: 'crashed', node, resource, role: 'stopped' },
    ...guests.map(({ name }): StandInRecord => ({ kind: 'power-off', node: name })),
  ];
}
