/** Every setting that can stop a service has a row, which detects it. The scheduler is the oracle. */
import t from 'tap';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { CLONE_OPTIONS } from '../../../../cib/options/clone.js';
import { CLUSTER_OPTIONS } from '../../../../cib/options/cluster.js';
import type { Option } from '../../../../cib/options/option.js';
import { PRIMITIVE_META } from '../../../../cib/options/primitive.js';
import { type Subject, subjectNamed } from '../../../../lib/services/explain/subject.js';
import { obstaclesIn } from '../../../../lib/services/obstacles/table.js';
import { everythingIn } from '../../../../lib/services/obstacles/views.js';
import { meta, primitive } from '../../../harness/cib.js';
import { type Incident, scheduled } from '../../scheduler/history.js';

type Values = Readonly<Record<string, string>>;
type Settings = Partial<Record<'cluster' | 'primitive' | 'clone' | 'node', Values>>;

const NODE_ATTRIBUTES: readonly Option[] = [
  ...['standby', 'maintenance', 'terminate'].map((name) => ({ name, type: 'boolean', short: '' }) as const),
  { name: 'shutdown', type: 'integer', short: '' },
  { name: '#health', type: 'select', values: ['red', 'yellow'], short: '' },
];
const OPTIONS = {
  cluster: CLUSTER_OPTIONS.options,
  primitive: PRIMITIVE_META.options,
  clone: CLONE_OPTIONS,
  node: NODE_ATTRIBUTES,
};

const valuesOf = ({ type, values }: Option): readonly string[] =>
  values ?? (type === 'boolean' ? ['true', 'false'] : type === 'score' ? ['-INFINITY', 'INFINITY'] : ['0', '1', '9']);

const NEED = '<utilization id="u"><nvpair id="u1" name="cpu" value="4"/></utilization>';
const FENCED = { 'fencing-enabled': 'true' };

/** In each, x runs, or is promoted, until one more setting stops it. */
const SITUATIONS: Readonly<Record<string, (settings: Settings) => Partial<Incident>>> = {
  stopped: () => ({}),
  running: () => ({ active: { x: 'n1' } }),
  'after a failure': () => ({ transient: { n1: { 'fail-count-x#monitor_10000': '1' } } }),
  'on a full node': () => ({ room: { n1: { cpu: 1 } } }),
  'on a red node': () => ({ transient: { n1: { '#health-disk': 'red' } } }),
  'with health scores': () => ({ options: { 'node-health-strategy': 'progressive' } }),
  'without quorum': () => ({ quorum: false, options: { 'no-quorum-policy': 'ignore' } }),
  'with a device': ({ primitive: own = {} }) => ({
    resources: `${primitive('x', meta('x', own))}<primitive id="f" class="stonith" type="fence_lab"/>`,
    options: FENCED,
  }),
  promotable: ({ clone = {}, primitive: own = {} }) => ({
    resources: `<clone id="c">${meta('c', { promotable: 'true', ...clone })}${primitive('x', meta('x', own))}</clone>`,
    active: { x: 'n1' },
    transient: { n1: { 'master-x': '5' } },
  }),
  'after a clone': ({ clone = {} }) => ({
    resources: `${primitive('x')}<clone id="c">${meta('c', clone)}${primitive('y')}</clone>`,
    constraints: '<rsc_order id="o" first="c" then="x"/>',
  }),
};

function clusterIn(name: string, settings: Settings): Cluster {
  const situation = SITUATIONS[name]?.(settings) ?? {};
  return scheduled({
    nodes: ['n1'],
    resources: primitive('x', meta('x', settings.primitive ?? {}) + NEED),
    attributes: { n1: settings.node ?? {} },
    ...situation,
    options: { ...situation.options, ...settings.cluster },
  });
}

/** Whether the transition leaves x active, or promoted if that is asked for. */
function serves(cluster: Cluster, isPromoted: boolean): boolean {
  const [role, begins, ends] = isPromoted ? [Role.promoted, 'promote', 'demote'] : [Role.started, 'start', 'stop'];
  const actions = (cluster.graph?.synapses ?? [])
    .map(({ action }) => action)
    .filter(({ resource }) => resource?.xml.id === 'x');
  const has = (task: string): boolean => actions.some((each) => each.task === task);
  const did = cluster.nodes.some(({ running }) => running.some((each) => each.xml.id === 'x' && each.role >= role));
  return has(begins) || (did && !has(ends));
}

/** The settings of the rows that find an obstacle. */
function explainedIn(cluster: Cluster): string[] {
  const subjects = ['x', 'c'].flatMap((id): Subject | [] => subjectNamed(cluster, id) ?? []);
  return subjects.flatMap((subject) =>
    (['text', 'state', 'label', 'finding'] as const)
      .flatMap((column) =>
        obstaclesIn(cluster, column, { ...everythingIn(cluster), resources: subject.primitives, subject }),
      )
      .flatMap(({ row }) => row.settings ?? []),
  );
}

t.test('a setting that stops a service has a row', async (t) => {
  const stopping = new Set<string>();
  const unexplained: string[] = [];
  for (const situation of Object.keys(SITUATIONS)) {
    const isPromoted = situation === 'promotable';
    t.ok(serves(clusterIn(situation, {}), isPromoted), situation);
    for (const [owner, options] of Object.entries(OPTIONS))
      for (const option of options.filter(({ generated }) => !generated))
        for (const value of valuesOf(option)) {
          const cluster = clusterIn(situation, { [owner]: { [option.name]: value } });
          if (serves(cluster, isPromoted && cluster.resources.some(({ promotable }) => promotable))) continue;
          stopping.add(option.name);
          if (!explainedIn(cluster).includes(option.name))
            unexplained.push(`${owner} ${option.name}=${value}, ${situation}`);
        }
  }
  t.same(unexplained, []);
  t.ok(stopping.size >= 18, [...stopping].join(' '));
});
