import type { Source } from '../../../cib/cluster/model/score-trace.js';
import type { Wait } from '../../../cib/cluster/waits/wait.js';
import { describing, flag, list, maybe, number, object, oneOf, text, type ValueOf } from '../../shape/shape.js';
import { SERVICE_STATES } from '../states.js';

export type Part = ValueOf<typeof PART>;
const PART = object({
  source: describing<Source>(text('Source of the score')),
  score: number(),
  id: maybe(text('ID of the constraint or its rule, or of the ticket or attribute')),
  other: maybe(text('The other resource of a colocation')),
  text: text(),
});

/** The current and next state of a primitive or instance. */
export type Standing = ValueOf<typeof PRIMITIVE_STATE>;
const PRIMITIVE_STATE = object({
  resource: text(),
  managed: flag(),
  activeOn: list('node', text()),
  role: text(),
  next: maybe(object({ node: text(), role: text() })),
  failures: list('failure', text(), 'Failures on the current node'),
  // `cause` replaces a reason that misleads.
  actions: list(
    'action',
    object({ task: text(), node: maybe(text()), reason: maybe(text()), cause: maybe(text()) }),
    'Scheduled actions',
  ),
});

/** A node's score for the resource's representative primitive. */
export type NodeAccount = ValueOf<typeof NODE_SCORE>;
const NODE_SCORE = object({
  node: text(),
  resource: text('The primitive that determines the placement'),
  active: flag(),
  chosen: flag(),
  score: maybe(number('Absent if the node was never allowed')),
  contributions: list('part', PART),
  unavailable: list('reason', text(), 'Node states that prevent running resources'),
  promotion: maybe(object({ score: number(), contributions: list('part', PART) })),
});

const WAIT = describing<Wait>(
  object({
    kind: text(),
    subject: text(),
    node: maybe(text()),
    resource: maybe(text()),
    task: maybe(text()),
    since: maybe(text('ISO 8601')),
    elapsedSeconds: maybe(number()),
    deadline: maybe(text('ISO 8601')),
    timeoutSeconds: maybe(number()),
    detail: text(),
    remedy: text('How to end the wait'),
  }),
);

/** The last lines of a failed or slow operation of the resource, or of one that keeps it from running. */
export type OperationOutput = ValueOf<typeof OUTPUT>;
const OUTPUT = object({
  resource: text(),
  operation: text(),
  target: maybe(text('The node that was to be fenced or unfenced; the resource is then the fence device')),
  nodes: list('node', text(), 'The nodes with this output'),
  state: oneOf(['failed', 'running']),
  time: text('ISO 8601'),
  result: maybe(text('Only if the CIB does not have the failure')),
  lines: list('line', text()),
  unavailable: maybe(text('Why there are no lines')),
});

type ObstacleKind =
  | 'target-role'
  | 'unmanaged'
  | 'maintenance'
  | 'blocked'
  /** Its stop is blocked by an unmanaged resource or an ordering, or its node cannot be fenced. */
  | 'held'
  | 'stop-all-resources'
  | 'quorum'
  /** A failure bans it from all nodes. */
  | 'fatal'
  /** No device can fence a node that it waits for. */
  | 'unfenceable'
  | 'no-fencing-device'
  | 'removed'
  | 'ticket'
  | 'ordering'
  | 'fencing'
  /** A node that is joining may run it already. */
  | 'joining'
  /** A scheduler safeguard blocks the resource; see `blocksOf`. */
  | 'safeguard'
  /** A promotable clone runs, and no instance will be promoted. */
  | 'unpromoted'
  /** The instance on the requested node will not be promoted. */
  | 'replica'
  | 'no-node';

export type Obstacle = ValueOf<typeof OBSTACLE>;
const OBSTACLE = object({ kind: describing<ObstacleKind>(text()), resource: maybe(text()), text: text() });

/** One resource depends on another. */
export type Link = ValueOf<typeof LINK>;
const LINK = object({
  resource: text(),
  other: text('The resource that it depends on'),
  constraint: maybe(text()),
  text: text(),
  reasons: list('reason', text()),
});

