/** Quorum and fencing, without which the cluster recovers nothing. */

import { canFence } from '../../../cib/cluster/fence.js';
import {
  devicesFor,
  type TargetProblem,
  targetProblem,
  targetProblemText,
} from '../../../cib/cluster/fence-targets.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { lacksQuorum } from '../../../cib/cluster/quorum.js';
import { configuredPrimitives } from '../../../cib/view/view.js';
import { fencingPlan, canFence as isFeasible, whyImpossible } from '../../protection/fencing-plan.js';
import { fencerOn, membersOf } from '../../protection/protection.js';
import { afterRepair, byHand, type Edit, setMeta, startNodes } from './edits.js';
import { type Row, row } from './row.js';

const QUORUM = row('cluster', ({ cluster }) => lacksQuorum(cluster), {
  kind: 'quorum',
  settings: ['no-quorum-policy'],
  text: ({ cluster }) => `the cluster has no quorum (no-quorum-policy=${cluster.options.noQuorumPolicy})`,
  end({ cluster }) {
    const offline = membersOf(cluster).filter(({ online }) => !online);
    // A node that was fenced before the loss of quorum may be off too.
    const names = offline.map(({ name }) => name).join(', ');
    const repair = offline.some(({ unclean }) => unclean) && `boot ${names}, or repair the network`;
    return offline.length > 0 && afterRepair(repair, startNodes(offline, true));
  },
});

/** The first device that counts as none, because it cannot select its target. */
const untargetedIn = ({ cib }: Cluster): TargetProblem | undefined =>
  configuredPrimitives(cib).flatMap((each) => (each.isFenceDevice && targetProblem(cib, each)) || [])[0];

const NO_DEVICE = row('cluster', ({ cluster }) => cluster.options.fencingEnabled && !cluster.haveFencing, {
  kind: 'no-fencing-device',
  settings: ['fencing-enabled'],
  text({ cluster }) {
    const problem = untargetedIn(cluster);
    const lack = problem ? targetProblemText(problem) : 'no fencing device is configured';
    return `fencing is enabled, but ${lack}: nothing is started, stopped or moved`;
  },
  // The copy only shows what would run. No command disables fencing.
  end: () => byHand('configure a fence device for each node', (copy) => copy.setOption('fencing-enabled', 'false')),
});

/** The scheduler requests this fencing, and assumes that it works. */
function impossibleFencing(cluster: Cluster, node: Node): { text: string }[] {
  if (!node.unclean || node.kind === 'guest' || !canFence(cluster, node)) return [];
  const survivors = membersOf(cluster).filter((each) => each.online && each !== node);
  const fencers = new Map(survivors.map(({ name }) => [name, fencerOn(cluster, name, new Map())]));
  const known = { fencers, sbd: new Map(), rehearsals: new Map() };
  const plan = fencingPlan(known, node.name);
  // A node that is online can fence itself.
  if (survivors.length === 0 || isFeasible(plan)) return [];
  return [{ text: `${node.name} cannot be fenced: ${whyImpossible(known, plan, cluster.cib, cluster.run.now)}` }];
}

/** No CIB says which device is wired to a node, so a host list is not extended. */
function fencingEnd({ cib, run }: Cluster, node: Node): Edit {
  const disabled = devicesFor(cib, node.name, run.now).find(({ isDisabled }) => isDisabled);
  if (disabled) return setMeta(disabled.id, 'target-role', 'Started', 'start');
  return {
    text: `power ${node.name} off, and only then confirm that it is down`,
    repair: `give ${node.name} a fence device. Or power ${node.name} off`,
    corrections: [{ kind: 'confirm', node: node.name }],
    apply(copy) {
      const state = copy.nodeState(node.name, node.id);
      copy.setOnline(state, false);
      copy.forget(state);
    },
  };
}

const UNFENCEABLE = row('node', ({ cluster, node }) => impossibleFencing(cluster, node), {
  kind: 'unfenceable',
  text: ({ text }) => text,
  notice: ({ text }) => text,
  end: ({ cluster, node }) => fencingEnd(cluster, node),
});

export const FENCING: readonly Row[] = [QUORUM, NO_DEVICE, UNFENCEABLE];
