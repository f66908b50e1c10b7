import type { Expectation } from '../../grammar/expectation.js';
import type { Command } from '../../level.js';
import { type AttributeCommand, attributeCommand, type Owners } from '../attributes.js';
import { selected, selectedForMeta, selection } from '../resource-selection.js';
import { changeAttribute } from './attribute-change.js';

const RESOURCES: Owners = {
  grammar: (until) => selection({ until }),
  resolve: (session, words) => selected(session, words),
};
const META_OWNERS: Owners = {
  ...RESOURCES,
  resolve: (session, words, assigned) =>
    assigned === undefined ? selected(session, words) : selectedForMeta(session, words, assigned),
};
const PARAMETER: Expectation = { title: '<param>', complete: (sources) => sources.attributes('instance_attributes') };
const META_ATTRIBUTE: Expectation = { title: '<attr>', complete: (sources) => sources.attributes('meta_attributes') };

/** @param kind the options of crm_resource for that set */
const inSet = (set: string, ...kind: readonly string[]): Pick<AttributeCommand, 'query' | 'change'> => ({
  query: (id, name) => ['crm_resource', ...kind, '--resource', id, '--get-parameter', name],
  change: (session, ids, name, value) => changeAttribute(session, { set, name }, new Map(ids.map((id) => [id, value]))),
});

export const PARAM: Command = attributeCommand({
  name: 'param',
  summary: 'Set, delete or show a parameter of resources',
  examples: ['param vip set ip 10.0.0.9', 'param vip show ip', 'param vip delete nic'],
  skill: 'administrator',
  owners: RESOURCES,
  attribute: PARAMETER,
  set: 'instance_attributes',
  ...inSet('instance_attributes'),
});

export const META: Command = attributeCommand({
  name: 'meta',
  summary: 'Set, delete or show a meta-attribute of resources',
  help: 'For a cloned resource, applies to the clone unless the resource itself already has the attribute.',
  examples: ['meta vip set priority 10', 'meta vip show target-role'],
  skill: 'administrator',
  owners: META_OWNERS,
  attribute: META_ATTRIBUTE,
  set: 'meta_attributes',
  ...inSet('meta_attributes', '--meta'),
});

export const UTILIZATION: Command = attributeCommand({
  name: 'utilization',
  summary: 'Set, delete or show a utilization attribute of resources',
  examples: ['utilization vm1 set memory 4096', 'utilization vm1 show memory'],
  skill: 'administrator',
  owners: RESOURCES,
  attribute: { title: '<attr>', complete: (sources) => sources.attributes('utilization') },
  ...inSet('utilization', '--utilization'),
});
