/** Random scenarios of all events. The prediction only says which events are possible next. */
import { cloneOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import { configuredIdOf, servesClients } from '../../../cib/cluster/placement/services.js';
import { hostsOf } from '../../../lib/health/survey.js';
import { advance, type Branch } from '../../../lib/scenarios/branches.js';
import type { ScenarioEvent, ScenarioStep } from '../../../lib/scenarios/scenario.js';
import { StepFailure } from '../../../lib/scenarios/step-failure.js';
import { readTestFile } from '../../../shell/scenarios/read.js';
import type { Random } from '../../simulator/random.js';

export type EventStep = ScenarioStep & { readonly event: ScenarioEvent };

export const stepOf = (text: string): EventStep =>
  readTestFile(`scenario s\n${text}\nexpect no node fenced`, 'drawn', new Date(0)).scenarios[0]?.steps[0] as EventStep;

/** A few related events, separated by semicolons. */
function drawEpisode(random: Random, { current }: Branch): string {
  const cluster = current.cluster;
  const [node, other] = random.shuffle(hostsOf(cluster).map(({ name }) => `node ${name}`));
  const all = primitivesOf(cluster).filter((each) => !each.removed && configuredIdOf(each));
  const [instance] = random.shuffle(
    [...current.placement.values()].flat().filter(({ primitive }) => servesClients(primitive)),
  );
  const id = instance && configuredIdOf(instance.primitive);
  const host = `node ${instance?.node}`;
  const [database] = random.shuffle(all.filter((each) => cloneOf(each)?.promotable).map(configuredIdOf));
  const [device] = random.shuffle(all.filter(({ fenceDevice }) => fenceDevice).map(configuredIdOf));
  const [ticket] = random.shuffle([...cluster.tickets.keys()]);
  const [attribute] = random.shuffle(
    [...cluster.cib.walk()].flatMap((each) => each.get('attribute')?.match(/^\w.*/) ?? []),
  );
  const loss = random.pick(['fail', 'isolate']);
  const scope = random.pick(['', ` for ${node}`, ` for resource ${id}`]);
  return random.pick([
    `fail ${node}; return ${node}`,
    `fail ${node} and ${other}; return ${node}`,
    `${loss} nodes with site=${random.pick(['east', 'west'])}`,
    `shutdown ${node}; return ${node}`,
    `isolate ${node}; heal; return ${node}`,
    `isolate ${host}; heal`,
    `split ${node}${random.pick(['', ` from ${other}`, ` and ${other}`])}; heal`,
    `quorum device ${random.pick(['ffsplit', 'lms'])}; ${random.pick([loss, 'split'])} ${node}`,
    `quorum device; fail quorum device; fail ${node}; return quorum device`,
    `fail device ${device}; ${loss} ${node}; cleanup ${device}`,
    `standby ${node}; online ${node}`,
    `move ${id} to ${node}; clear ${id}`,
    `ban ${random.pick([`${id} from ${host}`, `${database}:Promoted`])}; clear ${id}`,
    `stop ${id}; start ${id}`,
    `maintenance on${scope}; ${random.pick([`stop ${id}`, `standby ${host}`, `fail ${other}`])}; maintenance off${scope}`,
    `fail monitor of ${id} on ${host}; time +1h`,
    `fail resource ${id} on ${host}; cleanup ${id}`,
    `fail ${random.pick(['start', 'stop'])} of ${id}${random.pick(['', ` on ${host}`])}; fail monitor of ${id} on ${host}`,
    `fail ${random.pick(['promote', 'demote'])} of ${database} on ${node}; standby node of ${database}:Promoted`,
    `attribute ${node} ${attribute}=${random.below(2)}`,
    `ticket grant ${ticket}; ticket ${random.pick(['revoke', 'standby'])} ${ticket}; ticket activate ${ticket}`,
  ]);
}

/** No drawn event leaves the cluster busy for ever, since a lab could only time out. */
export function drawSteps(random: Random, first: Branch): EventStep[] {
  const steps: EventStep[] = [];
  let branches = [first];
  for (let attempts = 0; steps.length < 3 && attempts < 100; attempts++) {
    const episode = drawEpisode(random, branches[0] as Branch);
    if (episode.includes('undefined') || (episode.startsWith('quorum') && steps.length > 0)) continue;
    for (const step of episode.split('; ').map(stepOf)) {
      if (
        step.event.kind !== 'return' &&
        step.event.kind !== 'heal' &&
        branches.some(({ current }) => current.members.length === 0)
      )
        break;
      const next = branchesAfter(branches, step);
      if (!next || next.some(({ current }) => current.stalled !== undefined)) break;
      steps.push(step);
      branches = next;
      if (random.chance(0.15)) break;
    }
  }
  return steps;
}

function branchesAfter(branches: readonly Branch[], { event }: EventStep): Branch[] | undefined {
  try {
    return branches.flatMap((branch) => advance(branch, event));
  } catch (error) {
    if (error instanceof StepFailure) return undefined;
    throw error;
  }
}
