/** The results of the analysis. Times are ISO 8601; durations are seconds. */
import { flag, list, maybe, number, object, oneOf, text, type ValueOf } from '../../shape/shape.js';

const CAUSE_KINDS = [
  'node-lost',
  'failure',
  'commit',
  'rollback',
  'time',
  'attribute',
  'join',
  'shutdown',
  'fencing',
  'quorum',
  'ticket',
  'cleanup',
  'maintenance',
  'restart',
  'unknown',
] as const;

/**
 * `recovery`: a monitor found the resource running again, although the cluster had not started it. `fencing`: the
 * subject is a node. `start`: its first start failed.
 */
const CHANGES = ['stop', 'move', 'restart', 'demotion', 'migration', 'recovery', 'fencing', 'start'] as const;

const CAUSE_FIELDS = {
  kind: oneOf(CAUSE_KINDS),
  time: text('ISO 8601'),
  text: text(),
  node: maybe(text()),
  resource: maybe(text('The resource that failed')),
  operation: maybe(text('The operation that failed')),
  revision: maybe(text('Of a commit or rollback')),
  user: maybe(text('Author of a commit')),
  comment: maybe(text('Comment of a commit')),
};

export type Cause = ValueOf<typeof CAUSE>;
const CAUSE = object(CAUSE_FIELDS, 'The first cause');

export type OtherCause = ValueOf<typeof OTHER_CAUSE>;
const OTHER_CAUSE = object({
  ...CAUSE_FIELDS,
  sufficient: flag('It would have caused the interruption without the first cause; otherwise both were necessary'),
});

export type Downtime = ValueOf<typeof DOWNTIME>;
const DOWNTIME = object(
  {
    seconds: number('From detection, or the beginning of the stop, to the end of the start or promotion'),
    detection: maybe(number('Upper bound of the seconds before detection; absent if unknown')),
    unconfirmed: maybe(number('The part of seconds in which a lost node may still have served')),
    atLeast: number('Lower bound of the whole downtime'),
    atMost: maybe(number('Upper bound of the whole downtime; absent if unknown')),
    fencing: number(),
    waiting: number(),
    agents: number(),
    slowest: object({ text: text(), seconds: number() }),
  },
  'Absent until the interruption has ended, and if the service stayed available',
);

export type FailureOutput = ValueOf<typeof OUTPUT>;
const OUTPUT = object({ resource: text(), operation: text(), node: text(), lines: list('line', text()) });

/** One resource ceased to run, or to be promoted, on a node. */
export type Interruption = ValueOf<typeof INTERRUPTION>;
export const INTERRUPTION = object({
  resource: text('For a fencing, the node'),
  service: maybe(text('The top-level resource that it belonged to')),
  change: oneOf(CHANGES),
  from: text('Node'),
  to: maybe(text('Node on which it was started or promoted next')),
  start: text('ISO 8601'),
  end: maybe(text('ISO 8601')),
  partial: flag('Another instance kept running, so it concerns only this one'),
  deleted: flag('The resource, or its promoted role, was removed from the configuration'),
  disabled: maybe(flag('It has not come back, and is now stopped on purpose')),
  renamedTo: maybe(text('Its new id, if it was renamed while it was down, or deleted by a rename')),
  cause: CAUSE,
  otherCauses: list('cause', OTHER_CAUSE),
  chain: list('link', text(), 'From the cause to this resource'),
  placement: list('line', text(), 'Why the new node was chosen'),
  downtime: maybe(DOWNTIME),
  gaps: list('gap', text(), 'What the evidence does not show'),
  // Incidents omit it, since the web UI shows them to more users.
  outputs: maybe(list('output', OUTPUT, 'The last lines of the failed operations; only from `history why`')),
});

/** A fencing action, or an operation of an agent. */
export type Step = ValueOf<typeof STEP>;
const STEP = object({
  kind: oneOf(['fencing', 'operation']),
  node: text(),
  action: maybe(text('Of an operation: start, stop, probe and so on')),
  resource: maybe(text('Of an operation')),
  text: text(),
  start: text('ISO 8601'),
  end: text('ISO 8601'),
  failed: flag(),
});

/** The interruptions of service that have one first cause, and those of the attempts to repair such a service. */
export type Incident = ValueOf<typeof INCIDENT>;
export const INCIDENT = object({
  start: text('ISO 8601'),
  end: maybe(text('Absent while a resource is still down')),
  cause: CAUSE,
  planned: flag("It followed an operator's action or the configuration, and nothing failed"),
  interruptions: list('interruption', INTERRUPTION),
  steps: list('step', STEP),
});

export const timeText = (milliseconds: number): string => new Date(milliseconds).toISOString();
