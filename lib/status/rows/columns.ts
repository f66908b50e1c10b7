/** The columns of `crm get`. They give the type of a row, its JSON schema, the order of the text and the help. */

import { hasSubject } from '../../services/obstacle-labels.js';
import { SERVICE_ACTIVITIES, SERVICE_STATES, stateWord } from '../../services/states.js';

export interface Column {
  readonly type: 'text' | 'number' | 'flag';
  readonly about: string;
  readonly values?: readonly string[];
  readonly isNullable?: true;
}

const text = (about: string) => ({ type: 'text', about }) as const;
const number = (about: string) => ({ type: 'number', about }) as const;
const flag = (about: string) => ({ type: 'flag', about }) as const;
const oneOf = (values: readonly string[], about: string) => ({ type: 'text', values, about }) as const;
const orNull = <Plain extends Column>(column: Plain) => ({ ...column, isNullable: true }) as const;

interface ServiceFacts {
  readonly state: string;
  readonly activity?: string | null | undefined;
  /** It lacks a member or its primary. */
  readonly isDown?: boolean | undefined;
}

/** For people. An activity replaces the state, unless that is a failure. */
export function shownState({ state, activity, isDown }: ServiceFacts, holds: readonly string[]): string {
  if (!activity) return state === 'running' && hasSubject(holds, 'stop') ? PARTLY_STOPPED : stateWord(state, isDown);
  return ['multi-active', 'failed', 'unreachable'].includes(state) ? `${state}, ${activity}` : activity;
}

/** It runs as configured, but a member is disabled. */
export const PARTLY_STOPPED = 'partly stopped';

