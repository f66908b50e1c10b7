/** The conditions of a node that no operator has switched. */

import { heldOutText } from '../../../cib/cluster/held-nodes.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { INFINITY_SCORE, parseScore } from '../../../cib/number/score.js';
import { ALLOW_UNHEALTHY, exposedAgents } from '../../scheduler/health-agents.js';
import { isPermanent } from './attributes.js';
import { afterRepair, byHand, type Edit, setMeta, startNodes, together } from './edits.js';
import { type Row, row } from './row.js';

export const ABSENCE = row('node', ({ node }) => node.unclean || node.pending || !node.online, {
  kind: 'node',
  settings: ['terminate', 'fencing-loop-limit'],
  state({ cluster, node }) {
    if (node.unclean) return node.online ? 'unclean' : 'unclean (offline, not yet fenced)';
    if (node.pending) return 'pending';
    return heldOutText(cluster, node) ? 'offline (held out by fencing-loop-limit)' : 'offline';
  },
  // An unclean node has to be fenced first, and a pending one is starting already.
  end({ cluster, node }) {
    const repair = heldOutText(cluster, node) && `remove the cause of the fencings of ${node.name}`;
    const canStart = cluster.quorate && node.kind === 'cluster' && !node.unclean && !node.pending;
    return canStart && afterRepair(repair, startNodes([node], false));
  },
});

/** A safeguard has the details. */
const FENCED_BOOT = row('node', ({ node }) => node.staysFenced && !node.pending, {
  kind: 'standby',
  state: () => 'in standby',
});

const SHUTDOWN = row('node', ({ node }) => node.shutdown && node.online, {
  kind: 'node',
  settings: ['shutdown'],
  state: () => 'shutting down',
});

/** The health attributes that lower a node's score, or are yellow. */
export const healthProblemsOf = ({ options }: Cluster, { attributes }: Node) =>
  [...attributes].flatMap(([name, value]) => {
    if (options.healthStrategy === 'none' || !name.startsWith('#health')) return [];
    const score = parseScore(value, options.healthScores) ?? 0;
    return score < 0 || /^yellow$/i.test(value) ? { name, setting: `${name}=${value}`, reading: value, score } : [];
  });

/** An agent must run on the unhealthy node to reset its attribute. */
function recoveryOf({ cib }: Cluster, node: Node, name: string): Edit {
  const agents = exposedAgents(cib).filter(({ attribute }) => attribute === name);
  const repair = byHand(`fix the problem that the health attribute ${name} of ${node.name} reports`, (copy) =>
    copy.setAttribute(copy.nodeState(node.name, node.id), name, 'green'),
  );
  const corrections = isPermanent(cib, name) ? [{ kind: 'delete-attribute', node: node.name, name } as const] : [];
  const allowances = agents.map(({ resource }) => setMeta(resource.top.id, ALLOW_UNHEALTHY, 'true'));
  return together([...allowances, { ...repair, corrections }]);
}

const HEALTH = row('node', ({ cluster, node }) => healthProblemsOf(cluster, node), {
  kind: 'health',
  settings: ['#health', 'node-health-strategy', 'node-health-green', 'node-health-yellow', 'node-health-red'],
  finding({ node, name, setting, reading, score }) {
    const effect = score <= -INFINITY_SCORE ? ', so it cannot take over' : `, so its score is lowered by ${-score}`;
    const text = `its health attribute ${name} is ${reading}${score < 0 ? effect : ''}`;
    return { code: 'node-unhealthy', text, name: `${setting} of ${node.name}` };
  },
  end: ({ cluster, node, name }) => recoveryOf(cluster, node, name),
});

export const NODE_CONDITIONS: readonly Row[] = [FENCED_BOOT, SHUTDOWN, HEALTH];
