import type { Expectation } from '../../grammar/expectation.js';
import type { Command } from '../../level.js';
import { attributeCommand, type Owners, type ToolLine } from '../attributes.js';
import { selected, selectedForMeta, selection } from '../resource-selection.js';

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

/** crm_resource arguments for a kind of attribute. */
const resourceLines = (...kind: readonly string[]): Record<string, ToolLine> => ({
  set: (id, name, value) => [...kind, '--resource', id, '--set-parameter', name, '--parameter-value', value],
  delete: (id, name) => [...kind, '--resource', id, '--delete-parameter', name],
  show: (id, name) => [...kind, '--resource', id, '--get-parameter', name],
});

export const PARAM: Command = attributeCommand({
  name: 'param',
  summary: 'Set, delete or show a parameter of resources',
  examples: ['param vip set ip 10.0.0.9', 'param vip show ip', 'param vip delete nic'],
  skill: 'administrator',
  owners: RESOURCES,
  attribute: PARAMETER,
  set: 'instance_attributes',
  tool: 'crm_resource',
  lines: resourceLines(),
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
  tool: 'crm_resource',
  lines: resourceLines('--meta'),
});

export const UTILIZATION: Command = attributeCommand({
  name: 'utilization',
  summary: 'Set, delete or show a utilization attribute of resources',
  examples: ['utilization vm1 set memory 4096', 'utilization vm1 show memory'],
  skill: 'administrator',
  owners: RESOURCES,
  attribute: { title: '<attr>', complete: (sources) => sources.attributes('utilization') },
  tool: 'crm_resource',
  lines: resourceLines('--utilization'),
});
