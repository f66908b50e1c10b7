/** Can every node be fenced by the nodes that survive it? */

import { finding, type HealthFinding } from '../codes.js';
import { unsafeParameter } from '../collect/rehearsal.js';
import { canFence, type FencingPlan, fencingPlan, isHeuristic, isolates, total } from '../fencing-plan.js';
import { fencingTargets, membersOf, type Survey } from '../survey.js';
import { crm, fencingProperty, pcs, setParameter, setProperty } from './fixes.js';
import { checkSbd } from './sbd.js';

const RACE_DELAY_SECONDS = 15;

export function* checkFencing(survey: Survey): Iterable<HealthFinding> {
  const { cluster, fencers } = survey;
  const problems = [...checkDevices(survey)];
  yield* problems;
  if (!cluster.options.fencingEnabled) {
    yield finding(
      'fencing-disabled',
      'fencing is disabled: a hung or partitioned node can leave resources active twice',
      {
        fix: setProperty(fencingProperty(cluster, 'enabled'), 'true'),
      },
    );
    return;
  }
  for (const { name } of fencingTargets(cluster)) {
    if (![...fencers.keys()].some((survivor) => survivor !== name)) {
      yield finding('not-checked', 'cannot check fencing: no other cluster node is online', { node: name });
      continue;
    }
    const plan = fencingPlan(survey, name);
    const found = [...checkHeuristics(plan), ...checkSbd(survey, plan)];
    yield* found;
    if (!canFence(plan)) yield impossible(survey, plan);
    else if (found.length === 0 && !problems.some(({ node, state }) => node === name && state === 'error')) {
      yield* ready(survey, plan);
    }
  }
  yield* checkTwoNodes(survey);
}

function* checkDevices({ cluster, fencers, facts }: Survey): Iterable<HealthFinding> {
  for (const [node, { devices }] of fencers) {
    for (const device of devices) {
      const name = unsafeParameter(device);
      if (name === undefined) continue;
      yield finding('fencing-action-unsafe', `${name} of ${device.id} can turn a query into fencing`, {
        resource: device.id,
        fix: crm('resource', 'param', device.id, 'delete', name),
      });
    }
    for (const { device, failure, targets } of facts.get(node)?.rehearsal ?? []) {
      const details = { node, resource: device, inspect: crm('configure', 'show', device) };
      if (failure !== undefined) yield finding('fencing-device-failed', `cannot query ${device}: ${failure}`, details);
      for (const { target, answer, reason } of targets) {
        if (answer === 'failed' && failure === undefined) {
          yield finding('fencing-device-failed', `status of ${target} through ${device} failed: ${reason}`, details);
        } else if (answer === 'off' && cluster.nodes.some(({ name, online }) => name === target && online)) {
          const text = `${device} reports this online node as off: it probably controls another machine`;
          yield finding('fencing-target-off', text, { ...details, node: target });
        }
      }
    }
  }
}

function impossible({ fencers }: Survey, { target, hasTopology }: FencingPlan): HealthFinding {
  const available = [...fencers].flatMap(([node, { devices }]) => (node === target ? [] : devices.map(({ id }) => id)));
  const reason = hasTopology
    ? 'none of its topology levels works from another node'
    : available.length === 0
      ? 'no other node may use a fence device'
      : `no working device has it as a target (tried ${[...new Set(available)].join(', ')})`;
  return finding('fencing-impossible', `cannot be fenced, so its resources would not be recovered: ${reason}`, {
    node: target,
    inspect: 'pcs stonith config',
  });
}

/** Only what was observed counts as ready; the rest is reported as not checked. */
function* ready({ facts }: Survey, { target: node, effective, watchdog }: FencingPlan): Iterable<HealthFinding> {
  const steps = effective?.filter(({ device }) => isolates(device));
  const unproven = steps?.find(({ provenOn }) => provenOn.length === 0);
  if (unproven && facts.size > 0) {
    yield finding('not-checked', `cannot check fencing: no other node has queried ${unproven.device.id}`, { node });
  } else if (steps && !unproven) {
    const ways = steps.map(({ device, provenOn }) => `${device.id} from ${provenOn.join(', ')}`);
    yield finding('fencing-ready', `can be fenced through ${ways.join(' and ')}`, { node });
  } else if (!effective && facts.get(node)?.sbd?.active) {
    yield finding('fencing-ready', `self-fences through its watchdog within ${watchdog}s`, { node });
  }
}

function* checkHeuristics({ target, levels, effective, hasTopology }: FencingPlan): Iterable<HealthFinding> {
  for (const level of levels.filter((steps) => steps.every(({ device }) => isHeuristic(device)))) {
    const ids = level.map(({ device }) => device.id);
    const text = `${ids.join(', ')} only tests a condition, and shares no topology level with a device that fences`;
    const partners = hasTopology ? undefined : effective?.map(({ device }) => device.id);
    const remedy = partners
      ? { fix: pcs('stonith', 'level', 'add', '1', target, ...ids, ...partners) }
      : { inspect: 'pcs stonith config' };
    yield finding('fencing-heuristics-alone', text, { node: target, ...remedy });
  }
}

/** After a split both nodes carry on, and each fences the other. */
function* checkTwoNodes(survey: Survey): Iterable<HealthFinding> {
  const { cluster, membership } = survey;
  const [first, second, third] = membersOf(cluster);
  const bothCarryOn = membership?.twoNode || cluster.options.noQuorumPolicy === 'ignore';
  if (!first || !second || third || !bothCarryOn) return;
  const plans = [first, second].map(({ name }) => fencingPlan(survey, name));
  if (plans.some(({ effective, watchdog }) => !effective && watchdog !== undefined)) {
    const text = 'diskless SBD cannot settle a split of two nodes that both carry on: add a qdevice, a disk or a node';
    yield finding('sbd-two-node', text, { inspect: crm('corosync', 'status', 'quorum') });
  }
  const [step, other] = plans.map(({ effective }) => effective?.at(-1));
  if (!step || !other) return;
  const fixedDelays = new Set(plans.map((plan) => total(plan, (each) => each.delay.base + each.agentDelay)));
  const isRandom = plans.some((plan) => total(plan, ({ delay }) => delay.max - delay.base) > 0);
  const hasPriority = cluster.options.priorityFencingDelayMs > 0 && first.priority !== second.priority;
  if (fixedDelays.size > 1 || isRandom || hasPriority) return;
  yield finding(
    'fencing-race',
    `after a split ${first.name} and ${second.name} would fence each other at the same time`,
    {
      fix: setParameter(step.device.id, 'pcmk_delay_max', `${step.delay.base + RACE_DELAY_SECONDS}s`),
    },
  );
}
