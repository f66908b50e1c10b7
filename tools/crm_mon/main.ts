import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { type CommandResult, command } from '../../lib/command/command.js';
import type { Context } from '../../lib/command/context.js';
import { asData } from '../../lib/command/data.js';
import { helpText } from '../../lib/command/help.js';
import { type Args, UsageError } from '../../lib/os/arguments/parse.js';
import { STACK_STATES } from '../../lib/status/stack-state.js';
import { statusText } from '../../lib/status/text/status.js';
import { installedApi, isPcs, reduceTo } from '../../lib/status/xml/older.js';
import { statusXml } from '../../lib/status/xml/status.js';
import { chosenBy, isFile, type Look, lookAt, Unusable } from './look.js';
import { type Mode, modeOf } from './mode.js';
import { type Name, OPTIONS } from './options.js';
import { BAD_HISTORY } from './sections.js';

interface Value extends Look {
  /** Version of the results that whoever asked can read, if not all. */
  readonly readable?: number | undefined;
  toJSON(): unknown;
}

/** The CIB of the cluster, of CIB_file, or of the file that is named. */
async function readCib(args: Args<Name>, context: Context): Promise<Element> {
  const file = args.value('xml-file');
  if (file === undefined) return (await (await context.cib()).call({ operation: 'query' })).output as Element;
  const { openCib } = await import('../../lib/clients/cib/open.js');
  const client = await openCib({ ...context.env, CIB_file: file }, context.program);
  return (await client.call({ operation: 'query' })).output as Element;
}

/** Why there is no status. That of a file that cannot be used is no failure, by Pacemaker's exit status. */
async function unreachable(error: unknown, args: Args<Name>, context: Context): Promise<CommandResult<Value>> {
  if (!(error instanceof CibError)) throw error;
  const { description, exit } = error.rc;
  if (isFile(args, context)) return { errors: [`Could not connect to the CIB: ${description}`, ...error.details] };
  const errors = [`${context.program}: Connection to cluster failed: ${description}`];
  const state = await (await import('./live.js')).launcherState(context);
  if (state !== undefined && state !== 'running') errors.push(`Status of pacemakerd: '${STACK_STATES[state]}'`);
  return { exit, errors };
}

/** What is chosen by default depends on the format; the console shows what text does. */
function choiceOf(args: Args<Name>, { format }: Mode) {
  if (format === 'html' || format === 'none') return chosenBy(args, format);
  return chosenBy(args, format === 'text' || format === 'console' ? 'text' : 'xml');
}

async function run(args: Args<Name>, context: Context): Promise<CommandResult<Value>> {
  if (args.has('as-html') && args.value('as-html') === undefined) return { printed: helpText(crmMon, 'main') };
  try {
    return await runMode(modeOf(args, context), args, context);
  } catch (error) {
    if (error instanceof UsageError) return misuse(error, args, context);
    throw error;
  }
}

/** Where people read, they get help as well; a page tells what is wrong itself. */
function misuse(
  { message }: UsageError,
  args: Args<Name>,
  context: Context,
): CommandResult<Value> | Promise<CommandResult<Value>> {
  const outcome = { exit: 'USAGE', errors: [`${context.program}: ${message}`] } as const;
  const page = { format: 'html', run: 'once', to: undefined, intervalMs: 0, cgi: args.has('html-cgi') } as const;
  if (context.format === 'html') return failurePage(outcome, page, args);
  const helps = context.format === 'text' || context.format === 'console';
  if (!helps || message === BAD_HISTORY) return outcome;
  return { ...outcome, errors: [helpText(crmMon, 'main'), ...outcome.errors] };
}

async function runMode(mode: Mode, args: Args<Name>, context: Context): Promise<CommandResult<Value>> {
  // Nothing tells of changes to a file
  if (mode.run === 'once' || isFile(args, context)) return showStatus(mode, args, context);
  const { goToBackground, IN_BACKGROUND, processOutlet } = await import('./process.js');
  if (mode.run === 'background' && context.env[IN_BACKGROUND] === undefined) {
    return goToBackground(context, args.value('pid-file')) === undefined ? { exit: 'OSERR' } : {};
  }
  const { Watch } = await import('./watch.js');
  await new Watch(mode, choiceOf(args, mode), args, context, processOutlet(mode, args, context)).run();
  return {};
}

async function showStatus(mode: Mode, args: Args<Name>, context: Context): Promise<CommandResult<Value>> {
  const choice = choiceOf(args, mode);
  let look: Look;
  try {
    look = await lookAt(await readCib(args, context), choice, args, context);
  } catch (error) {
    const outcome = error instanceof Unusable ? { errors: error.lines } : await unreachable(error, args, context);
    return mode.format === 'html' ? failurePage(outcome, mode, args) : outcome;
  }
  if (args.has('simple-status'))
    return { printed: (await import('../../lib/status/simple.js')).simpleStatus(look.cluster) };
  const { cluster, view } = look;
  const readable = mode.format === 'xml' && isPcs(context.caller?.() ?? []) ? installedApi() : undefined;
  const value = { cluster, view, readable, toJSON: () => asData(statusXml(cluster, view)) };
  if (mode.format !== 'html' && mode.format !== 'legacy-xml') return { value };
  const { printed } = await import('./page.js');
  const text = await printed(look, mode, args, context);
  const file = args.value('as-html');
  if (file === undefined || file === '-') return { printed: text };
  (await import('./process.js')).writePage(file, text, mode.format);
  return {};
}

/** What went wrong is told on the page. */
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
    xml: ({ cluster, view, readable }) =>
      readable === undefined ? statusXml(cluster, view) : reduceTo(readable, statusXml(cluster, view)),
  },
});
