/** The steps of an operator: edits and commands. */
import type { Random } from '../../simulator/random.js';
import { type Choices, CLONE_META, OPTIONS } from '../choices.js';
import type { Cluster } from './cluster.js';
import { type Service, SHAPES, type Values } from './configuration.js';
import { type Day, type Draw, nodesRunning, type Step, type StepKinds } from './step.js';

const META: Choices = {
  'target-role': ['Stopped', 'Started'],
  'is-managed': ['false', 'true'],
  maintenance: ['true', 'false'],
  priority: ['5'],
  'migration-threshold': ['1', '2'],
  'multiple-active': ['block', 'stop_only', 'stop_start'],
  'allow-migrate': ['true'],
  'resource-stickiness': ['1000', '0'],
  critical: ['false'],
  requires: ['quorum', 'nothing'],
};
const PROMOTABLE_META: Choices = {
  ...CLONE_META,
  'promoted-max': ['1', '2'],
  'target-role': ['Unpromoted', 'Started'],
};
const NODE_MODES: Choices = { standby: ['on', 'off'], maintenance: ['on', 'off'] };

/** Changes one of the current values. Half the time, it reverts an earlier change. */
function change(random: Random, choices: Choices, current: Values): [name: string, value: string] {
  const all = Object.entries(choices);
  const earlier = all.filter(([name, values]) => values.length > 1 && current[name] === values[0]);
  const [name, values] = random.pick(earlier.length > 0 && random.chance(0.5) ? earlier : all);
  const value = random.pick(values.filter((each) => values.length === 1 || each !== current[name]));
  current[name] = value;
  return [name, value];
}

const edit = (text: string): Step => ({ text, act: (cluster) => cluster.configure() });
const command = (text: string): Step => ({ text, act: (cluster) => cluster.sh(text) });

/** @param apply changes a random service, and describes the change */
const editService =
  (apply: (service: Service, day: Day) => string): Draw =>
  (day) => {
    const service = day.random.pick(day.configuration.services);
    return edit(`${service.name}: ${apply(service, day)}`);
  };

const add: Draw = ({ random, configuration }) => {
  const { name, shape } = configuration.add(random.pick(SHAPES));
  return edit(`add ${name} as a ${shape}`);
};

const remove: Draw = ({ random, configuration: { services } }) =>
  services.length > 3 ? edit(`delete ${services.splice(random.below(services.length), 1)[0]?.name}`) : undefined;

const rename = editService((service) => {
  service.id += 'x';
  return `rename its resource to ${service.id}`;
});

const reshape = editService((service, { random }) => {
  service.shape = random.pick(SHAPES.filter((shape) => shape !== service.shape));
  delete service.cloneMeta['target-role'];
  return `make it a ${service.shape}`;
});

const parameter = editService((service) => `params setting=${++service.setting}`);

const meta = editService((service, { random }) => change(random, META, service.meta).join('='));

const cloneMeta: Draw = ({ random, configuration }) => {
  const service = random.pick(configuration.services.filter(({ isCloned }) => isCloned));
  if (!service) return undefined;
  const choices = service.isPromotable ? PROMOTABLE_META : CLONE_META;
  return edit(`${service.name}: ${change(random, choices, service.cloneMeta).join('=')}`);
};

const onFail = editService((service, { random }) => {
  const action = random.chance(1 / 6) ? 'stop' : 'monitor';
  service.onFail[action] = action === 'stop' ? 'block' : random.pick(['block', 'stop', 'standby', 'ignore', 'fence']);
  return `op ${action} on-fail=${service.onFail[action]}`;
});

const ban = editService(({ name, bans }, day) => {
  const { random, configuration } = day;
  if (bans.size > 0 && random.chance(0.5)) {
    bans.clear();
    return 'clear its bans';
  }
  const active = nodesRunning(day, name);
  const node = random.pick(active.length > 0 ? active : configuration.nodes);
  bans.set(node, random.pick(['always', 'never']));
  return `ban it from ${node}, resource-discovery=${bans.get(node)}`;
});

const relate: Draw = ({ random, configuration: { services, relations } }) => {
  const [primary, dependent] = random.shuffle(services);
  if (!primary || !dependent || dependent.isCloned || relations.length > 0) return undefined;
  const kinds = random.pick([['with'], ['after'], ['with', 'after']] as const);
  for (const kind of kinds) relations.push({ kind, primary, dependent });
  return edit(`${dependent.name} runs ${kinds.join(' and ')} ${primary.name}`);
};

const option: Draw = ({ random, options }) => {
  const [name, value] = change(random, OPTIONS, options);
  return command(`crm_attribute -n ${name} -v ${value}`);
};

const nodeMode: Draw = ({ random, configuration, nodeAttributes }) => {
  const node = random.pick(configuration.voters);
  const [name, value] = change(random, NODE_MODES, (nodeAttributes[node] ??= {}));
  return command(`crm_attribute -N ${node} -n ${name} -v ${value}`);
};

const refresh: Draw = ({ random, configuration }) => {
  const scope = random.chance(0.5) ? ` -r ${random.pick(configuration.services).top}` : '';
  return command(`crm_resource ${random.pick(['--refresh', '--cleanup'])}${scope}`);
};

/** What database administrators do: maintenance mode, a manual switchover, a refresh, and back. */
const switchByHand: Draw = ({ random, configuration, reference, options }) => {
  const { name, top, isPromotable, cloneMeta } = random.pick(configuration.services);
  const roles = reference.records.running()[name] ?? {};
  const role = isPromotable ? 'promoted' : 'started';
  const source = random.pick(Object.keys(roles).filter((node) => roles[node] === role));
  const target = random.pick(reference.members.filter((node) => roles[node] !== role));
  if (!source || !target || cloneMeta['globally-unique'] === 'true' || options['maintenance-mode'] === 'true')
    return undefined;
  const act = async (cluster: Cluster) => {
    await cluster.sh('crm_attribute -n maintenance-mode -v true');
    await cluster.waitForIdle();
    cluster.records.setRole(source, name, isPromotable ? 'started' : 'stopped');
    cluster.records.setRole(target, name, role);
    await cluster.sh(`crm_resource --refresh -r ${top}`);
    await cluster.waitForIdle();
    await cluster.sh('crm_attribute -n maintenance-mode -v false');
  };
  return { text: `in maintenance mode, move ${role} ${name} from ${source} to ${target} by hand and refresh it`, act };
};

export const OPERATIONS: StepKinds = {
  add: [1, add],
  remove: [2, remove],
  rename: [2, rename],
  reshape: [3, reshape],
  parameter: [1, parameter],
  meta: [4, meta],
  cloneMeta: [4, cloneMeta],
  onFail: [1, onFail],
  ban: [3, ban],
  relate: [2, relate],
  option: [3, option],
  nodeMode: [3, nodeMode],
  refresh: [3, refresh],
  switchByHand: [4, switchByHand],
};
