/** Turns an event of a scenario into events of the prediction. An event that would change nothing is refused. */

import { failures } from '../../cib/cluster/failcounts.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { outermost } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { hostOf } from '../../cib/cluster/placement/instances.js';
import { configuredIdOf } from '../../cib/cluster/placement/services.js';
import { settingsOf } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { DeviceAlgorithm } from '../corosync/votes.js';
import { setAttribute } from '../editing/edits.js';
import { type ClusterEvent, monitorOf } from '../player/events.js';
import { withQuorumDevice } from '../player/quorum.js';
import { onlineNodes } from '../prediction/audit.js';
import { configurationAfter } from './commands.js';
import { primitivesNamed } from './names.js';
import { nodeNames, nodesNamed, type Progress, placesOf } from './progress.js';
import { type NodeReference, referenceText, type ScenarioEvent } from './scenario.js';
import { StepFailure } from './step-failure.js';

export interface Resolved {
  readonly events: readonly ClusterEvent[];
  /** The nodes on which the events happen. */
  readonly nodes?: readonly string[] | undefined;
}

/** An event that changes no network connection between nodes. */
export type SideEvent = Exclude<ScenarioEvent, { kind: 'split' | 'heal' | 'isolate' }>;

/** @throws StepFailure */
export function resolveEvent(progress: Progress, event: SideEvent): Resolved {
  const { current } = progress;
  const nodes = 'node' in event && event.node ? nodeNames(progress, event.node) : undefined;
  switch (event.kind) {
    case 'fail-node':
    case 'shutdown':
    case 'return':
      return { nodes, events: powerEvents(progress, event.kind, event.node) };
    case 'attribute':
      return { nodes, events: attributeEvents(progress, event) };
    case 'crash':
      return resolveCrash(progress, event, nodes);
    case 'fault': {
      const ids = new Set(firstService(current.cluster, event.resource.id).map(({ xml }) => xml.id ?? ''));
      const faults = [...ids].flatMap((resource) =>
        (nodes ?? [undefined]).map((node) => ({ resource, task: event.task, node })),
      );
      return { nodes, events: faults.map((fault) => ({ kind: 'fault', fault })) };
    }
    case 'cleanup':
      return { events: cleanupEvents(current.cluster, event.resource.id) };
    case 'ticket':
      return { events: [event] };
    case 'time':
      return { events: [{ kind: 'time', now: event.ms + (event.isRelative ? current.run.now : 0) }] };
    case 'quorum-device':
      return { events: [quorumDeviceEvent(progress, event.change)] };
    case 'fail-device':
      return { events: primitivesNamed(current.cluster, event.resource.id).flatMap(deviceFailure) };
    default: {
      if (current.members.length === 0) throw new StepFailure('no node is online to run the command');
      const [left] = event.kind === 'ban' && !event.node ? placesOf(progress, event.resource) : [];
      const targets = 'node' in event && event.node ? nodesNamed(progress, event.node) : [];
      const configuration = configurationAfter(current.cluster, event, targets);
      // A transient value would override the permanent one.
      const deletions = targets.flatMap((node): ClusterEvent[] =>
        event.kind === 'node-mode' ? [{ kind: 'attribute', node, name: event.name, value: undefined }] : [],
      );
      return { nodes: nodes ?? left?.nodes, events: [{ kind: 'configuration', configuration }, ...deletions] };
    }
  }
}

/** A permanent attribute also changes in the configuration, where the fencer reads it for its levels. */
function attributeEvents(progress: Progress, event: Extract<ScenarioEvent, { kind: 'attribute' }>): ClusterEvent[] {
  const nodes = nodesNamed(progress, event.node);
  const configuration = (progress.current.cib.child('configuration') as Element).clone();
  const defining = nodes
    .flatMap(({ id }) => configuration.child('nodes')?.child('node', id) ?? [])
    .filter((node) => settingsOf(node, 'instance_attributes').get(event.name).kind !== 'unset');
  for (const node of defining) setAttribute(node, 'instance_attributes', [event.name, event.value]);
  const transient = nodes.map((node) => ({ ...event, node }));
  return defining.length > 0 ? [{ kind: 'configuration', configuration }, ...transient] : transient;
}

/** The instances of a group's first member, or of any other resource. Each container of a bundle has its own ID. */
function firstService(cluster: Cluster, id: string): Primitive[] {
  const all = primitivesNamed(cluster, id);
  return all.filter((each) => all[0] && configuredIdOf(each) === configuredIdOf(all[0]));
}

