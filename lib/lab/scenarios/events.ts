/** Applies a scenario's events to a lab copy. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { bundleOf, cloneOf } from '../../../cib/cluster/model/relations.js';
import type { OperationFilter } from '../../agents/stand-ins/model.js';
import { systemClock } from '../../os/time/clock.js';
import { isOn, nodesOf, select, servicesOf } from '../../scenarios/observed/references.js';
import { failureTargets, primitivesNamed, resourcesNamed } from '../../scenarios/observed/resources.js';
import { type OperatorEvent, referenceText, type ScenarioEvent } from '../../scenarios/scenario.js';
import { StepFailure } from '../../scenarios/step-failure.js';
import { setAttributes } from '../copy/clients.js';
import { addFaults, crash, removeFaults } from '../copy/faults.js';
import { inOneTransition } from '../copy/idle.js';
import {
  failNodes,
  returnNodes,
  setNetwork,
  setNodeAttribute,
  setNodeMode,
  setQuorumDevice,
  shutDownNodes,
} from './node-events.js';
import { NotCopied, type Rehearsal } from './rehearsal.js';

type Event<Kind> = ScenarioEvent & { readonly kind: Kind };

/**
 * Does not wait for the cluster's reaction.
 * @throws StepFailure, NotCopied
 */
export async function perform(rehearsal: Rehearsal, event: ScenarioEvent): Promise<void> {
  const { lab, store, plan } = rehearsal;
  const nodes = 'node' in event && event.node ? nodesOf(rehearsal, event.node) : [];
  if (nodes.length > 0) rehearsal.that = nodes;
  switch (event.kind) {
    case 'fail-node':
      return failNodes(rehearsal, nodes);
    case 'shutdown':
      return shutDownNodes(rehearsal, nodes);
    case 'return':
      return returnNodes(rehearsal, nodes);
    case 'isolate': {
      const cuts = [true, false].map((isMember) => nodes.filter((node) => lab.nodes.includes(node) === isMember));
      return setNetwork(rehearsal, cuts, nodes);
    }
    case 'split': {
      const sides = event.sides.map((side) => nodesOf(rehearsal, side).filter((node) => lab.nodes.includes(node)));
      rehearsal.that = sides[0] ?? [];
      return setNetwork(rehearsal, sides);
    }
    case 'heal':
      return setNetwork(rehearsal, []);
    case 'quorum-device':
      // A quorum device that the scenario declares was already configured when the lab started.
      return setQuorumDevice(rehearsal, event.change !== 'fail');
    case 'attribute':
      return applyTogether(rehearsal, nodes, (node) => setNodeAttribute(rehearsal, node, event.name, event.value));
    case 'crash':
      return crashInstances(rehearsal, event, nodes);
    case 'fault':
      return addFaults(store, faultsOf(rehearsal, event.resource.id, event.task, nodes));
    case 'fail-device':
      if (!primitivesNamed(plan.cluster, event.resource.id)[0]?.fenceDevice)
        throw new StepFailure(`${event.resource.id} is not a fence device`);
      return addFaults(store, faultsOf(rehearsal, event.resource.id, 'start', []));
    case 'cleanup':
      await removeFaults(store, resourcesNamed(plan.cluster, event.resource.id), plan.faults);
      return rehearsal.run('crm_resource', '--cleanup', `--resource=${event.resource.id}`);
    case 'ticket':
      return rehearsal.run('crm_ticket', `--ticket=${event.ticket}`, `--${event.change}`, '--force');
    case 'time':
      return setTime(rehearsal, event);
    default:
      return runOperatorCommand(rehearsal, event, nodes);
  }
}

/** Applies a change to each item. Multiple changes take effect in one transition. */
function applyTogether<T>(
  { lab, store }: Rehearsal,
  items: readonly T[],
  change: (item: T) => Promise<void>,
): Promise<void> {
  const changeAll = async (): Promise<void> => {
    for (const item of items) await change(item);
  };
  return items.length > 1 ? inOneTransition(lab, store, changeAll) : changeAll();
}

