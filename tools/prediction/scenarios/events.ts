/** Turns an event of a scenario into events of the prediction. An event that would change nothing is refused. */

import { Role } from '../../../cib/cluster/model/role.js';
import { hostOf } from '../../../cib/cluster/placement/instances.js';
import { onlineNodes } from '../../../daemon/simulation/audit.js';
import { type ClusterEvent, monitorOf } from '../../../daemon/simulation/prediction/events.js';
import { primitivesNamed } from './names.js';
import { nodeNames, nodesNamed, type Progress, StepFailure } from './progress.js';
import { referenceText, type ScenarioEvent } from './scenario.js';

export interface Resolved {
  readonly events: readonly ClusterEvent[];
  /** The nodes that they happen on. */
  readonly nodes?: readonly string[] | undefined;
}

/** @throws StepFailure */
export function resolveEvent(progress: Progress, event: ScenarioEvent): Resolved {
  const { current } = progress;
  const nodes = 'node' in event && event.node ? nodeNames(progress, event.node) : undefined;
  switch (event.kind) {
    case 'fail-node':
    case 'return': {
      const [online, fails] = [onlineNodes(current.cluster()), event.kind === 'fail-node'];
      const affected = nodesNamed(progress, event.node).filter((node) => online.includes(node) === fails);
      if (affected.length === 0) throw new StepFailure(`${nodes?.join(', ')}: already ${fails ? 'offline' : 'online'}`);
      return { nodes, events: affected.map((node) => ({ kind: fails ? 'node-fails' : 'node-returns', node })) };
    }
    case 'attribute':
      return { nodes, events: nodesNamed(progress, event.node).map((node) => ({ ...event, node })) };
    case 'crash':
      return resolveCrash(progress, event, nodes);
    case 'fault': {
      const resource = primitivesNamed(current.cluster(), event.resource.id)[0]?.xml.id ?? '';
      return {
        nodes,
        events: (nodes ?? [undefined]).map((node) => ({ kind: 'fault', fault: { resource, task: event.task, node } })),
      };
    }
    case 'cleanup':
      return {
        events: primitivesNamed(current.cluster(), event.resource.id).map((primitive) => ({
          kind: 'cleanup',
          primitive,
        })),
      };
    case 'ticket':
      return { events: [event] };
    case 'time':
      return { events: [{ kind: 'time', now: event.ms + (event.isRelative ? current.run.now : 0) }] };
  }
}

/** Of a group, the first member fails. */
function resolveCrash(
  { current }: Progress,
  { resource, isPermanent }: Extract<ScenarioEvent, { kind: 'crash' }>,
  named: readonly string[] | undefined,
): Resolved {
  const all = primitivesNamed(current.cluster(), resource.id);
  const active = all
    .filter(
      ({ xml, role }) =>
        xml === all[0]?.xml && (!resource.role || (role === Role.promoted) === (resource.role === 'promoted')),
    )
    .flatMap((primitive) =>
      primitive.activeNodes
        .filter(({ online }) => online)
        .map((node) => ({ primitive, node: hostOf(node, 'current').name })),
    )
    .filter(({ node }) => named?.includes(node) ?? true);
  const [name, nodes] = [referenceText(resource), active.map(({ node }) => node)];
  if (active.length === 0)
    throw new StepFailure(`${name} is not running${named ? ` on ${named.join(', ')}` : ''}`, resource.id);
  if (active.length > 1 && !named)
    throw new StepFailure(`${name} runs on ${nodes.toSorted().join(', ')}: add 'on NODE', or a role that only one has`);
  if (active.some(({ primitive }) => !monitorOf(primitive) || primitive.maintenance)) {
    throw new StepFailure(`no recurring monitor runs for ${name}, so the cluster would not notice the failure`);
  }
  return { nodes, events: active.map(({ primitive }) => ({ kind: 'crash', primitive, isPermanent })) };
}
