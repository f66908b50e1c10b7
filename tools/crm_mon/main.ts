import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { requireVisibleRoot } from '../../lib/clients/cib/find.js';
import { type CommandResult, command } from '../../lib/command/command.js';
import type { Context } from '../../lib/command/context.js';
import { asData } from '../../lib/command/data.js';
import { lastWins } from '../../lib/command/exclusive.js';
import { helpText } from '../../lib/command/help.js';
import { type Args, UsageError } from '../../lib/os/arguments/parse.js';
import { STACK_STATES } from '../../lib/status/stack-state.js';
import { statusText } from '../../lib/status/text/status.js';
import { installedApi, isPcs, reduceTo } from '../../lib/status/xml/older.js';
import { statusXml } from '../../lib/status/xml/status.js';
import { type Mode, modeOf } from './mode.js';
import { type Name, OPTIONS } from './options.js';
import { BAD_HISTORY } from './sections.js';
import { collectStatus, displayOptionsOf, isFile, type Status, UpgradeError, unknownFilters } from './status.js';

interface Value extends Status {
  /** The newest API version that the caller supports, if the output must be restricted to it. */
  readonly apiVersion?: number | undefined;
  toJSON(): unknown;
}

/** Read --xml-file, or else the CIB in use. */
async function readCib(args: Args<Name>, context: Context): Promise<Element> {
  const file = args.value('xml-file');
  if (file === undefined) {
    const client = await context.cib();
    const cib = (await client.call({ operation: 'query' })).output as Element;
    return client.backend === 'live' ? requireVisibleRoot(cib) : cib;
  }
  const { openCib } = await import('../../lib/clients/cib/open.js');
  const client = await openCib({ ...context.env, CIB_file: file }, context.program);
  return (await client.call({ operation: 'query' })).output as Element;
}

/** Report a failed connection. As in Pacemaker, an unusable CIB file gives exit status 0. */
async function unreachable(error: unknown, args: Args<Name>, context: Context): Promise<CommandResult<Value>> {
  if (!(error instanceof CibError)) throw error;
  const { description, exit } = error.rc;
  if (isFile(args, context)) return { errors: [`Could not connect to the CIB: ${description}`, ...error.details] };
  const errors = [`${context.program}: Connection to cluster failed: ${description}`];
  const state = await (await import('./live.js')).launcherState(context);
  if (state !== undefined && state !== 'running') errors.push(`Status of pacemakerd: '${STACK_STATES[state]}'`);
  return { exit, errors };
}

/** The default sections depend on the format. The console uses those of text. */
function displayOptionsFor(args: Args<Name>, { format }: Mode) {
  if (format === 'html' || format === 'none') return displayOptionsOf(args, format);
  return displayOptionsOf(args, format === 'text' || format === 'console' ? 'text' : 'xml');
}

async function run(args: Args<Name>, context: Context): Promise<CommandResult<Value>> {
  if (args.has('as-html') && args.value('as-html') === undefined) return { printed: helpText(crmMon, 'main') };
  try {
    return await runMode(modeOf(args, context), args, context);
  } catch (error) {
    if (error instanceof UsageError) return usageFailure(error, args, context);
    throw error;
  }
}

/** Report a usage error: with the help in text formats, or as an error page in HTML. */
function usageFailure(
  { message }: UsageError,
  args: Args<Name>,
  context: Context,
): CommandResult<Value> | Promise<CommandResult<Value>> {
  const outcome = { exit: 'USAGE', errors: [`${context.program}: ${message}`] } as const;
  const page = { format: 'html', run: 'once', to: undefined, intervalMs: 0, cgi: args.has('html-cgi') } as const;
  if (context.format === 'html') return failurePage(outcome, page, args);
  const showsHelp = context.format === 'text' || context.format === 'console';
  if (!showsHelp || message === BAD_HISTORY) return outcome;
  return { ...outcome, errors: [helpText(crmMon, 'main'), ...outcome.errors] };
}

