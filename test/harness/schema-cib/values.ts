/** Values for the attributes that the schemas leave as free text, chosen so that the scheduler can use them. */
import type { Element } from '../../../cib/xml/element.js';
import type { Random } from '../../simulator/random.js';

type Choices = Readonly<Record<string, readonly string[]>>;

export const NODES: readonly string[] = ['n1', 'n2', 'n3'];

export const ODD_TEXTS: readonly string[] = [
  '',
  ' ',
  'two  spaces',
  ' padded ',
  'say "hi"',
  "it's",
  'C:\\',
  'a\\"b',
  'a\\\\b',
  'two\nlines',
  'tab\there',
  'a\rb',
  '<&>',
  'x=y',
  'a:b',
  '#hash',
  '$id',
  '@ref',
  'meta',
  'rule',
  'p{q}',
  'Größe',
  'a\u00a0b',
  '🙂',
  'Master',
];

export const COMMENTS: readonly string[] = ['#', '#', '# note', ' plain ', 'two\n  lines', '# a\n# b', '# C:\\', '"'];

const TIMEOUTS = ['30', '45s', '10min'];

/** By `element.attribute`, or by attribute. */
const ATTRIBUTES: Choices = {
  provider: ['heartbeat', 'test'],
  type: ['Thing', 'Service'],
  name: ['start', 'stop', 'monitor', 'monitor', 'promote'],
  interval: ['10s', '20', '1min'],
  timeout: TIMEOUTS,
  'start-delay': ['5s'],
  'interval-origin': ['2020-01-01'],
  node: NODES,
  target: NODES,
  'target-pattern': ['n[12]', '.*'],
  'target-attribute': ['rack', 'Site'],
  'target-value': ['5', '10'],
  'rsc-pattern': ['^primitive', 'group.*', '!1$'],
  'node-attribute': ['rack', 'Site'],
  'score-attribute': ['rack'],
  'expression.attribute': ['#uname', 'rack', 'Site'],
  'expression.value': ['n1', 'n2', '5', '10'],
  'rule.role': ['Started', 'Master'],
  start: ['2020-01-01', '2090-01-01 12:00:00'],
  end: ['2021-01-01', '2095-01-01'],
  influence: ['true', 'false'],
  class: ['ocf', 'lsb'],
  ticket: ['east', 'west'],
  xpath: ['/cib', '//nodes/node', "//primitive[@id='primitive1']/meta_attributes", '//op[@name="start"]'],
  'object-type': ['primitive', 'nvpair'],
  'ip-range-start': ['192.0.2.1'],
  range: ['80-90'],
  path: ['/bin/true'],
};

const FREE_TEXT = new Set(['description', 'value', 'options', 'run-command', 'path']);

export function drawText(random: Random, element: Element, name: string, oddness: number): string {
  if (FREE_TEXT.has(name) && random.chance(oddness)) return random.pick(ODD_TEXTS);
  if (name === 'interval' && element.get('name') !== 'monitor') return '0';
  return random.pick(ATTRIBUTES[`${element.name}.${name}`] ?? ATTRIBUTES[name] ?? ['1', '2', '3']);
}

const RESOURCE_META: Choices = {
  'target-role': ['Started', 'Started', 'Stopped'],
  'resource-stickiness': ['0', '100'],
  priority: ['1', '5'],
  'migration-threshold': ['1', '3'],
};
const OPERATION_META: Choices = { timeout: TIMEOUTS, 'allow-migrate': ['true', 'false'] };
const PARAMETERS: Choices = { x: ['1', '2'], y: ['1', '2'], role: ['Master', 'Promoted'], 'a:b': ['1'], op: ['1'] };

/** By `owner/set`, or by set. */
const PAIRS: Readonly<Record<string, Choices>> = {
  cluster_property_set: { 'batch-limit': ['5', '9'], 'placement-strategy': ['default', 'balanced'], note: ['a', 'b'] },
  utilization: { cpu: ['1', '4'], memory: ['2', '8'] },
  meta_attributes: RESOURCE_META,
  'clone/meta_attributes': { ...RESOURCE_META, promotable: ['true'], interleave: ['true'], 'clone-max': ['2'] },
  'op/meta_attributes': OPERATION_META,
  'op_defaults/meta_attributes': OPERATION_META,
  'node/instance_attributes': { rack: ['5', '10'], Site: ['east', 'west'], standby: ['off', 'off', 'on'] },
};

/** The name of a pair, or a value that suits its name. */
export function drawPairText(random: Random, pair: Element, attribute: string, oddness: number): string {
  const set = pair.parent as Element;
  const choices = PAIRS[`${set.parent?.name}/${set.name}`] ?? PAIRS[set.name] ?? PARAMETERS;
  if (attribute === 'name') return random.pick(Object.keys(choices));
  if (choices === PARAMETERS && random.chance(oddness)) return random.pick(ODD_TEXTS);
  return random.pick(choices[pair.get('name') ?? ''] ?? ['1']);
}
