import type { Consequence } from '../../../lib/prediction/audit.js';
import { either, flag, list, maybe, number, object, oneOf, text } from '../../../lib/shape/shape.js';
import { flags } from '../../grammar/argument.js';
import { type CommandResult, command } from '../../level.js';
import { stagedCib, warnIfUnreliable } from '../schedule.js';

const RESOURCES = list('resource', text());
const RELOCATIONS = list(
  'resource',
  object({ resource: text(), from: list('node', text()), to: list('node', text()) }),
);

const FAILURE = either(
  object({ kind: oneOf(['node']), node: text() }),
  object({ kind: oneOf(['isolation']), node: text() }),
  object({ kind: oneOf(['resource']), resource: text(), node: text() }),
);

export const DOWNTIME = object({
  resource: text(),
  seconds: number('From the failure until the resource is started or promoted again'),
  detection: number('Seconds'),
  fencing: number('Seconds'),
  recovery: number('Seconds'),
  unrecorded: list('step', text(), 'Steps without a recorded duration, which make the prediction a lower bound'),
});

export const AUDIT = command({
  name: 'audit',
  later: true,
  readsStatus: true,
  summary: 'Audit the cluster for single points of failure',
  help: 'Simulates the failure and the isolation of each node, and the permanent local failure of each active instance, one at a time, until the cluster is idle again. It accounts for quorum and fencing, and includes staged edits. Split brain and lasting outages come first, then the recoveries and the assumptions. `nodes` or `resources` limits the audit to those. `full` lists every consequence, with the predicted downtime of each resource. A warning names the active resources without a monitor, whose crash goes unnoticed.\n\nThe command fails if a failure would cause a lasting outage or run a resource twice, if an enabled resource is already down, if the ordering constraints have a cycle, or if nothing could be simulated. `allow-pinned` accepts the outage of resources that location constraints allow on one node only.',
  examples: ['audit', 'audit nodes full', 'audit allow-pinned'],
  effect: 'inspects',
  grammar: flags('nodes', 'resources', 'full', 'allow-pinned'),
  output: list(
    'consequence',
    object({
      failure: FAILURE,
      down: { ...RESOURCES, about: 'Resources that would have no active instance' },
      fewer: list(
        'clone',
        object({ resource: text(), before: number('Instances'), after: number('Instances') }),
        'Clones that would have fewer instances',
      ),
      unpromoted: { ...RESOURCES, about: 'Resources that would have no promoted instance' },
      unwritable: maybe({
        ...RESOURCES,
        about: 'Databases that, by their agent, would have no primary that can commit',
      }),
      promoted: { ...RELOCATIONS, about: 'Resources whose promoted instances would be on other nodes' },
      moved: RELOCATIONS,
      restarted: list('resource', object({ resource: text(), nodes: list('node', text()) })),
      pinned: { ...RESOURCES, about: 'Those of `down` that location constraints allow on one node only' },
      fenced: list('node', text()),
      unfenced: list('node', text(), 'Nodes that would have to be fenced, and cannot be'),
      losesQuorum: flag('The remaining nodes would have no quorum'),
      losesAllNodes: flag('Fencing or self-fencing would leave no cluster node'),
      twice: list(
        'resource',
        object({ resource: text(), nodes: list('node', text()), cause: text() }),
        'Resources that would run twice',
      ),
      condition: maybe(text('Which result of a race this is; it is the worst one')),
      assumptions: list('assumption', text()),
      stalled: maybe(text('Why the recovery would not complete')),
      downtime: list('resource', DOWNTIME, 'Empty unless a node fails'),
      detection: maybe(number('Seconds until a failure counts, if the monitor has max-fail-ignore')),
    }),
  ),
  async run(given, session): Promise<CommandResult<Consequence[] | string>> {
    const { existingFaults, harmsOnlyPinned, isHarmful, unnoticedCrashes } = await import(
      '../../../lib/prediction/audit.js'
    );
    const { auditDetails, auditSummary, unnoticedText } = await import('../../../lib/prediction/audit-text.js');
    const { fencingWarnings } = await import('../../../lib/prediction/engine/fencing-warnings.js');
    const { timedBaseline } = await import('../../../lib/health/timed-baseline.js');
    const { auditInParallel } = await import('../../../lib/health/parallel-audit.js');
    const baseline = await timedBaseline(session, await stagedCib(session));
    const { present, start } = baseline;
    await warnIfUnreliable(session, await session.cib());
    const isText = session.options.format === 'text';
    const { progress } = session.audience;
    const faults = existingFaults(present, start);
    for (const fault of faults) session.say('error', fault);
    for (const warning of fencingWarnings(start.cluster)) session.say('warning', warning);
    const nodes = given.has('nodes');
    const resources = given.has('resources');
    const options = { nodes: nodes || !resources, isolation: true, resources: resources || !nodes };
    const unnoticed = options.resources ? unnoticedCrashes(start) : [];
    if (unnoticed.length > 0) session.say('warning', unnoticedText(unnoticed));
    const consequences = auditInParallel(baseline, options, (done, total) =>
      progress?.(`${done} of ${total} simulated`),
    );
    progress?.('');
    const summary = auditSummary(consequences, faults, unnoticed);
    if (consequences.length === 0) session.say('error', summary.trimEnd());
    const report = (namesServices: boolean): string =>
      summary + auditDetails(consequences, start.cib, given.has('full'), namesServices);
    const failsAudit = (each: Consequence): boolean =>
      isHarmful(each) && !(given.has('allow-pinned') && harmsOnlyPinned(each));
    const findsHarm = consequences.some(failsAudit);
    if (findsHarm && !isText) session.say('error', summary.trimEnd());
    const failed = faults.length > 0 || consequences.length === 0 || findsHarm;
    if (!isText) return { failed, value: consequences };
    return consequences.length === 0 ? { failed } : { failed, value: report(false), onTerminal: () => report(true) };
  },
});
