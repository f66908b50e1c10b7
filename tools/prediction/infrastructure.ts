/** Answers a prediction's questions about fencing with the fencer's own reading of the CIB. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Configuration } from '../../daemon/fencer/configuration.js';
import { hostCheck } from '../../daemon/fencer/device.js';
import type { QuorumVotes } from '../../daemon/protection/votes.js';
import type { Infrastructure } from '../../daemon/simulation/prediction/world.js';
import { canFence, fencingPlan, usesSbd } from '../protection/fencing-plan.js';
import { fencerOn, membersOf, type Protection } from '../protection/protection.js';

/** @param facts with a rehearsal, only the devices that passed it count */
export function infrastructureOf(
  cluster: Cluster,
  votes?: QuorumVotes,
  { sbd, rehearsals }: Pick<Protection, 'sbd' | 'rehearsals'> = { sbd: new Map(), rehearsals: new Map() },
): Infrastructure {
  const known = new Map<string, Configuration>();
  const fencerOf = (node: string): Configuration => {
    const fencer = known.get(node) ?? fencerOn(cluster, node, sbd);
    known.set(node, fencer);
    return fencer;
  };
  return {
    votes,
    isDiskless() {
      if (!cluster.options.haveWatchdog || cluster.options.noQuorumPolicy === 'ignore') return false;
      return membersOf(cluster)
        .map(({ name }) => fencerOf(name))
        .every(({ watchdog, devices }) => watchdog && !devices.some(usesSbd));
    },
    fencing(target, survivors) {
      const plan = fencingPlan(
        { fencers: new Map(survivors.map((node) => [node, fencerOf(node)])), sbd, rehearsals },
        target,
      );
      const unproven = plan.effective?.find(
        ({ device, provenOn }) => provenOn.length === 0 && hostCheck(device) !== 'static-list',
      );
      return {
        isPossible: canFence(plan),
        assumption: unproven && `${unproven.device.id}, which has no host list, can fence any node`,
      };
    },
  };
}