/** Scripts address columns by position, so add new ones only at the end. */
export const COLUMNS = {
  resources: {
    id: text('The primitive; with :N in a globally unique clone'),
    role: text('Started, Promoted, Unpromoted, Stopped, or a change such as Starting'),
    node: orNull(text('In a bundle, the node that runs the container')),
    failed: flag('It has failed, and is not recovered yet'),
    state: oneOf(
      ['active', 'changing', 'stopping', 'failed', 'unreachable', 'stopped'],
      'Only active is known to work',
    ),
    managed: flag('The cluster may start and stop it'),
    target_role: orNull(text('The configured target-role')),
    parent: orNull(text('Its group, clone or bundle')),
    agent: text('class:provider:type'),
  },
  nodes: {
    name: text('The name of the node'),
    state: oneOf(['unclean', 'pending', 'offline', 'maintenance', 'standby', 'online'], 'The first that applies'),
    online: flag('Also true in standby and in maintenance'),
    standby: flag('It may run no resources'),
    maintenance: flag('Its resources are unmanaged'),
    dc: flag('It is the Designated Controller'),
    type: oneOf(['cluster', 'remote', 'guest'], 'A cluster node, or a kind of Pacemaker Remote node'),
    resources: number('The number of instances on it'),
    id: text('The node id'),
    health: oneOf(['red', 'yellow', 'green'], 'From its #health attributes; green without a node-health-strategy'),
    quorate: flag('It is online, in a partition with quorum'),
    held: flag('It is offline because fencing-loop-limit keeps it out of the cluster'),
  },
  failures: {
    resource: text('The primitive'),
    node: text('Where the operation ran'),
    operation: text('Such as start or monitor'),
    interval_ms: number('0 unless the operation recurs'),
    fail_count: number('Of the resource on that node; INFINITY is 1000000'),
    time: orNull(text('ISO 8601, in UTC')),
    exit_code: number("The agent's exit status"),
    result: text('The meaning of the exit status, or why there is none'),
    reason: orNull(text("The agent's own message")),
  },
  attributes: {
    node: text('The name of the node'),
    name: text('The name of the attribute'),
    lifetime: oneOf(['forever', 'reboot'], 'Permanent or transient'),
    value: text('The value in effect'),
  },
  constraints: {
    id: text('The constraint'),
    type: oneOf(['location', 'colocation', 'order', 'ticket'], 'The type of constraint'),
    resource: text('The dependent resource, tag or template, or a /pattern/'),
    role: orNull(text('Its role or, in an order, its action')),
    target: orNull(text('The node, the ticket, or the resource that it is placed with or ordered after')),
    target_role: orNull(text('The role or action of that resource')),
    score: orNull(number('INFINITY is 1000000')),
    kind: orNull(text('The kind of an order, or the loss-policy of a ticket')),
    set: orNull(number('The position of its resource set, from 1')),
    rule: orNull(text('The id of the rule under which a location applies')),
    expires: orNull(text('The end of a move or ban: ISO 8601, in UTC')),
  },
  tickets: {
    id: text('The ticket'),
    granted: flag('This site has it'),
    standby: flag('Its resources must stop, although it may be granted'),
    last_granted: orNull(text('ISO 8601, in UTC')),
  },
  services: {
    id: text('The top-level resource'),
    state: oneOf(
      SERVICE_STATES,
      'multi-active: it is active, or promoted, on more nodes than allowed; unknown: this partition has no quorum, and it may run in another; down: it should run, but does not; degraded: it lacks a member, a promoted instance, or an instance that its failures or a dependency keep off a node; stopped: as configured',
    ),
    nodes: orNull(text('Where it is active, separated by commas')),
    promoted: orNull(text('Where it is promoted')),
    failures: number('The number of its rows in `get failures`'),
    holds: orNull(
      text(
        'Separated by commas: needs:ID (a dependency that is stopped, not promoted, or missing on a node), stop, demote, maintenance, unmanaged or blocked (with :MEMBER if not for all), secret:NODE (its secret is missing or outdated), threshold:NODE (migration-threshold reached), ban:NODE, ban-promoted:NODE, move:NODE, ticket:ID, stop-all-resources',
      ),
    ),
    activity: orNull(
      oneOf(
        SERVICE_ACTIVITIES,
        'What the cluster is doing, unless the state is running or stopped. Absent if it does nothing, in a shadow copy, and for users whom ACLs restrict',
      ),
    ),
    unmonitored: orNull(text('Its primitives without a monitor, whose crash goes unnoticed, separated by commas')),
    missing: orNull(
      text(
        'Its primitives that should run, or have a promoted instance, and do not, separated by commas. With any, the service counts as down, and the text for a terminal says so',
      ),
    ),
    since: orNull(
      text(
        'Since when it has run on its nodes, or been promoted there: the last start or promotion. After a refresh, the probe that found it. ISO 8601, in UTC',
      ),
    ),
  },
  operations: {
    resource: text('The primitive'),
    operation: text('Such as start or monitor'),
    role: orNull(text('The role that it is limited to')),
    interval_ms: number('0 unless the operation recurs'),
    timeout_ms: number('The timeout in effect: its own, or a default'),
    enabled: flag('The cluster runs it'),
    id: text('The id of the operation, which may belong to a template'),
  },
} satisfies Record<string, Record<string, Column>>;

export type TableName = keyof typeof COLUMNS;

export type Cell = string | number | boolean | null;

type CellOf<Of> =
  | (Of extends { type: 'number' } ? number : Of extends { type: 'flag' } ? boolean : string)
  | (Of extends { isNullable: true } ? null : never);

export type Row<Name extends TableName> = {
  readonly [Key in keyof (typeof COLUMNS)[Name]]: CellOf<(typeof COLUMNS)[Name][Key]>;
};

/**
 * The value of a time column.
 * @param seconds since 1970; 0 or less if the time is unknown
 */
export function timeCell(seconds: number): string | null {
  // `toJSON` gives null for a time that is out of range.
  const text: string | null = seconds > 0 ? new Date(seconds * 1000).toJSON() : null;
  return text?.replace('.000Z', 'Z') ?? null;
}