/**
 * The operations to fail for a resource, or for a group's first member.
 * @param nodes empty for any node
 */
export function faultsOf({ plan }: Rehearsal, id: string, action: string, nodes: readonly string[]): OperationFilter[] {
  return [...new Set(failureTargets(plan.cluster, id).map((each) => withoutInstance(each.id)))].flatMap((resource) =>
    (nodes.length > 0 ? nodes : [undefined]).map((node) => ({ resource, action, node })),
  );
}

async function crashInstances(
  rehearsal: Rehearsal,
  { resource, isPermanent }: Event<'crash'>,
  given: readonly string[],
): Promise<void> {
  const { lab, store, facts } = rehearsal;
  const nodes = given.length > 0 ? given : nodesOf(rehearsal, { kind: 'host', resource });
  const instances = select(facts.active, servicesOf(rehearsal, resource)[0], resource.role).filter((each) =>
    isOn(each, nodes),
  );
  if (instances.length === 0) throw new StepFailure(`${referenceText(resource)} is not running on ${nodes.join(', ')}`);
  rehearsal.that = nodes;
  if (isPermanent) await addFaults(store, faultsOf(rehearsal, resource.id, 'start', nodes));
  await applyTogether(rehearsal, instances, (each) => crash(lab, store, each.place, each.resource));
  await rehearsal.waitForIdle();
  const results = rehearsal.latestRecords.filter((record) => record.kind === 'end');
  const unnoticed = instances.find(
    (each) => !results.some((end) => end.node === each.place && end.resource === each.resource),
  );
  if (!unnoticed) return;
  if (primitivesNamed(rehearsal.plan.cluster, resource.id).some(({ managed, maintenance }) => !managed && !maintenance))
    throw new NotCopied(`a lab does not copy the monitor of the unmanaged resource ${unnoticed.service}`);
  throw new StepFailure(`no monitor noticed the failure of ${unnoticed.service} on ${unnoticed.node}`);
}

async function setTime({ lab, store, partitions }: Rehearsal, { ms, isRelative }: Event<'time'>): Promise<void> {
  const now = systemClock.now();
  const time = isRelative ? now + store.conditions.clockOffsetMs + ms : ms;
  await store.change(() => ({ schedulerTime: time, clockOffsetMs: time - now }));
  // Any change of an attribute starts a transition.
  for (const { dc } of partitions) await setAttributes(lab, dc, { [dc]: { 'lab-time': String(time) } });
}

function runOperatorCommand(rehearsal: Rehearsal, event: OperatorEvent, nodes: readonly string[]): Promise<void> {
  if (event.kind === 'cluster-maintenance')
    return rehearsal.run('crm_attribute', '--name=maintenance-mode', `--update=${event.isOn}`, '--force');
  if (event.kind === 'node-mode')
    return applyTogether(rehearsal, nodes, (node) => setNodeMode(rehearsal, node, event.name, event.value));
  const { resource } = event;
  if (event.kind === 'resource-maintenance')
    return rehearsal.run('crm', '--force', 'resource', 'maintenance', resource.id, event.isOn ? 'on' : 'off');
  if (event.kind === 'stop' || event.kind === 'start')
    return rehearsal.run('crm', '--force', 'resource', event.kind, resource.id);
  if (resource.role === 'unpromoted') throw new StepFailure('only the promoted role can be moved or banned by itself');
  const [found] = resourcesNamed(rehearsal.plan.cluster, resource.id);
  const { id } = (found && (bundleOf(found) ?? cloneOf(found))) ?? resource;
  const words = [`--${event.kind}`, `--resource=${id}`, ...(resource.role === 'promoted' ? ['--promoted'] : [])];
  if (event.kind === 'clear') return rehearsal.run('crm_resource', ...words);
  if (nodes.length === 0) rehearsal.that = nodesOf(rehearsal, { kind: 'host', resource });
  return applyTogether(rehearsal, rehearsal.that, (node) => rehearsal.run('crm_resource', ...words, `--node=${node}`));
}
