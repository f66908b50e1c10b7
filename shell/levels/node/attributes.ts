import { fromSources } from '../../grammar/expectation.js';
import type { Command } from '../../level.js';
import { NODE } from '../arguments.js';
import { attributeCommand, oneOwner, type ToolLine } from '../attributes.js';

/** crm_attribute arguments for the node attributes of a section. */
const nodeLines = (section: 'nodes' | 'status', ...kind: readonly string[]): Record<string, ToolLine> => {
  const where = (node: string, name: string) => ['-t', section, '-N', node, '-n', name];
  return {
    set: (node, name, value) => [...kind, ...where(node, name), '-v', value],
    delete: (node, name) => [...kind, '-D', ...where(node, name)],
    show: (node, name) => [...kind, '-G', ...where(node, name)],
  };
};

const namesIn = (set: 'instance_attributes' | 'utilization') =>
  fromSources('<attr>', (sources) => sources.nodeAttributes(set));
const commonFields = { owners: oneOwner(NODE), attribute: namesIn('instance_attributes'), tool: 'crm_attribute' };

export const ATTRIBUTE: Command = attributeCommand({
  ...commonFields,
  name: 'attribute',
  summary: 'Set, delete or show an attribute of a node',
  examples: ['attribute alpha set rack 4', 'attribute alpha show rack'],
  lines: nodeLines('nodes'),
});

export const UTILIZATION: Command = attributeCommand({
  ...commonFields,
  attribute: namesIn('utilization'),
  name: 'utilization',
  summary: 'Set, delete or show a utilization attribute of a node',
  examples: ['utilization alpha set memory 16384'],
  lines: nodeLines('nodes', '-z'),
});

export const STATUS_ATTR: Command = attributeCommand({
  ...commonFields,
  name: 'status-attr',
  summary: 'Set, delete or show a transient node attribute',
  examples: ['status-attr alpha set pingd 1000', 'status-attr alpha show pingd'],
  lines: nodeLines('status'),
});
