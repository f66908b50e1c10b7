import {
  CLONE_META,
  DURATIONS,
  INSTANTS,
  META,
  ON_FAIL,
  OP_META,
  OPTIONS,
  TRANSIENT,
  WRONG,
  YES_NO,
} from '../values.mjs';
import { RESOURCES } from './mutant.mjs';

const wrongly = (dice, [name, value]) => [name, dice.chance(0.15) ? dice.pick(WRONG) : value];

/** Configuration. */
export const CONFIGURATION = {
  option(mutant) {
    const [name, value] = wrongly(mutant.dice, mutant.dice.entry(OPTIONS));
    const home = mutant.section('crm_config');
    const pair = [...home.walk()].find((element) => element.name === 'nvpair' && element.get('name') === name);
    if (pair) return pair.set('value', value);
    const set =
      home.child('cluster_property_set') ??
      home.append(new mutant.Element('cluster_property_set', { id: mutant.id() }));
    return set.append(new mutant.Element('nvpair', { id: mutant.id(), name, value }));
  },
  meta: (mutant) =>
    mutant.pair(mutant.one(...RESOURCES), 'meta_attributes', ...wrongly(mutant.dice, mutant.dice.entry(META))),
  cloneMeta: (mutant) =>
    mutant.pair(
      mutant.one('clone', 'group', 'clone'),
      'meta_attributes',
      ...wrongly(mutant.dice, mutant.dice.entry(CLONE_META)),
    ),
  defaults: (mutant) =>
    mutant.pair(mutant.section('rsc_defaults'), 'meta_attributes', ...wrongly(mutant.dice, mutant.dice.entry(META))),
  operationDefaults: (mutant) =>
    mutant.pair(mutant.section('op_defaults'), 'meta_attributes', ...wrongly(mutant.dice, mutant.dice.entry(OP_META))),
  operationMeta: (mutant) =>
    mutant.pair(mutant.one('op'), 'meta_attributes', ...wrongly(mutant.dice, mutant.dice.entry(OP_META))),
  operation(mutant) {
    const { dice } = mutant;
    const entry = mutant.one('op');
    const [name, value] = dice.pick([
      ['on-fail', dice.pick(ON_FAIL)],
      ['interval', dice.pick(DURATIONS)],
      ['timeout', dice.pick([...DURATIONS, ...WRONG])],
      ['role', dice.pick(['Promoted', 'Unpromoted', 'Started', 'Stopped'])],
      ['enabled', dice.pick(YES_NO)],
      ['name', dice.pick(['monitor', 'start', 'stop', 'promote', 'demote', 'migrate_to', 'notify'])],
      ['record-pending', dice.pick(YES_NO)],
    ]);
    entry.set(name, value);
  },
  newOperation(mutant) {
    const { dice, Element } = mutant;
    const owner = mutant.one('primitive');
    const home = owner.child('operations') ?? owner.append(new Element('operations'));
    const attributes = {
      id: mutant.id(),
      name: dice.pick(['monitor', 'monitor', 'start', 'stop']),
      interval: dice.pick(DURATIONS),
    };
    if (dice.chance(0.4)) attributes.role = dice.pick(['Promoted', 'Unpromoted', 'Started', 'Stopped']);
    if (dice.chance(0.5)) attributes['on-fail'] = dice.pick(ON_FAIL);
    home.append(new Element('op', attributes));
  },
  parameter: (mutant) =>
    mutant.pair(
      mutant.one('primitive', 'primitive', 'group', 'clone'),
      'instance_attributes',
      mutant.dice.pick(['state', 'ip', 'fake', 'passwd', 'server', 'pcmk_host_list']),
      mutant.dice.pick(['a', 'b', '10.0.0.1']),
    ),
  nodeAttribute: (mutant) => mutant.pair(mutant.one('node'), 'instance_attributes', ...mutant.dice.entry(TRANSIENT)),
  capacity: (mutant) =>
    mutant.pair(
      mutant.one('node', 'primitive'),
      'utilization',
      mutant.dice.pick(['cpu', 'ram']),
      mutant.dice.pick(['1', '2', '8', '0', '-1', 'x']),
    ),
  agent: (mutant) => mutant.one('primitive').set('type', mutant.dice.pick(['Dummy', 'Stateful', 'remote', 'other'])),
  quorum: (mutant) => mutant.root.set('have-quorum', mutant.dice.pick(['1', '0', 'true', 'false'])),
  executionDate: (mutant) => mutant.root.set('execution-date', String(mutant.dice.pick(INSTANTS))),
  noExecutionDate: (mutant) => mutant.root.unset('execution-date'),
  dc: (mutant) => mutant.root.set('dc-uuid', mutant.dice.pick(['', '1', 'nobody', mutant.one('node')?.id ?? ''])),
  features: (mutant) =>
    mutant.root.set('crm_feature_set', mutant.dice.pick(['3.0.1', '3.20.0', '3.20.9', '3.99', '2.0', '3.15.1'])),
};
