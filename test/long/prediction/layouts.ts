/** Random clusters of `Witness` services. */
import type { Random } from '../../simulator/random.js';

export const REMOTE = 'node4';

export interface Layout {
  /** The cluster nodes, with their votes. */
  readonly votes: Readonly<Record<string, number>>;
  readonly twoNode: boolean;
  readonly hasRemote: boolean;
  readonly statements: readonly string[];
}

export function drawLayout(random: Random): Layout {
  const members = random.chance(0.25) ? ['node1', 'node2'] : ['node1', 'node2', 'node3'];
  const hasRemote = random.chance(0.3);
  const nodes = hasRemote ? [...members, REMOTE] : members;
  const heavy = members.length === 3 && random.chance(0.2) ? random.pick(members) : undefined;
  const policy = random.pick(['stop', 'stop', 'freeze', 'demote', 'ignore']);
  const placement = random.pick(['default', 'default', 'utilization']);
  const connection = `primitive ${REMOTE} ocf:pacemaker:remote op monitor interval=3s timeout=20s op start timeout=15s`;
  return {
    votes: Object.fromEntries(members.map((name) => [name, name === heavy ? 2 : 1])),
    twoNode: members.length === 2 && random.chance(0.8),
    hasRemote,
    statements: [
      ...members.map((name, at) => `node ${at + 1}: ${name} utilization cpu=${2 + random.below(3)}`),
      `property dc-deadtime=5s startup-fencing=false no-quorum-policy=${policy} placement-strategy=${placement}`,
      // Pacemaker slows down when the load of the test machine is high.
      'property speed: load-threshold=10000% node-action-limit=8',
      `rsc_defaults resource-stickiness=${random.pick([0, 1, 100, 1000])}`,
      'op_defaults timeout=90s',
      ...(hasRemote ? [connection] : []),
      ...drawFencing(random, nodes),
      ...drawResources(random),
      ...drawConstraints(random, nodes),
    ],
  };
}

function drawFencing(random: Random, nodes: readonly string[]): string[] {
  const device = (id: string, targets: readonly string[]): string =>
    `primitive ${id} stonith:fence_power params pcmk_host_list="${targets.join(' ')}"`;
  const [odd = '', ...others] = random.shuffle(nodes);
  const perNode = nodes.flatMap((node) => [
    device(`power-${node}`, [node]),
    `location away-${node} power-${node} -inf: ${node}`,
  ]);
  const two = [device('power', nodes), device('power-2', others)];
  return random.pick([
    [device('power', nodes)],
    [device('power', nodes)],
    perNode,
    perNode,
    [device('power', others)],
    [device('power', nodes), 'location only power rule -inf: #uname ne node1'],
    [...two, `fencing_topology ${odd}: power-2 power`],
    [...two, `fencing_topology ${odd}: power-2`],
  ]);
}

const SINGLES = ['a', 'b', 'c'];

function drawResources(random: Random): string[] {
  const witness = (id: string): string => {
    const onFail = random.chance(0.3) ? random.pick(['fence', 'standby', 'stop', 'block']) : 'restart';
    const meta = random.chance(0.2)
      ? ` meta ${random.pick(['migration-threshold=1', 'critical=false', 'priority=10'])}`
      : '';
    const load = SINGLES.includes(id) ? ` utilization cpu=${1 + random.below(2)}` : '';
    return `primitive ${id} ocf:test:Witness${meta}${load} op monitor interval=3s on-fail=${onFail}`;
  };
  return [
    ...[...SINGLES, 'g1', 'g2', 'cache'].map(witness),
    'group g g1 g2',
    `clone caches cache meta interleave=${random.chance(0.5)} clone-max=${1 + random.below(4)}`,
    'primitive db ocf:test:Replica op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted',
    `clone dbs db meta promotable=true clone-max=${1 + random.below(3)}`,
  ];
}

function drawConstraints(random: Random, nodes: readonly string[]): string[] {
  // A resource depends only on earlier ones, so there is no cycle.
  const ids = ['caches', 'dbs', ...random.shuffle([...SINGLES, 'g'])];
  return Array.from({ length: 3 + random.below(6) }, (_, at) => {
    const position = 2 + random.below(ids.length - 2);
    const first = ids[random.below(position)];
    const then = ids[position];
    const any = random.pick(ids);
    const node = random.pick(nodes);
    return random.pick([
      `location k${at} ${any} ${random.pick(['50', '500', 'inf'])}: ${node}`,
      `location k${at} ${any} -inf: ${node}`,
      random.chance(0.5)
        ? `location k${at} ${then} rule -inf: #uname ne ${node}`
        : `location k${at} dbs rule $role=Promoted -inf: #uname eq ${node}`,
      `colocation k${at} inf: ${then} ${first === 'dbs' ? 'dbs:Promoted' : first}`,
      `colocation k${at} ${random.pick(['-inf', '-200', '200'])}: ${then} ${first === 'dbs' ? 'dbs:Promoted' : first}`,
      `order k${at} Mandatory: ${first}:${first === 'dbs' ? 'promote' : 'start'} ${then}:start`,
    ]);
  });
}
