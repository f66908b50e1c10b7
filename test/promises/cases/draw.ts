/** Draws the parts of a case independently. The first of a list is what a failure shrinks to. */
import { fc } from '../../harness/property.js';
import { COPYING_ROUTES, possibleWay, ROUTES } from '../users/routes.js';
import {
  type Case,
  type Circumstance,
  CONDITIONS,
  type Configuration,
  type Constraint,
  CREATED,
  type Follow,
  type Intent,
  type Interference,
  type Moment,
  SERVICES,
  type Service,
  SPELLINGS,
  serviceOf,
  type Way,
} from './case.js';
import { formsOf } from './forms.js';

type Draw<T> = fc.Arbitrary<T>;

const among = <const T>(...values: T[]): Draw<T> => fc.constantFrom(...values) as Draw<T>;
const weighted = <T>(...rows: [weight: number, Draw<T>][]): Draw<T> =>
  fc.oneof({ withCrossShrink: true }, ...rows.map(([weight, arbitrary]) => ({ weight, arbitrary })));
const oneIn = <T>(count: number, draw: Draw<T>): Draw<T | undefined> =>
  weighted<T | undefined>([count - 1, among(undefined)], [1, draw]);
const record = <T>(fields: { [Key in keyof T]: Draw<T[Key]> }): Draw<T> =>
  fc.record(fields, { noNullPrototype: true }) as Draw<T>;
/** Each place is filled with this chance. Unlike an array, it shrinks each item away by itself. */
const some = <T>(places: number, percent: number, draw: Draw<T>): Draw<T[]> =>
  fc
    .tuple(
      ...Array.from({ length: places }, () =>
        weighted<T[]>([100 - percent, among<T[]>([])], [percent, draw.map((item) => [item])]),
      ),
    )
    .map((lists) => lists.flat() as T[]);

// Repeated names make it likely that the draws meet on one resource or node.
const primitive = among('db', 'db', 'db', 'app', 'fs', 'ip');
const clone = among('agents', 'workers', 'replicas', 'pings');
const target = weighted<Constraint['target']>([11, primitive], [2, among('shop')], [5, clone]);
const resource = weighted<Constraint['target']>([20, target], [1, among('far')]);
const clusterNode = among('node1', 'node1', 'node2', 'node3');
const node = weighted<string>([14, clusterNode], [1, among('far')]);
const typedNode = weighted<string>([14, node], [1, among('nod2')]);
const isOn = fc.boolean();
const spelling = among('id', ...SPELLINGS);

/** If `pings` depended on its own attribute, even through another service, the cluster might never become idle. */
function isLoopFree(constraint: Constraint): boolean {
  const { target } = constraint;
  if ('other' in constraint) return target !== 'pings' && serviceOf(constraint.other) !== serviceOf(target);
  return target !== 'pings' || constraint.type !== 'rule' || !constraint.condition.endsWith(' pingd');
}

const constraint = weighted<Constraint>(
  [
    4,
    record({
      type: among('location'),
      target,
      node: typedNode,
      score: among('50', '2', 'INFINITY', '-INFINITY', '-50'),
    }),
  ],
  [
    4,
    record({
      type: among('rule'),
      target,
      condition: among(...CONDITIONS),
      score: among('-INFINITY', '-INFINITY', '-10000', '-100', '100'),
    }),
  ],
  [3, record({ type: among('order'), target, other: target })],
  [3, record({ type: among('colocation'), target, other: target, score: among('INFINITY', '-INFINITY', '100') })],
  [1, record({ type: among('ticket'), target })],
).filter(isLoopFree);

const configuration = record<Configuration>({
  services: some(2, 45, among(...(Object.keys(SERVICES) as Service[]))),
  constraints: some(
    3,
    45,
    fc.tuple(constraint, spelling).map(([drawn, spelling]) => ({ ...drawn, spelling })),
  ),
  stickiness: among('100', '1000', '0', 'INFINITY'),
  hasFencing: among(true, true, true, false),
  capacities: oneIn(4, fc.array(among(2, 1, 1, 0, 4), { minLength: 3, maxLength: 3 })),
});

