import { TRIAL_STATES, VERDICTS } from '../../lib/outcome/outcome.js';
import { flag, list, maybe, named, number, object, oneOf, type Shape, text } from '../answer/shape.js';

const ACTION = named('actionResult', () =>
  object({
    resource: text(),
    node: text(),
    action: text('start, stop, monitor, probe …'),
    interval: number('Milliseconds'),
    took: number('Milliseconds'),
    failed: flag(),
    result: text('With the exit reason'),
    output: maybe(list('line', text(), "The last lines of a failed agent's output, or of the unit's journal")),
    unavailable: maybe(text('Why the output could not be read')),
  }),
);

const actions = (about: string): Shape => list('action', ACTION, about);

export const OUTCOME_OUTPUT: Shape = object(
  {
    verdict: oneOf(VERDICTS),
    revision: maybe(text('Of the change, as in `cib log`')),
    actions: actions('In the order in which they ended'),
    failures: actions('The failures that count against the change'),
    problems: list('problem', text(), 'What does not run, or what the cluster is still waiting for'),
    deviations: list('deviation', text(), 'Other differences from the plan, and what else happened meanwhile'),
    found: maybe(
      list('state', text(), 'After a cleanup or refresh: what the probes found, if the cluster had recorded otherwise'),
    ),
    outages: maybe(
      list('resource', text(), 'If the change itself has worked: what `apply` wants running, and is down'),
    ),
    fenced: maybe(list('node', text(), 'The nodes that were fenced meanwhile')),
    earlierFailures: actions('Not counted'),
    unrelatedFailures: actions('Not counted'),
    undo: maybe(text('The command that undoes a change that has failed')),
    trial: maybe(
      object({
        state: oneOf(TRIAL_STATES, 'A pending trial is left to the cluster'),
        recovered: maybe(flag('After a rollback: what ran before the change runs again')),
        actions: maybe(actions('Those of the recovery')),
        kept: maybe(list('part', text(), 'What later changes have kept in place')),
        cleaned: maybe(actions('The failures that were cleaned up')),
        fenced: maybe(list('node', text(), 'The nodes that were fenced since the change')),
        problems: list('problem', text()),
      }),
    ),
  },
  'What the cluster did about the change, with --follow, --rollback-on-failure or --wait',
);
