/** The result of `describe`. */

import { OBJECT_KINDS } from '../../lib/editing/objects.js';
import type { Dependency } from '../../lib/scheduler/dependencies/dependencies.js';
import { REPLICA } from '../../lib/services/replicas.js';
import { describing, flag, list, maybe, number, object, oneOf, orNull, text } from '../../lib/shape/shape.js';
import type { Row } from '../../lib/status/rows/columns.js';
import { tableShape } from '../levels/root/get.js';

const ORIGINS = [
  'own',
  'template',
  'group',
  'clone',
  'bundle',
  'default',
  'reference',
  'transient',
  'scheduler',
  'agent',
] as const;

const OTHER_KINDS = OBJECT_KINDS.filter(({ section }) => !['resources', 'nodes', 'tags'].includes(section)).map(
  ({ name }) => name,
);

const DEPENDENCY = describing<Dependency>(
  object({
    dependent: text(),
    needs: text('A resource or ticket'),
    kind: text('group, order, colocation, anti-colocation, ticket, container or connection'),
    mandatory: flag(),
    source: maybe(text('The constraint, group or remote node')),
    via: maybe(text('The tag or template that the constraint names')),
    role: maybe(text('The role or action of the needed resource')),
    dependentRole: maybe(text('The role or action of the dependent')),
    anyOf: maybe(flag('Another member of the set, or another instance, can take its place')),
  }),
);

export const SETTING = object({
  section: text('params, meta, utilization, attributes, or op with the action'),
  name: text(),
  value: orNull(text('Null if no rule that sets it applies')),
  origin: oneOf(ORIGINS),
  from: maybe(text('The object that defines it')),
  rule: maybe(text('The rule under which it is defined')),
  varies: flag('It differs at other times or on other nodes'),
});

const IS_DOWN = maybe(flag('It lacks a member or its promoted instance'));

export const DESCRIPTION = object({
  id: text(),
  kind: oneOf(['primitive', 'group', 'clone', 'bundle', 'node', 'tag', 'template', ...OTHER_KINDS]),
  type: maybe(text('The agent, or the type of the node')),
  parent: maybe(text('Its group, clone or bundle')),
  description: maybe(text()),
  definition: maybe(text('In crm syntax; only for a constraint and other objects without a state')),
  at: maybe(text('The time of --at: ISO 8601, in UTC')),
  staged: maybe(flag('It includes the staged edits')),
  state: text('As in `get services` or `get nodes`; otherwise configured'),
  isDown: IS_DOWN,
  dc: maybe(flag('The node is the Designated Controller')),
  nodes: list('node', text(), 'Where the resource is active'),
  promoted: list('node', text()),
  replicas: maybe(list('replica', REPLICA, 'As ocf:metronome:PostgreSQL reports them')),
  holds: list('hold', text(), 'As in `get services`'),
  members: list(
    'member',
    object({ id: text(), state: text(), isDown: IS_DOWN }),
    'Its primitives, the members of a tag, the users of a template, the resources of a constraint, or the services on the node',
  ),
  tags: list('tag', text()),
  settings: list('setting', SETTING),
  locations: list(
    'location',
    object({
      id: text('The constraint or rule'),
      resource: text(),
      node: text(),
      score: number(),
      role: maybe(text()),
      expires: maybe(text('The end of a move or ban: ISO 8601, in UTC')),
    }),
    'The location scores in effect',
  ),
  unmatchedRules: maybe(list('rule', text(), 'Its location rules that match no node')),
  fencingLevels: maybe(
    list(
      'level',
      object({ target: text(), index: number(), devices: list('device', text()) }),
      'The levels that fence the node, or use the device',
    ),
  ),
  needs: list('dependency', DEPENDENCY),
  indirectNeeds: maybe(
    list('id', text(), 'The resources and tickets that its mandatory dependencies need, to any depth'),
  ),
  neededBy: list('dependency', DEPENDENCY),
  stopsWith: list(
    'service',
    object({ service: text(), whole: flag('All of its primitives'), resources: list('resource', text()) }),
    'What may stop with it, through any number of mandatory dependencies',
  ),
  failures: describing<readonly Row<'failures'>[]>(tableShape('failures')),
  lastFencing: maybe(
    object(
      {
        time: text('ISO 8601, in UTC'),
        action: text(),
        delegate: maybe(text('The node that carried it out')),
        device: maybe(text()),
      },
      'The last successful fencing of a node that the running cluster remembers',
    ),
  ),
  changes: maybe(
    list(
      'change',
      object({
        revision: text(),
        time: text('ISO 8601, in UTC'),
        user: text(),
        command: text(),
        comment: maybe(text()),
      }),
      'Newest first; absent without a journal',
    ),
  ),
});