/** Like `crm_resource --cleanup`, it covers the whole group or clone of a member. */
function cleanupEvents(cluster: Cluster, id: string): ClusterEvent[] {
  const named = primitivesNamed(cluster, id);
  const all = named[0] ? primitivesNamed(cluster, outermost(named[0]).id) : [];
  all.forEach(requireProbe);
  return [
    ...named.map((primitive): ClusterEvent => ({ kind: 'repair', primitive })),
    ...all.map((primitive): ClusterEvent => ({ kind: 'cleanup', primitive })),
  ];
}

/**
 * A cleanup erases the history of a failed instance, and only a probe finds it again.
 * @throws StepFailure
 */
function requireProbe(primitive: Primitive): void {
  const { activeNodes, candidates, cluster, xml } = primitive;
  const unprobed = activeNodes
    .filter((node) => !cluster.options.startupProbes || (candidates.get(node) ?? node).probe === 'never')
    .find((node) => failures(primitive, node).failCount > 0);
  if (unprobed)
    throw new StepFailure(`${xml.id} could run twice after the cleanup: its probes are disabled on ${unprobed.name}`);
}

const POWER_EVENTS = { 'fail-node': 'node-fails', return: 'node-returns', shutdown: 'shutdown' } as const;

function powerEvents(progress: Progress, kind: keyof typeof POWER_EVENTS, reference: NodeReference): ClusterEvent[] {
  const { current } = progress;
  const running = [
    ...onlineNodes(current.cluster).map(({ name }) => name),
    ...current.members,
    ...current.facts.isolated,
  ];
  const named = nodesNamed(progress, reference);
  const affected = named.filter(({ name }) => running.includes(name) !== (kind === 'return'));
  if (affected.length === 0)
    throw new StepFailure(
      `${named.map(({ name }) => name).join(', ')}: already ${kind === 'return' ? 'online' : 'offline'}`,
    );
  const hosts = affected.filter((node) => kind !== 'shutdown' || node.kind !== 'guest');
  if (hosts.length === 0) throw new StepFailure('a guest node shuts down when its resource stops: use stop');
  return hosts.map((node) => ({ kind: POWER_EVENTS[kind], node }));
}

function quorumDeviceEvent({ current }: Progress, change: DeviceAlgorithm | 'fail' | 'return'): ClusterEvent {
  const { votes, isDeviceDown } = current.facts.quorum;
  if (change !== 'fail' && change !== 'return')
    return { kind: 'quorum', change: { votes: withQuorumDevice(votes, change), isDeviceDown: false } };
  if (votes.device === 0) throw new StepFailure("no quorum device votes: declare one with 'quorum device'");
  if (isDeviceDown === (change === 'fail'))
    throw new StepFailure(`the quorum device is already ${isDeviceDown ? 'down' : 'up'}`);
  return { kind: 'quorum', change: { isDeviceDown: change === 'fail' } };
}

function deviceFailure(primitive: Primitive): ClusterEvent[] {
  const fault: ClusterEvent = {
    kind: 'fault',
    fault: { resource: primitive.xml.id ?? '', task: 'start', node: undefined },
  };
  return monitorOf(primitive) ? [fault, { kind: 'crash', primitive, isPermanent: false }] : [fault];
}

function resolveCrash(
  { current }: Progress,
  { resource, isPermanent }: Extract<ScenarioEvent, { kind: 'crash' }>,
  named: readonly string[] | undefined,
): Resolved {
  const active = firstService(current.cluster, resource.id)
    .filter(({ role }) => !resource.role || (role === Role.promoted) === (resource.role === 'promoted'))
    .flatMap((primitive) =>
      primitive.activeNodes
        .filter(({ online }) => online)
        .map((node) => ({ primitive, node: hostOf(node, 'current').name })),
    )
    .filter(({ node }) => named?.includes(node) ?? true);
  const name = referenceText(resource);
  const nodes = active.map(({ node }) => node);
  if (active.length === 0)
    throw new StepFailure(`${name} is not running${named ? ` on ${named.join(', ')}` : ''}`, resource.id);
  if (active.length > 1 && !named)
    throw new StepFailure(`${name} runs on ${nodes.toSorted().join(', ')}: add 'on NODE', or a role that only one has`);
  if (active.some(({ primitive }) => !monitorOf(primitive) || primitive.maintenance)) {
    throw new StepFailure(`no recurring monitor runs for ${name}, so the cluster would not notice the failure`);
  }
  return { nodes, events: active.map(({ primitive }) => ({ kind: 'crash', primitive, isPermanent })) };
}
