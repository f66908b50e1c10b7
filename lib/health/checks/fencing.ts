/** The protection rules, and what the nodes have observed of their fence devices. */
import { hasLoopLimit } from '../../../cib/cluster/held-nodes.js';
import { hasMetronomeDc } from '../../../cib/document/release.js';
import { resourcesIn } from '../../../cib/view/view.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import { canFence, type FencingPlan, fencingPlan, isolates } from '../../protection/fencing-plan.js';
import { crm } from '../../protection/fixes.js';
import { judge } from '../../protection/judge.js';
import { fencingTargets } from '../../protection/protection.js';
import { finding, type HealthFinding } from '../codes.js';
import { unsafeParameter } from '../collect/rehearsal.js';
import type { Survey } from '../survey.js';
import { checkSbd } from './sbd.js';

export function* checkFencing(survey: Survey): Iterable<HealthFinding> {
  const { cluster, fencers } = survey;
  const problems = [...checkDevices(survey), ...judge(survey)];
  yield* problems;
  yield* checkLoopLimit(survey);
  for (const { name, unclean } of cluster.options.fencingEnabled ? fencingTargets(cluster) : []) {
    if (![...fencers.keys()].some((survivor) => survivor !== name)) {
      yield finding('not-checked', 'cannot check fencing: no other cluster node is online', { node: name });
      continue;
    }
    const plan = fencingPlan(survey, name);
    const found = [...checkSbd(survey, plan)];
    yield* found;
    const hasError = problems.some(({ node, state }) => node === name && state === 'error');
    if (canFence(plan) && found.length === 0 && !hasError && !unclean) yield* reportReadiness(survey, plan);
  }
}

function* checkLoopLimit({ cluster }: Survey): Iterable<HealthFinding> {
  const { options, cib, haveFencing } = cluster;
  if (!options.fencingEnabled || !haveFencing || !hasMetronomeDc(cib) || hasLoopLimit(cluster)) return;
  yield finding('fencing-loop-unlimited', 'a node that boots into the same failure can be fenced without end', {
    fix: crm('configure', 'property', 'fencing-loop-limit=2'),
  });
}

function* checkDevices({ cluster, fencers, facts }: Survey): Iterable<HealthFinding> {
  for (const [node, { devices }] of fencers) {
    for (const device of devices) {
      const name = unsafeParameter(device);
      if (name === undefined) continue;
      const resource = resourcesIn(cluster.cib).find(({ id }) => id === device.id);
      const shared = resource?.parameters.get(name).definitions.find(({ isOwn }) => !isOwn);
      yield finding('fencing-action-unsafe', `${name} of ${device.id} can turn a query into fencing`, {
        resource: device.id,
        fix: shared
          ? crm('configure', 'xpath', 'delete', `//nvpair[@id=${xpathLiteral(shared.pair.id ?? '')}]`)
          : crm('resource', 'param', device.id, 'delete', name),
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

/** Reports fencing as ready only if a node has verified it, and otherwise as not checked. */
function* reportReadiness(
  { facts }: Survey,
  { target: node, effective, watchdog }: FencingPlan,
): Iterable<HealthFinding> {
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