/** The commands that make the cluster leave a service alone, or that end this. */
const management = (isOff: boolean): Draw<Intent> =>
  weighted<Intent>(
    [2, record({ kind: among('manage'), target: resource, isOn: among(!isOff) })],
    [2, record({ kind: among('maintain'), target: resource, isOn: among(isOff) })],
    [1, record({ kind: among('maintain node'), node, isOn: among(isOff) })],
    [1, record({ kind: among('maintain cluster'), isOn: among(isOff) })],
  );

const operatorsState = weighted<Intent>(
  [4, record({ kind: among('standby'), node, isOn: among(true) })],
  [3, record({ kind: among('stop'), target: resource })],
  [2, record({ kind: among('ban', 'ban', 'move'), target, node: clusterNode })],
  [3, management(true)],
);

const SETTINGS = [
  { name: 'priority', value: '10' },
  { name: 'resource-stickiness', value: 'INFINITY' },
  { name: 'is-manged', value: 'false' },
  { name: 'is-managed', value: 'flase' },
];
const PROPERTIES = [
  { name: 'cluster-delay', value: '90s' },
  { name: 'fencing-enabled', value: 'false' },
  { name: 'symmetric-cluster', value: 'false' },
  { name: 'maintenence-mode', value: 'true' },
];

const parameter = record({ kind: among('parameter'), target: primitive, value: among('edited') });

const intent = weighted<Intent>(
  [6, parameter],
  [22, record({ kind: among('constrain'), constraint })],
  [8, record({ kind: among('stop', 'stop', 'start', 'clear'), target: resource })],
  [5, record({ kind: among('restart'), target: resource })],
  [8, record({ kind: among('delete'), target: resource })],
  [4, record({ kind: among('rename'), target: primitive })],
  [9, management(false)],
  [3, management(true)],
  [5, record({ kind: among('standby'), node, isOn: among(true, true, false) })],
  [10, record({ kind: among('move', 'move and clear', 'ban'), target, node: typedNode })],
  [6, record({ kind: among('relocate') })],
  [5, record({ kind: among('cleanup', 'refresh'), target: resource, node: oneIn(2, node) })],
  [3, record({ kind: among('create') })],
  [3, record({ kind: among('utilization'), target: primitive, cpu: among(1, 2, 5) })],
  [2, record({ kind: among('count'), target: clone, instances: among(2, 1, 4) })],
  [1, record({ kind: among('demote'), target: among('replicas') })],
  [1, record({ kind: among('ungroup'), target: among('shop') })],
  [2, fc.tuple(target, among(...SETTINGS)).map(([target, setting]) => ({ kind: 'meta', target, ...setting }))],
  [3, among(...PROPERTIES).map((property) => ({ kind: 'property', ...property }))],
  [1, record({ kind: among('rack'), node: clusterNode, value: among('1', '2') })],
  [2, record({ kind: among('ticket'), isOn })],
  [2, record({ kind: among('start by hand', 'stop by hand'), target: primitive })],
  [1, record({ kind: among('remove node'), node: clusterNode })],
);

const circumstance = weighted<Circumstance>(
  [12, record({ kind: among('earlier'), intent: operatorsState })],
  [1, record({ kind: among('earlier'), intent: record({ kind: among('ticket'), isOn: among(false) }) })],
  [5, record({ kind: among('stopped node'), node, after: oneIn(2, management(true)) })],
  [2, record({ kind: among('lost node'), node: clusterNode, isFenced: isOn })],
  [2, record({ kind: among('returned node'), node: clusterNode })],
  [3, record({ kind: among('failed', 'blocked'), target: primitive })],
  [2, record({ kind: among('by hand'), target: primitive, after: management(true), node: oneIn(2, clusterNode) })],
  [1, record({ kind: among('bump') })],
);