async function runMode(mode: Mode, args: Args<Name>, context: Context): Promise<CommandResult<Value>> {
  // A file sends no change notifications.
  if (mode.run === 'once' || isFile(args, context)) return showStatus(mode, args, context);
  const { daemonize, IN_BACKGROUND, processWatchIo, writePage } = await import('./process.js');
  // As for --output-to, an unwritable file is reported before daemonizing.
  if (args.has('as-html') && mode.to !== undefined) writePage(mode.to, '', mode.format);
  if (mode.run === 'background' && context.env[IN_BACKGROUND] === undefined) {
    return daemonize(context, args.value('pid-file')) === undefined ? { exit: 'OSERR' } : {};
  }
  const { Watch } = await import('./watch.js');
  await new Watch(mode, displayOptionsFor(args, mode), args, context, processWatchIo(mode, args, context)).run();
  return {};
}

async function showStatus(mode: Mode, args: Args<Name>, context: Context): Promise<CommandResult<Value>> {
  const display = displayOptionsFor(args, mode);
  let status: Status;
  try {
    status = await collectStatus(await readCib(args, context), display, args, context);
  } catch (error) {
    const outcome = error instanceof UpgradeError ? { errors: error.lines } : await unreachable(error, args, context);
    return mode.format === 'html' ? failurePage(outcome, mode, args) : outcome;
  }
  if (args.has('simple-status'))
    return { printed: (await import('../../lib/status/simple.js')).simpleStatus(status.cluster) };
  const { cluster, view } = status;
  for (const text of unknownFilters(status, args, context)) context.warn(`${context.program}: warning: ${text}\n`);
  const apiVersion = mode.format === 'xml' && isPcs(context.caller?.() ?? []) ? installedApi() : undefined;
  const value: Value = { cluster, view, apiVersion, toJSON: () => asData(statusXml(cluster, view)) };
  if (mode.format !== 'html' && mode.format !== 'legacy-xml') return { value };
  const { renderStatus } = await import('./page.js');
  const text = await renderStatus(status, mode, args, context);
  const file = args.value('as-html');
  if (file === undefined || file === '-') return { printed: text };
  (await import('./process.js')).writePage(file, text, mode.format);
  return {};
}

/** Render errors as an HTML page. */
async function failurePage(
  { errors, exit }: CommandResult<Value>,
  mode: Mode,
  args: Args<Name>,
): Promise<CommandResult<Value>> {
  const [{ pageText }, { pageOptions }] = await Promise.all([
    import('../../lib/status/html/page.js'),
    import('./page.js'),
  ]);
  const printed = pageText([], { ...pageOptions(mode, args), ...(errors && { errors }) });
  return { printed, ...(exit !== undefined && { exit }) };
}

export const crmMon = command<Value, typeof OPTIONS>({
  name: 'crm_mon',
  ignored: (args) => lastWins(args, ['one-shot', 'daemonize']),
  summary: "show the state of the cluster's nodes and resources",
  description:
    'Output consists of sections: attributes, bans, counts, dc, failcounts, failures, fencing (fencing-failed,\n' +
    'fencing-pending, fencing-succeeded), maint-mode, nodes, operations, options, resources, stack, tickets and ' +
    'times;\n' +
    '"summary" stands for stack, dc, times, counts and maint-mode. By default, XML shows all sections, and text ' +
    'shows\n' +
    'the summary, nodes, resources and failures.',
  formats: ['text', 'html', 'xml', 'json', 'console', 'none'],
  groups: [
    { id: 'display', title: 'Display Options:', help: 'Show display options' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: OPTIONS,
  examples: [
    { text: 'Show the status once', command: 'crm_mon -1' },
    { text: 'Include inactive resources, and group by node', command: 'crm_mon -1 --group-by-node --inactive' },
    { text: 'Show the full status as XML', command: 'crm_mon --output-as=xml' },
    { text: 'Watch the cluster on a terminal, in detail', command: 'crm_mon --interval=5s --show-detail' },
    {
      text: 'Keep an HTML status page up to date',
      command: 'crm_mon --daemonize --output-as=html --output-to=/srv/www/cluster.html',
    },
  ],
  run,
  render: {
    text: ({ cluster, view }) => statusText(cluster, view),
    xml: ({ cluster, view, apiVersion }) =>
      apiVersion === undefined ? statusXml(cluster, view) : reduceTo(apiVersion, statusXml(cluster, view)),
  },
});
