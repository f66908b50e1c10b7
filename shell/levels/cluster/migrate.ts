import { CibError } from '../../../cib/result/error.js';
import { EFFECT_OUTPUT } from '../../../lib/editing/impact.js';
import type { MigrationCheck } from '../../../lib/migration-check/check.js';
import { FINDING_CODES } from '../../../lib/migration-check/findings.js';
import { checkLines } from '../../../lib/migration-check/text.js';
import { commandDirectory, installPrefix } from '../../../lib/os/processes/subdaemon.js';
import { migrate } from '../../../lib/setup/migration/migrate.js';
import { migrationStatus } from '../../../lib/setup/migration/status.js';
import { flag, list, maybe, number, object, oneOf, text } from '../../../lib/shape/shape.js';
import { FILE } from '../../grammar/expectation.js';
import { withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { failure, remarks } from '../../result.js';
import { setupFor } from './host-engine.js';
import { COMMON_OPTIONS } from './setup.js';

const INPUTS_BEFORE_MIGRATION = 20;

const CHECK_OUTPUT = object(
  {
    installed: maybe(text('Version of the Pacemaker that was compared with')),
    cluster: maybe(text('Version of the Pacemaker that ran the cluster')),
    inputs: object({
      total: number('The saved scheduler inputs that were replayed, and the current CIB'),
      agree: number(),
      differ: number(),
      skipped: number('Not compared; the findings give the reason'),
      omitted: number('Saved inputs beyond --inputs'),
    }),
    differences: list(
      'difference',
      object({
        input: text('NODE:FILE, or "current CIB"'),
        time: text('ISO 8601, UTC'),
        pacemaker: list('effect', EFFECT_OUTPUT, 'Actions that only Pacemaker plans'),
        metronome: list('effect', EFFECT_OUTPUT, 'Actions that only metronome plans'),
        bySafeguard: flag("The schedulers agree without metronome's safeguards"),
      }),
    ),
    findings: list('finding', object({ level: oneOf(['error', 'warning']), code: oneOf(FINDING_CODES), text: text() })),
    verdict: oneOf(['ready', 'review', 'unsupported']),
  },
  'The result of --check',
);

const OPTIONS = {
  ...COMMON_OPTIONS,
  check: { flags: ['--check', '--dry-run'], summary: 'only check the cluster, or a report, and change nothing' },
  inputs: {
    flags: ['--inputs'],
    value: 'N',
    number: true,
    summary: `replay the newest N scheduler inputs (--check: all; otherwise ${INPUTS_BEFORE_MIGRATION})`,
  },
  status: { flags: ['--status'], summary: 'show the progress of the migration and the daemons on each node' },
  back: { flags: ['--back'], summary: 'migrate from metronome back to Pacemaker' },
  pacemaker: { flags: ['--pacemaker'], value: 'DIR', summary: "directory of Pacemaker's commands (/usr/sbin)" },
} as const;

export const MIGRATE = command({
  name: 'migrate',
  later: true,
  summary: 'Migrate a running cluster from Pacemaker, or back to it',
  help: `Resources and Corosync keep running. The cluster enters maintenance mode, the daemons are replaced on all nodes, and the new daemons probe the resources. Maintenance mode ends only if a simulation shows that no resource would be interrupted; otherwise the affected resources are listed.

A check runs first. It replays saved scheduler inputs through both schedulers, lists their differences and what metronome does not support, and gives a verdict. --check stops there, and also takes a report. An unsupported cluster fails the command.

metronome must be installed alongside Pacemaker on all nodes, and all nodes must be online. Ctrl-C rolls back until the new daemons start. After any other interruption, the cluster stays in maintenance mode: run the command again to resume, or use --back to revert. --status shows the progress.

Afterwards the \`pacemaker\` service starts the selected daemons, also at boot, and the commands in /usr/sbin connect to them.`,
  examples: ['migrate --check', 'migrate --check report.tar.bz2', 'migrate', 'migrate --back'],
  effect: ({ options }) => (options.check || options.status ? 'inspects' : 'acts'),
  grammar: withOptions(OPTIONS, { ...FILE, title: '<report>' }),
  usageExitStatus: 2,
  skill: 'administrator',
  output: CHECK_OUTPUT,
  render: { text: (check: MigrationCheck) => `${checkLines(check).join('\n')}\n` },
  async run({ options, words }, session): Promise<CommandResult<MigrationCheck>> {
    const pacemaker = { name: 'Pacemaker', directory: options.pacemaker ?? '/usr/sbin' };
    const limit = Number(options.inputs ?? (options.check ? Infinity : INPUTS_BEFORE_MIGRATION));
    const checkOptions = { directory: pacemaker.directory, limit, quiet: options.quiet };
    const extra = words[options.check ? 1 : 0];
    const usageError = (message: string) => ({ ...failure(message), status: 2 });
    if (extra !== undefined) return usageError(`Unexpected argument '${extra}': only --check takes one, a report`);
    if (options.check && (options.back || options.status)) return usageError('--check excludes --back and --status');
    const { checkFirst, runCheck } = await import('./migrate-check.js');
    if (options.check) {
      const value = await runCheck(session, words[0], checkOptions);
      return { value, failed: value.verdict === 'unsupported' };
    }
    const prefix = installPrefix();
    const directory = prefix === undefined ? commandDirectory() : `${prefix}/sbin`;
    if (directory === undefined || directory === pacemaker.directory)
      throw new CibError('EINVAL', `metronome must be installed alongside Pacemaker, not in ${pacemaker.directory}`);
    const metronome = { name: 'metronome', directory };
    const setup = await setupFor(session, { ...options, yes: options.yes || options.status });
    if (options.status) return remarks(...(await migrationStatus(setup, [metronome, pacemaker])));
    if (!options.back) await checkFirst(session, setup, checkOptions, options.yes);
    if (!(await setup.confirm('Replace the cluster daemons on all nodes? Resources keep running.'))) return {};
    await migrate(setup, pacemaker, metronome, options.back);
    await session.disconnect();
    return {};
  },
});
