import { command } from '../lib/command/command.js';
import { processContext, processStreams } from '../lib/command/process.js';
import { runCommand } from '../lib/command/run.js';
import { flag, value } from '../lib/os/arguments/option.js';
import { type Args, UsageError } from '../lib/os/arguments/parse.js';
import { scanWords } from './grammar/words.js';

const OPTIONS = {
  from: value('TIME', 'Start time: "YYYY-M-D H:M:S", or H:M:S today', { short: 'f' }),
  to: value('TIME', 'End time (default: now)', { short: 't' }),
  nodes: value('NODES', 'Node names; needed if the cluster is not running locally', { short: 'n', aliases: ['node'] }),
  'single-node': flag('Collect from the local node only', { short: 'S', aliases: ['sos-mode'] }),
  'as-directory': flag('Create a directory instead of an archive', { short: 'd' }),
  dest: value('DEST', 'Output directory or archive', { complete: 'file' }),
  logfile: value('FILE', 'Extra log file to collect', { short: 'l', complete: 'file' }),
  'no-search': flag('Collect only the specified logs', { short: 'M' }),
  mask: value('PATTERN', 'Extra pattern of sensitive parameter names, besides passw.*', { short: 'p' }),
  lines: value('PATTERN', 'Pattern of log lines to include in the analysis', { short: 'L' }),
  user: value('USER', 'Log in to other nodes as this user (root)', { short: 'u' }),
  rsh: value('COMMAND', 'Remote shell command: ssh, with options', { short: 'e' }),
  corosync: flag('Ignored; Corosync is the only cluster type', { short: 'C', hidden: true }),
  cluster: value('TYPE', 'Ignored; accepted for compatibility', { short: 'c', hidden: true }),
  'max-depth': value('NUMBER', 'Ignored; accepted for compatibility', { short: 'D', hidden: true }),
  sanitize: flag('Ignored; secrets are always hidden', { short: 's', hidden: true }),
} as const;

type Given = Args<keyof typeof OPTIONS>;

const ARCHIVE = /\.(?:tar(?:\.\w+)?|tgz|tbz2?|txz)$/;

/**
 * Translates the options of `crm_report` to arguments of `crm report`.
 * @throws UsageError
 */
export function reportWords(args: Given, isVerbose: boolean): string[] {
  const named = args.value('dest') ?? args.positional[0];
  const from = args.value('from');
  // Users mistake `-f` for tar's option. An archive name is never a valid time, so accept it.
  const isFile = named === undefined && from !== undefined && ARCHIVE.test(from);
  const destination = isFile ? from : named;
  const each = (option: string, values: readonly string[]): string[] => values.flatMap((text) => [option, text]);
  return [
    ...(from === undefined || isFile ? [] : ['-f', from]),
    ...each('-t', args.values('to').slice(-1)),
    ...each('-n', args.values('nodes')),
    ...each('-E', args.values('logfile')),
    ...each('-p', args.values('mask')),
    ...each('-L', args.values('lines')),
    ...each('-u', args.values('user').slice(-1)),
    ...each('-X', sshOptions(args.value('rsh'))),
    ...(args.has('single-node') ? ['-S'] : []),
    ...(args.has('as-directory') ? ['-d'] : []),
    ...(args.has('no-search') ? ['-M'] : []),
    ...(isVerbose ? ['-v'] : []),
    '-s',
    ...(destination === undefined ? [] : [destination]),
  ];
}

function sshOptions(command: string | undefined): string[] {
  const [program = 'ssh', ...options] = scanWords(command ?? '').map(({ text }) => text);
  if (!/(?:^|\/)ssh$/.test(program)) throw new UsageError(`unsupported remote shell ${program}: use ssh`);
  return options;
}

export const crmReport = command({
  name: 'crm_report',
  summary: 'collect cluster diagnostics for troubleshooting',
  usage: '[DEST]',
  description: 'Archives the logs, status and configuration of all nodes for a time range. Equivalent to `crm report`.',
  options: OPTIONS,
  positional: { title: 'DEST', complete: 'file' },
  examples: [
    {
      text: 'Collect a report for one afternoon',
      command: 'crm_report -f "2026-9-5 13:05:00" -t "2026-9-5 14:00:00" outage',
    },
    { text: 'Collect the last twelve hours from the local node', command: 'crm_report -S report.tar.bz2' },
  ],
  async run(args, { verbosity }) {
    const words = reportWords(args, verbosity > 0);
    const { runShell } = await import('./main.js');
    return { exit: await runShell(['report', ...words]) };
  },
  render: { text: () => '', xml: () => [] },
});

export const runReport = (args: readonly string[]): Promise<number> =>
  runCommand(crmReport, 'crm_report', args, processContext, processStreams);
