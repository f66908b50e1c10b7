/** Adapts the plan of a copy to one scenario. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Element } from '../../../cib/xml/element.js';
import type { OperationFilter } from '../../agents/stand-ins/model.js';
import { type QuorumVotes, totalVotes } from '../../corosync/votes.js';
import { usesSbd } from '../../protection/fencing-plan.js';
import { primitivesNamed } from '../../scenarios/observed/resources.js';
import type { Scenario, ScenarioEvent, ScenarioStep } from '../../scenarios/scenario.js';
import { overrideOptions } from '../copy/files.js';
import type { CopyPlan } from '../copy/plan.js';
import { NotCopied } from './rehearsal.js';

const OPERATION_DELAYS = ['start-delay', 'interval-origin'];
const FENCING_DELAYS = ['pcmk_delay_base', 'pcmk_delay_max'];

const splitsNetwork = ({ kind }: ScenarioEvent): boolean => kind === 'split' || kind === 'isolate';
const changesMembers = (event: ScenarioEvent): boolean =>
  splitsNetwork(event) || ['fail-node', 'shutdown', 'return'].includes(event.kind);

/** The expectations before the next event. */
function leadingExpectations(steps: readonly ScenarioStep[]) {
  const end = steps.findIndex((step) => 'event' in step);
  return steps.slice(0, end < 0 ? undefined : end).flatMap((step) => ('expectation' in step ? step.expectation : []));
}

/**
 * The operations to block for order expectations. Stand-ins finish instantly, so only blocking the first operation
 * shows whether the second waits for it.
 */
export function operationsToHold({ cluster }: CopyPlan, following: readonly ScenarioStep[]): OperationFilter[] {
  const firsts = leadingExpectations(following).flatMap((each) => (each.kind === 'order' ? each.first : []));
  return firsts.flatMap(({ task: action, resource: { id } }) =>
    [...new Set(primitivesNamed(cluster, id).map((each) => withoutInstance(each.id)))].map((resource) => ({
      resource,
      action,
    })),
  );
}

/**
 * An operation that waits for one held operation would seem to wait for all of them.
 * @returns variants of the scenario, in each of which the order expectations of an event share their first operation
 */
export function separateOrders(scenario: Scenario): Scenario[] {
  let firsts: string[] = [];
  const variantOf = scenario.steps.map((step) => {
    if ('event' in step) firsts = [];
    if ('event' in step || step.expectation.kind !== 'order') return undefined;
    const { task, resource } = step.expectation.first;
    const first = `${task} ${resource.id}`;
    if (!firsts.includes(first)) firsts.push(first);
    return firsts.indexOf(first);
  });
  return [...new Set(variantOf.map((variant) => variant ?? 0))].map((variant) => ({
    ...scenario,
    steps: scenario.steps.filter((_, at) => (variantOf[at] ?? variant) === variant),
  }));
}

/** @throws NotCopied */
export function adaptPlan(plan: CopyPlan, { steps }: Scenario): CopyPlan {
  const events = steps.flatMap((step) => ('event' in step ? step.event : []));
  if (plan.lostState.length > 0) throw new NotCopied(`a lab does not copy ${plan.lostState.join(', ')}`);
  const removed = primitivesOf(plan.cluster).find((each) => each.removed && each.activeNodes.length > 0);
  if (removed && leadingExpectations(steps).some(({ kind }) => kind === 'restarted' || kind === 'order'))
    throw new NotCopied(`a lab does not copy the pending stop of the removed resource ${removed.id}`);
  if (plan.votes.lastManStanding && events.filter(changesMembers).length > 1)
    throw new NotCopied('a lab does not wait for the window of last_man_standing between events');
  const votes = votesFor(plan.votes, events);
  // The quorum device's stand-in votes only after a new membership has formed. With SBD and a fencing no-quorum-policy,
  // a node would panic before that vote.
  const panics =
    plan.standIns.hasWatchdog && /fence|suicide/i.test(plan.cluster.options.text.get('no-quorum-policy') ?? '');
  if (panics && votes.device > 0 && (events.some(changesMembers) || plan.unclean.length > 0))
    throw new NotCopied('a lab does not copy a quorum device together with SBD and no-quorum-policy=fence');
  const losesDisk = events.some(
    (event) =>
      event.kind === 'fail-device' &&
      primitivesNamed(plan.cluster, event.resource.id).some(({ agent }) => usesSbd({ agent: agent.type })),
  );
  const selfFences = plan.selfFences || (losesDisk && plan.standIns.hasWatchdog);
  return { ...plan, votes, selfFences, cib: withoutWaits(plan, events.some(splitsNetwork)) };
}

function votesFor(votes: QuorumVotes, events: readonly ScenarioEvent[]): QuorumVotes {
  const algorithms = events.map((event) =>
    event.kind === 'quorum-device' && (event.change === 'lms' || event.change === 'ffsplit') ? event.change : undefined,
  );
  const at = algorithms.findLastIndex(Boolean);
  if (at < 0) return votes;
  if (events.slice(0, at).some(changesMembers))
    throw new NotCopied('a lab cannot add a quorum device after a change of the membership');
  const nodes = votes.nodes.map((node) => ({ ...node, lacksDeviceVote: false }));
  const device = algorithms[at] === 'lms' ? Math.max(1, nodes.length - 1) : 1;
  return { nodes, device, expected: totalVotes(nodes) + device, twoNode: false, waitForAll: false };
}

/**
 * Shortens the delays that do not affect the outcome. Fencing delays are kept if they can decide a race, or if changing
 * them would trigger unfencing.
 */
function withoutWaits({ cib: original, cluster, hasDisklessSbd }: CopyPlan, mayRace: boolean): Element {
  const cib = original.clone();
  const names = [...OPERATION_DELAYS, ...(mayRace || cluster.enableUnfencing ? [] : FENCING_DELAYS)];
  for (const element of cib.child('configuration')?.walk() ?? []) {
    if (element.name === 'op') for (const name of OPERATION_DELAYS) element.unset(name);
    // Rename the nvpair instead of removing it, because an id-ref may refer to it.
    if (element.name === 'nvpair' && names.includes(element.get('name') ?? ''))
      element.set('name', `${element.get('name')}-unused`);
  }
  overrideOptions(cib, 'lab-scenario', {
    'dc-deadtime': '1s',
    'transition-delay': '0s',
    // An operation that is held must not keep an unrelated one waiting.
    'batch-limit': '0',
    'node-action-limit': '64',
    // A stand-in fails the same way each time.
    'fencing-max-attempts': '2',
    ...(!mayRace && { 'priority-fencing-delay': '0s', 'fencing-race-delay': '0s' }),
    ...(hasDisklessSbd && { 'fencing-watchdog-timeout': '5s', 'stonith-watchdog-timeout': '5s' }),
  });
  return cib;
}