export interface Remedy extends ValueOf<typeof REMEDY> {
  /** Each of `commands` without the program name, for a front end that runs them itself. */
  readonly arguments?: readonly string[];
}
const REMEDY = object({
  change: text('The smallest safe change found that alters the placement'),
  repair: maybe(text('What to do outside the cluster first')),
  command: text('A line for sh that applies the change'),
  commands: list('command', text(), 'The same, one command each'),
  result: text('The expected result'),
  cost: list('effect', text(), 'What the change would do to other resources'),
  isRoutine: maybe(flag('It only ends a temporary state, such as a stop, a move, a standby or failures')),
});

/** One error of an operation, with all the nodes that have it. */
export type Failure = ValueOf<typeof FAILURE>;
const FAILURE = object({
  resource: text(),
  operation: text(),
  nodes: list('node', text()),
  error: text("The agent's own message, or else the result"),
  time: maybe(text('Of the latest; ISO 8601')),
  failCount: number('The sum for these nodes; INFINITY is 1000000'),
  threshold: maybe(number('The migration-threshold, if a fail count has reached it')),
  isCause: flag('It keeps the resource from running'),
});

export type LastChange = ValueOf<typeof LAST_CHANGE>;
const LAST_CHANGE = object({
  revision: text(),
  time: text('ISO 8601'),
  user: text(),
  command: text(),
  comment: maybe(text()),
  edits: list('edit', text()),
  isCause: flag('It triggered the outage. Otherwise it is only the last change of the resource'),
});

const TRIGGER = object(
  {
    kind: text('As in the cause of `history why`'),
    time: text('ISO 8601'),
    text: text(),
    node: maybe(text()),
    resource: maybe(text('The resource that failed')),
    operation: maybe(text('The operation that failed')),
    revision: maybe(text('Of a commit or rollback')),
    chain: list('link', text(), 'From the trigger to this resource'),
  },
  'The event with which the outage began, by the event log',
);

export type SettingAuthor = ValueOf<typeof AUTHOR>;
const AUTHOR = object({
  id: text('Of the constraint or setting'),
  revision: text(),
  time: text('ISO 8601'),
  user: text(),
  command: text(),
  comment: maybe(text()),
});

/** The reasons for a resource's placement, as data for text or JSON output. */
export type Explanation = ValueOf<typeof EXPLANATION>;
export const EXPLANATION = object({
  resource: text(),
  kind: oneOf(['primitive', 'group', 'clone', 'bundle']),
  node: maybe(text('The requested node')),
  state: oneOf(SERVICE_STATES, 'As in `get services`'),
  unseen: maybe(list('node', text(), 'If the state is unknown: where it may be running')),
  runs: flag('Whether it will run on the requested node, or on any node if none was given'),
  causes: list('cause', text(), 'Why it will not run, the root cause first'),
  reasons: list('reason', text(), 'The causes and obstacles, without those that `failures` has'),
  failures: list('failure', FAILURE, 'Its own, and those that keep its dependencies from running'),
  missing: list('resource', text(), 'Its primitives that should run, or have a promoted instance, and do not'),
  since: maybe(
    object({ time: text('ISO 8601'), isExact: flag('Otherwise it was down by then') }, 'When it went down or stopped'),
  ),
  trigger: maybe(TRIGGER),
  change: maybe(LAST_CHANGE),
  settings: maybe(list('id', text(), 'The constraints and settings among the causes')),
  authors: maybe(list('author', AUTHOR, 'The last change of each constraint or setting among the causes')),
  staged: maybe(flag('The answer is for the staged edits')),
  standings: list('standing', PRIMITIVE_STATE, 'State of each primitive'),
  nodes: list('node', NODE_SCORE, 'Allocation score of each node'),
  placement: maybe(list('line', text(), 'What keeps it on its node')),
  tie: maybe(text('How a tie between equal scores was broken')),
  obstacles: list('obstacle', OBSTACLE),
  waits: maybe(list('wait', WAIT, 'Its running operations, or what its actions are waiting for')),
  chain: list('link', LINK, 'Dependencies, nearest first'),
  // A front end adds these two from the nodes' logs.
  tolerance: maybe(list('line', text(), 'Monitors with max-fail-ignore, and their latest ignored failures')),
  outputs: maybe(list('output', OUTPUT, 'The last lines of failed and slow operations')),
  // For a healthy resource, only if a node was given.
  remedy: maybe(describing<Remedy>(REMEDY)),
});
