import { fromSources } from '../../grammar/expectation.js';
import type { Command } from '../../level.js';
import { NODE } from '../arguments.js';
import { attributeCommand, oneOwner, type Query } from '../attributes.js';
import { changePermanent, changeTransient } from './attribute-change.js';

/** The arguments of crm_attribute that show a node attribute of a section. */
const query =
  (section: 'nodes' | 'status', ...kind: readonly string[]): Query =>
  (node, name) => ['crm_attribute', ...kind, '-G', '-t', section, '-N', node, '-n', name];

const namesIn = (set: 'instance_attributes' | 'utilization') =>
  fromSources('<attr>', (sources) => sources.nodeAttributes(set));
const commonFields = { owners: oneOwner(NODE), attribute: namesIn('instance_attributes') };

export const ATTRIBUTE: Command = attributeCommand({
  ...commonFields,
  name: 'attribute',
  summary: 'Set, delete or show an attribute of a node',
  examples: ['attribute alpha set rack 4', 'attribute alpha show rack'],
  query: query('nodes'),
  change: (session, [node = ''], name, value) => changePermanent(session, node, name, value),
});

export const UTILIZATION: Command = attributeCommand({
  ...commonFields,
  attribute: namesIn('utilization'),
  name: 'utilization',
  summary: 'Set, delete or show a utilization attribute of a node',
  examples: ['utilization alpha set memory 16384'],
  query: query('nodes', '-z'),
  change: (session, [node = ''], name, value) => changePermanent(session, node, name, value, 'utilization'),
});

export const STATUS_ATTR: Command = attributeCommand({
  ...commonFields,
  name: 'status-attr',
  summary: 'Set, delete or show a transient node attribute',
  examples: ['status-attr alpha set pingd 1000', 'status-attr alpha show pingd'],
  query: query('status'),
  change: (session, [node = ''], name, value) => changeTransient(session, node, new Map([[name, value]])),
});
