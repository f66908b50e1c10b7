import type { Consequence } from '../../../daemon/simulation/audit.js';
import { either, list, maybe, number, object, oneOf, text } from '../../answer/shape.js';
import { flags } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { currentCib } from '../schedule.js';

const RESOURCES = list('resource', text());
const SHIFTS = list('resource', object({ resource: text(), from: list('node', text()), to: list('node', text()) }));

const FAILURE = either(
  object({ kind: oneOf(['node']), node: text() }),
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
  summary: 'Audit the cluster for single points of failure',
  help: 'Simulates the failure of each node and the permanent local failure of each active resource, one at a time, gives its verdict, and lists the resources that would stop, be promoted elsewhere, lose instances or move. For a failed node it also predicts the downtime of each recovered resource. `nodes` or `resources` limits the audit to those. The command fails if any resource would go down, or if the ordering constraints have a cycle. Each failure costs one scheduler run.',
  examples: ['audit', 'audit nodes'],
  grammar: flags('nodes', 'resources'),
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
      promoted: { ...SHIFTS, about: 'Resources whose promoted instances would be on other nodes' },
      moved: SHIFTS,
      fenced: list('node', text()),
      stalled: maybe(text('Why the recovery would not complete')),
      downtime: list('resource', DOWNTIME, 'Empty unless a node fails'),
      detection: maybe(number('Seconds until a failure counts, if the monitor has max-fail-ignore')),
    }),
  ),
  async run(given, session) {
    const [cib, { audit, auditSummary, consequenceText, existingFaults, isHarmful }, { localAuditOptions }] =
      await Promise.all([
        currentCib(session),
        import('../../../daemon/simulation/audit.js'),
        import('../../../tools/health/report.js'),
      ]);
    const isText = session.options.format === 'text';
    const progress = session.isOnTerminal ? session.console.progress : undefined;
    const faults = existingFaults(cib, session.now().getTime());
    for (const fault of faults) session.say('error', fault);
    const consequences: Consequence[] = [];
    const all = given.size === 0;
    const request = { nodes: all || given.has('nodes'), resources: all || given.has('resources') };
    for (const each of audit(cib, { ...request, ...(await localAuditOptions(session, cib)) })) {
      consequences.push(each);
      progress?.(`${consequences.length} simulated`);
    }
    progress?.('');
    if (isText) {
      const harmfulFirst = consequences.toSorted((a, b) => Number(isHarmful(b)) - Number(isHarmful(a)));
      session.console.out(auditSummary(consequences, faults) + harmfulFirst.map(consequenceText).join(''));
    }
    const failed = faults.length > 0 || consequences.some(isHarmful);
    return { failed, ...(isText ? {} : { value: consequences }) };
  },
});
