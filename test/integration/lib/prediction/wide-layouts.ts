/** Random clusters with several independent applications, so that the load of one can break the ties of another. */
import type { Random } from '../../../simulator/random.js';

export interface WideLayout {
  readonly nodes: readonly string[];
  readonly statements: readonly string[];
}

const primitive = (id: string, more = ''): string => `primitive ${id} ocf:test:Service op monitor interval=10s ${more}`;

const UNUSUAL_META = [
  'critical=false',
  'is-managed=false',
  'requires=nothing',
  'requires=quorum',
  'priority=10',
  'resource-stickiness=0',
  'target-role=Stopped',
  'allow-migrate=true',
];

interface Service {
  readonly id: string;
  readonly statements: readonly string[];
  readonly isPromotable?: boolean;
}

function drawService(random: Random, id: string, nodeCount: number): Service {
  const meta = random.chance(0.06) ? `meta ${random.pick(UNUSUAL_META)}` : '';
  const max = random.chance(0.5) ? `clone-max=${1 + random.below(nodeCount)}` : '';
  const inner = primitive(`${id}p`, meta);
  const single: Service = { id, statements: [primitive(id, `${meta} utilization cpu=1`)] };
  const unusual = random.chance(0.1) ? random.pick(['globally-unique=true', 'clone-node-max=2', 'clone-min=2']) : '';
  const clone = `clone ${id} ${id}p meta interleave=${random.chance(0.7)} ${max} ${unusual}`;
  return random.pick([
    single,
    single,
    single,
    { id, statements: [inner, primitive(`${id}q`), `group ${id} ${id}p ${id}q`] },
    { id, statements: [inner, clone] },
    {
      id,
      statements: [`${inner} op monitor interval=9s role=Promoted`, `${clone} promotable=true`],
      isPromotable: true,
    },
  ]);
}

function drawLocation(
  random: Random,
  id: string,
  { id: subject, statements, isPromotable }: Service,
  nodes: readonly string[],
): string {
  const [node, other] = random.shuffle(nodes);
  const member = statements.length === 3 ? `${subject}q` : subject;
  return random.pick([
    `location ${id} ${subject} ${random.pick(['50', '2000', 'inf', '-50'])}: ${node}`,
    `location ${id} ${random.pick([subject, member])} -inf: ${node}`,
    `location ${id} ${subject} rule -inf: #uname ne ${node} and #uname ne ${random.pick([node, other])}`,
    `location ${id} ${subject} rule -inf: rack eq ${random.below(2)}`,
    `location ${id} ${subject} ${isPromotable ? 'role=Promoted -inf' : 'resource-discovery=never -inf'}: ${node}`,
  ]);
}

/** A service depends only on earlier ones, so there is no cycle. */
function drawApplication(random: Random, name: string, nodes: readonly string[], density: number): string[] {
  const services = Array.from({ length: 1 + random.below(4) }, (_, at) =>
    drawService(random, `${name}${at}`, nodes.length),
  );
  const constraints = services.flatMap((then, at) => {
    const ties = services.slice(0, at).flatMap((first) => {
      const id = `${then.id}-${first.id}`;
      const role = first.isPromotable ? random.pick([':Promoted', ':Promoted', ':Unpromoted', '']) : '';
      const score = random.pick(['inf', 'inf', 'inf', 'inf', '-inf', '-200', '200']);
      const attribute = random.chance(0.05) ? 'node-attribute=rack' : '';
      const order = `order o-${id} Mandatory: ${first.id}:${role === ':Promoted' ? 'promote' : 'start'} ${then.id}:start`;
      return [
        ...(random.chance(0.6 * density)
          ? [`colocation c-${id} ${score}: ${then.id} ${first.id}${role} ${attribute}`]
          : []),
        ...(random.chance(0.35) ? [order] : []),
      ];
    });
    const locations = ['l', 'm']
      .filter(() => random.chance(0.1 + 0.15 * density))
      .map((kind) => drawLocation(random, `${kind}-${then.id}`, then, nodes));
    return [
      ...ties,
      ...locations,
      ...(random.chance(0.02) ? [`rsc_ticket t-${then.id} site: ${then.id} loss-policy=stop`] : []),
    ];
  });
  return [...services.flatMap(({ statements }) => statements), ...constraints];
}

const EXTRAS = [
  'primitive flag ocf:pacemaker:attribute params name=ready\nlocation guard a0 rule -inf: ready ne 1',
  'primitive ping ocf:pacemaker:ping params host_list=gateway\nclone pings ping\nlocation linked b0 rule -inf: not_defined pingd',
  'location near b0 rule 500: master-a0p gt 5',
  primitive('vm', 'meta remote-node=guest'),
  `${primitive('inner')}\nbundle box podman image=box replicas=2 network control-port=3121 primitive inner`,
  'property capacity: placement-strategy=utilization',
  'property locks: shutdown-lock=true',
  'property delay: priority-fencing-delay=10s',
  'property policy: no-quorum-policy=ignore',
  'property policy2: no-quorum-policy=freeze',
  'property unsafe: stonith-enabled=false',
];

/** @param isDense more applications, each with many constraints */
export function drawWideLayout(random: Random, isDense = false): WideLayout {
  const members = Array.from({ length: 3 + random.below(3) }, (_, at) => `node${at + 1}`);
  const nodes = random.chance(0.15) ? [...members, 'far'] : members;
  const targets = random.chance(0.05) ? nodes.slice(1) : nodes;
  const mode = (): string => (random.chance(0.04) ? random.pick(['standby=on', 'maintenance=true']) : '');
  const statements = [
    ...members.map(
      (name, at) =>
        `node ${at + 1}: ${name} attributes rack=${at % 2} ${mode()} utilization cpu=${2 + random.below(3)}`,
    ),
    `rsc_defaults resource-stickiness=${random.pick([0, 1, 100, 100, 1000, 1000, 1000, 1000])}`,
    `primitive power stonith:fence_power params pcmk_host_list="${targets.join(' ')}"`,
    ...(nodes.includes('far') ? ['primitive far ocf:pacemaker:remote op monitor interval=10s'] : []),
    ...[...'abcdefgh']
      .slice(0, isDense ? 8 : 2 + random.below(4))
      .flatMap((name) => drawApplication(random, name, nodes, isDense ? 1.2 : random.pick([0.2, 0.4, 1]))),
    ...EXTRAS.filter(() => random.chance(0.04)),
  ];
  return { nodes, statements };
}
