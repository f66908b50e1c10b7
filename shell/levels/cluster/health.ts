import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { serviceIndex } from '../../../cib/view/view.js';
import { CODES, type HealthFinding } from '../../../lib/health/codes.js';
import { commandsOf } from '../../../lib/protection/fixes.js';
import { flag, list, maybe, object, oneOf, text } from '../../../lib/shape/shape.js';
import type { Console } from '../../console.js';
import { oneOf as oneWordOf } from '../../grammar/expectation.js';
import { type OptionTable, withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import type { Session } from '../../session.js';
import { DOWNTIME } from '../root/audit.js';

const OPTIONS = {
  local: { flags: ['-l', '--local'], summary: 'check this node only' },
  fix: { flags: ['-f', '--fix'], summary: 'enable pacemaker at boot where it is disabled' },
  drill: { flags: ['--drill'], summary: 'run validate-all for each resource on each node that may take it over' },
  strict: { flags: ['--strict'], summary: 'fail on a warning too' },
  cibOnly: { flags: ['--cib-only'], summary: 'contact no node and no fence device' },
  facts: { flags: ['--facts'], value: 'NAME', summary: 'print the raw facts of this node, named NAME (internal)' },
} as const satisfies OptionTable;

const COMPONENTS = ['hawk2', 'sbd', 'sles16'];

export const HEALTH = command({
  name: 'health',
  summary: 'Check that the cluster is ready to fail over',
  help: `The basic checks cover services, disk space, corosync.conf and the validity of the CIB.\n\nThe readiness check compares timeouts, rehearses fencing without fencing a node, checks that every node can take over, and predicts downtime. Its findings have a code in brackets. On a terminal, it folds members into their service; \`health | cat\` lists them all.\n\nAn error fails the command, and with --strict a warning does too.\n\nWith sbd, it checks only SBD's service, settings and timeouts.`,
  examples: ['health', 'health --strict', 'health --local', 'health --drill'],
  effect: ({ options }) => (options.fix ? 'acts' : 'inspects'),
  grammar: withOptions(OPTIONS, oneWordOf('<component>', COMPONENTS)),
  async run({ options, words: [component] }, session): Promise<CommandResult<HealthFinding[]>> {
    if (component !== undefined && component !== 'sbd') {
      throw new CibError(
        'ENOTSUP',
        `the health of ${component} is not checked here: omit the name to check the cluster`,
      );
    }
    const { healthReport, ownFacts } = await import('../../../lib/health/report.js');
    if (options.facts !== undefined) {
      session.unmaskedConsole.out(`${JSON.stringify(await ownFacts(session, options.facts, options.drill))}\n`);
      return {};
    }
    const progress = (node: string): void => {
      if (session.canAsk) session.say('info', `Checking ${node}`);
    };
    const sbd = component === undefined ? undefined : await import('../../../lib/health/sbd.js');
    if (sbd && options.fix)
      throw new CibError('EINVAL', '--fix does not change SBD: run the fixes that the check prints');
    const sbdSetup = sbd && !options.cibOnly ? await sbd.checkSbdSetup(session, options.local) : [];
    const report = await healthReport(session, { ...options, progress });
    const value = sbd ? [...sbdSetup, ...report.filter(sbd.concernsSbd)] : report;
    const failed = value.some(({ check, state, requested }) =>
      options.strict ? state !== 'ok' && !requested && check !== 'advice' : state === 'error',
    );
    return { value, onTerminal: async () => reportText(await fitted(session, value), session), failed };
  },
  output: list(
    'check',
    object({
      node: maybe(text('Absent for the cluster as a whole')),
      check: text(),
      state: oneOf(['ok', 'warning', 'error']),
      text: text(),
      code: maybe(oneOf(Object.keys(CODES), 'Absent from the basic checks')),
      resource: maybe(text()),
      fix: maybe(text('A command line that clears the finding')),
      inspect: maybe(text('A command line that helps to find the remedy')),
      requested: maybe(flag('The check was left out on request, which does not fail --strict')),
      resources: maybe(list('resource', text(), 'For recovery-blocked: those that would stay down')),
      nodes: maybe(
        list(
          'node',
          text(),
          'For quorum-at-risk and no-failover: those whose failure would cost the others their quorum',
        ),
      ),
      downtime: maybe(DOWNTIME),
    }),
  ),
  render: { text: reportText },
});

function reportText(findings: readonly HealthFinding[], { console }: Session): string {
  return findings.map((each) => findingText(each, console)).join('');
}

/** Names services, and shortens a report that may not fit. Most findings take two rows. */
async function fitted(session: Session, findings: HealthFinding[]): Promise<HealthFinding[]> {
  const isLong = 2 * findings.length > (session.console.rows ?? 0);
  if (!findings.some(({ resource }) => resource)) return findings;
  const reply = await (await session.cib()).call({ operation: 'query' }).catch(ignoreCibError);
  if (!reply?.output) return findings;
  return (await import('../../../lib/health/fold.js')).foldFindings(findings, serviceIndex(reply.output), isLong);
}

function findingText({ node, state, text, code, fix, inspect }: HealthFinding, { paint }: Console): string {
  const mark = paint.state[state === 'warning' ? 'warn' : state](state.toUpperCase().padEnd(7));
  return [
    `${mark} ${node ?? 'cluster'}: ${text}${code ? ` [${code}]` : ''}\n`,
    ...commandsOf(fix ?? '').map((command) => `        fix: ${command}\n`),
    inspect ? `        inspect: ${inspect}\n` : '',
  ].join('');
}
