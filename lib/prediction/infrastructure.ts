/** Answers a prediction's questions about fencing from the description of the cluster's protection. */

import { UNFENCING_AGENTS } from '../../cib/cluster/agent-caveats.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { Parts } from '../../cib/cluster/parts.js';
import { isFencingPolicy, WATCHDOG_ID } from '../../cib/options/watchdog.js';
import type { Element } from '../../cib/xml/element.js';
import type { QuorumVotes } from '../corosync/votes.js';
import type { Configuration } from '../fencing/configuration.js';
import { hostCheck, makeDevice, mayTarget, UNKNOWN_AGENT, unfences } from '../fencing/device.js';
import type { FencingAnswer, Infrastructure, World } from '../player/world.js';
import {
  canFence,
  type FencingPlan,
  fencingPlan,
  heuristicLevels,
  total,
  usesSbd,
  whyImpossible,
} from '../protection/fencing-plan.js';
import { fencerOn, membersOf, type Protection } from '../protection/protection.js';

type Observed = Pick<Protection, 'sbd' | 'rehearsals'>;

/** @param observed with a rehearsal, only the devices that passed it count */
export function infrastructureOf(
  cluster: Cluster,
  votes?: QuorumVotes,
  observed: Observed = { sbd: new Map(), rehearsals: new Map() },
  cib = cluster.cib,
): Infrastructure {
  const { sbd, rehearsals } = observed;
  let shared: Element | undefined;
  const cache = new Map<string, Configuration>();
  const fencerOf = (node: string): Configuration => {
    shared ??= new Parts(cib).view([]);
    const fencer = cache.get(node) ?? fencerOn({ cib: shared, run: cluster.run }, node, sbd);
    cache.set(node, fencer);
    return fencer;
  };
  const answerAmong = (names: readonly string[], target: string, works: World['works']): FencingAnswer => {
    const broken = names.flatMap((node) => fencerOf(node).devices.filter(({ id }) => !works(id, node)));
    const fencers = new Map(names.map((node) => [node === target ? '' : node, fencerOf(node)]));
    const plan = fencingPlan({ fencers, sbd, rehearsals }, target, broken);
    const ids = [...new Set(broken.map(({ id }) => id))].join(', ');
    const why = (): string => whyImpossible({ fencers, sbd, rehearsals }, plan, cib, cluster.run.now);
    return answerOf(plan, ids ? () => `${ids} does not work` : why);
  };
  return {
    votes,
    reconfigured: (changed) => infrastructureOf(cluster, votes, observed, changed),
    panics: cluster.options.haveWatchdog && isFencingPolicy(cluster.options.text.get('no-quorum-policy') ?? ''),
    isDiskless(works) {
      const running = [...sbd.values()].flatMap((each) => each.running ?? []);
      if (running.length === 0 && !cluster.options.haveWatchdog) return false;
      const devices = primitivesOf(cluster).filter(
        ({ fenceDevice, agent }) => fenceDevice && usesSbd({ agent: agent.type }),
      );
      const isReadable = devices.some(({ xml }) => membersOf(cluster).some(({ name }) => works(xml.id ?? '', name)));
      if (running.length === 0) return !isReadable;
      return running.some(({ disks }) => disks.length === 0) || (devices.length > 0 && !isReadable);
    },
    unfencingDevices(target) {
      const devices = membersOf(cluster)
        .flatMap(({ name }) =>
          fencerOf(name).devices.filter(({ agent }) => name === target || !UNFENCING_AGENTS.includes(agent)),
        )
        .filter(({ id }) => id !== WATCHDOG_ID)
        .map((device) => makeDevice(device, UNKNOWN_AGENT))
        .filter((device) => mayTarget(device, target));
      // Without `provides`, the agents' metadata decides, so any device may be required.
      return (devices.some(unfences) ? devices.filter(unfences) : devices).map(({ id }) => id);
    },
    fencing(target, members, works) {
      const byPeers = answerAmong(
        members.filter((node) => node !== target),
        target,
        works,
      );
      if (byPeers.effect !== 'impossible' || !members.includes(target)) return byPeers;
      // A member fences itself as a last resort.
      const all = answerAmong(members, target, works);
      return all.effect === 'impossible' && members.length > 1
        ? byPeers
        : { ...all, isUnconfirmed: all.effect === 'fences' };
    },
  };
}

function answerOf(plan: FencingPlan, obstacle: () => string): FencingAnswer {
  const { effective, levels, hasTopology, watchdog = 0 } = plan;
  const secondsAt = (end: 'base' | 'max'): number =>
    effective ? total(plan, ({ delay, agentDelay }) => Math.max(delay.base, delay[end]) + agentDelay) : watchdog;
  const delay = { min: secondsAt('base'), max: secondsAt('max') };
  // Without a topology, the fencer may try any device first.
  const [useless] = heuristicLevels(plan).filter(
    (level) => !hasTopology || !effective || levels.indexOf(level) < levels.indexOf(effective),
  );
  if (useless) {
    const ids = useless.map(({ device }) => device.id).join(', ');
    return { effect: 'nothing', delay, reason: `${ids} reports success, but fences nothing` };
  }
  if (!canFence(plan)) return { effect: 'impossible', delay, reason: obstacle() };
  const unproven = effective?.find(
    ({ device, provenOn }) => provenOn.length === 0 && hostCheck(device) !== 'static-list',
  );
  return {
    effect: 'fences',
    delay,
    assumption: unproven && `${unproven.device.id}, which has no host list, can fence any node`,
  };
}