const at = weighted<Moment>(
  [4, record({ step: among('pause'), nth: among(0, 0, 1) })],
  [2, record({ step: among('read'), nth: fc.nat(12) })],
  [1, record({ step: among('write'), nth: fc.nat(2) })],
  [4, record({ step: among('sleep'), nth: fc.nat(5) })],
);

const route = among(...Object.keys(ROUTES));
const colleaguesIntent = weighted<Intent>(
  [4, operatorsState],
  [2, management(true)],
  [2, record({ kind: among('parameter'), target: primitive, value: among('theirs') })],
);

const agentFault = record<Interference & { kind: 'agent fails' }>({
  kind: among('agent fails'),
  target: among('db', 'db', 'db', 'db', 'db', 'app', 'fs', 'ip', CREATED),
  action: among('start', 'start', 'monitor', 'stop', 'dies', 'dies'),
  isLasting: isOn,
});

const intrusion = weighted<Interference>(
  [8, record({ kind: among('colleague writes'), at, intent: colleaguesIntent })],
  [2, record({ kind: among('colleague exports'), at, route: among(...COPYING_ROUTES) })],
  [1, record({ kind: among('colleague saves'), at })],
  [5, record({ kind: among('SIGKILL', 'SIGKILL', 'SIGHUP'), write: among(0, 0, 0, 1, 2) })],
  [3, record({ kind: among('node dies'), at, node: clusterNode })],
  [1, record({ kind: among('stall'), at })],
);

/** These concern only a trial. */
const trialIntrusion = weighted<Interference>(
  [2, record({ kind: among('second job'), at, job: among('repeats', 'queues', 'confirms') })],
  [1, record({ kind: among('rollback dies'), nth: fc.nat(20) })],
);

const way = (follow: Draw<Follow>): Draw<Way> => record({ route, spelling, follow });

/** A second intent is dropped unless one commit can hold both. */
function changeOf(first: Intent, second: Intent | undefined): Intent[] {
  const isEdit = (each: Intent): boolean => formsOf(each).edit !== undefined && each.kind !== 'remove node';
  if (!second || second.kind === first.kind || !isEdit(first) || !isEdit(second)) return [first];
  const endsId = ({ kind }: Intent): boolean => kind === 'delete' || kind === 'rename';
  if (endsId(first)) return endsId(second) ? [first] : [second, first];
  return [first, second];
}

function withPossibleWays(drawn: Case): Case {
  const way = possibleWay(drawn.way, drawn.change);
  const isQuiet = drawn.interferences.length === 0;
  const other = isQuiet && drawn.otherWay && possibleWay({ ...drawn.otherWay, follow: way.follow }, drawn.change);
  return { ...drawn, way, otherWay: other || undefined };
}

/** Any change by any route. */
export const anyCase: Draw<Case> = record<Case>({
  configuration,
  circumstances: some(2, 45, circumstance),
  interferences: some(2, 22, weighted<Interference>([6, intrusion], [1, agentFault])),
  change: fc.tuple(intent, oneIn(4, intent)).map(([first, second]) => changeOf(first, second)),
  way: way(among('no', 'no', 'no', 'no', 'no', 'wait', 'follow', 'follow', 'rollback', 'rollback')),
  otherWay: oneIn(3, way(among('no'))),
}).map(withPossibleWays);

/** The same draws with other weights: crm follows the change, and more goes wrong meanwhile. */
export const deployCase: Draw<Case> = record<Case>({
  configuration,
  circumstances: some(1, 30, circumstance),
  interferences: fc
    .tuple(some(1, 60, agentFault), some(1, 75, intrusion), some(1, 25, trialIntrusion))
    .map((lists) => lists.flat()),
  change: weighted<Intent>([5, parameter], [4, intent]).map((drawn) => [drawn]),
  way: record({
    route: among(...Object.keys(ROUTES).filter((name) => ROUTES[name]?.follows.includes('soak'))),
    spelling,
    follow: among('follow', 'rollback', 'rollback', 'soak', 'soak', 'wait'),
  }),
}).map(withPossibleWays);
