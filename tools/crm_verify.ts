import { CibError, fromSystemError, isUnreadableInput } from '../cib/result/error.js';
import type { SchemaFinding } from '../cib/schema/finding.js';
import type { Element } from '../cib/xml/element.js';
import { parseDocument } from '../cib/xml/parse.js';
import { serializePretty } from '../cib/xml/serialize.js';
import { command } from '../lib/command/command.js';
import { type Context, LOG_LEVELS } from '../lib/command/context.js';
import { firstListedWins } from '../lib/command/exclusive.js';
import { defaultChecks, heuristicsWarnings, type Verification, verifyCib } from '../lib/editing/checks.js';
import { flag, value } from '../lib/os/arguments/option.js';
import type { Args } from '../lib/os/arguments/parse.js';
import { readText } from '../lib/os/fs/text.js';
import { writeDurably } from '../lib/os/fs/write.js';

interface Value {
  readonly valid: boolean;
  readonly findings: readonly SchemaFinding[];
}

const OPTIONS = {
  quiet: flag('Do not print the result', { short: 'q' }),
  full: flag("Also run a commit's checks: agents and their parameters, attribute names and values"),
  'live-check': flag('Check the configuration of the running cluster', {
    short: 'L',
    aliases: ['live'],
    group: 'data',
  }),
  'xml-file': value('FILE', 'Check the configuration in a file', { short: 'x', group: 'data', complete: 'file' }),
  'xml-pipe': flag('Check the configuration on standard input', { short: 'p', group: 'data' }),
  'xml-text': value('XML', 'Check the configuration in this XML string', { short: 'X', group: 'data' }),
  'save-xml': value('FILE', 'Write the configuration that was checked to a file', {
    short: 'S',
    group: 'additional',
    complete: 'file',
  }),
} as const;

type Name = keyof typeof OPTIONS;

/** The document to check, and the file it is from. */
async function read(args: Args<Name>, context: Context): Promise<{ root: Element; file?: string }> {
  const file = args.value('xml-file');
  if (file !== undefined) return { root: await parsed(() => readText(file), file), file };
  const text = args.value('xml-text') ?? (args.has('xml-pipe') ? await context.stdin() : undefined);
  if (text !== undefined) return { root: await parsed(() => text) };
  const live = await (await context.cib()).call({ operation: 'query' });
  return { root: live.output as Element };
}

async function parsed(text: () => string | Promise<string>, file?: string): Promise<Element> {
  try {
    return parseDocument(await text());
  } catch (error) {
    const fault = fromSystemError(error);
    if (isUnreadableInput(fault)) throw fault;
    const place = { ...fault.place, ...(file !== undefined && { file }) };
    throw new CibError('unpack_error', undefined, {}, [new CibError('bad_xml', fault.message, place).located]);
  }
}

/** Verify the document, and report the findings that the verbosity allows. */
async function check(root: Element, file: string | undefined, args: Args<Name>, context: Context) {
  const { format, verbosity } = context;
  // -q cancels one -V.
  const netVerbosity = verbosity - (args.has('quiet') ? 1 : 0);
  const verbose = format !== 'text' || netVerbosity > 0 || (args.has('full') && !args.has('quiet'));
  const errors: string[] = [];
  const findings: SchemaFinding[] = [];
  const report = (line: string): void => {
    // Print at once, to keep the order with log messages.
    if (format === 'text') context.warn(`${line}\n`);
    else errors.push(line);
  };
  const reported: string[] = [];
  let verdict = await verifyCib(root, context.now().getTime(), {
    async invalid(found) {
      findings.push(...found);
      if (format === 'text' && (verbose || context.terminal) && !args.has('quiet')) {
        const { schemaDiagnosis } = await import('../lib/editing/checks.js');
        const isGiven = args.last('xml-file', 'xml-pipe', 'xml-text') !== undefined;
        for (const line of await schemaDiagnosis(root, isGiven ? root : undefined, file)) report(`error: ${line}`);
      }
      for (const { message } of found) report(`${message}\n`);
      if (verbose && format === 'text') for (const each of found) report(located(each, file));
    },
    fault({ level, text }) {
      reported.push(text);
      if (verbose) report(`${level}: ${text}`);
    },
    remark: report,
    notice: (text) => context.warn(`${text}\n`),
    log({ level, source, text }) {
      if (netVerbosity === verbosity || LOG_LEVELS.indexOf(level) <= netVerbosity) context.log(level, source, text);
    },
  });
  if (args.has('full') && verdict !== 'no CIB' && findings.length === 0) {
    const full = await commitVerdict(root, file, args, context);
    const faults = [...full.violations.map(({ text }) => ({ level: 'error', text })), ...full.findings];
    const lines = faults
      .filter(({ text }) => !reported.some((each) => text.endsWith(each)))
      .map(({ level, text }) => `${level}: ${text}`);
    if (verbose) lines.forEach(report);
    if (!full.accepted) verdict = 'invalid';
  } else if (!args.has('quiet'))
    for (const text of await heuristicsWarnings(root, context.now().getTime())) context.warn(`warning: ${text}\n`);
  if (verdict !== 'valid' && !args.has('quiet')) {
    report(`Configuration ${VERDICTS[verdict]}${verbose ? '' : ' (-V may provide more detail)'}`);
  }
  if (verdict !== 'no CIB' && context.terminal && netVerbosity > 0 && format === 'text' && !args.has('full'))
    report('Add --full to check parameters and meta attributes too, as a commit does');
  return { valid: verdict === 'valid', findings, errors };
}

/** The checks of `crm configure verify`, with its default settings. */
async function commitVerdict(
  root: Element,
  file: string | undefined,
  args: Args<Name>,
  context: Context,
): Promise<Verification> {
  const [{ documentClient }, { Transaction }, { Workspace }] = await Promise.all([
    import('../lib/clients/cib/document.js'),
    import('../lib/editing/transaction.js'),
    import('../lib/editing/workspace.js'),
  ]);
  const isLive = !args.last('xml-file', 'xml-pipe', 'xml-text');
  const client = isLive ? await context.cib() : documentClient(root.clone(), context.now().getTime());
  // A snapshot has the metadata of its agents.
  const env = file === undefined ? context.env : { ...context.env, CIB_file: file };
  const settings = { checks: defaultChecks(env), now: () => context.now() };
  return new Transaction(client, await Workspace.open(client), settings).verifyAll();
}

const VERDICTS = { invalid: 'invalid', doubtful: 'may need attention', 'no CIB': '' } as const;

/** Add the location, which the schema's messages omit. */
function located({ line, path, attribute, message }: SchemaFinding, file: string | undefined): string {
  const where = [file, line > 0 ? line : undefined].filter((part) => part !== undefined).join(':');
  const what = attribute === undefined ? path : `${path}/@${attribute}`;
  return `${where}${where === '' ? '' : ': '}${what}: ${message}`;
}

export const crmVerify = command<Value, typeof OPTIONS>({
  name: 'crm_verify',
  ignored: (args) => firstListedWins(args, ['xml-file', 'xml-text', 'xml-pipe', 'live-check']),
  summary: 'check a configuration for errors',
  description:
    'Checks that a CIB validates against its schema, that its references resolve, and that the scheduler accepts\n' +
    'it. Exits with 0 if it is valid, or 78 on errors or warnings; -V shows the details. It does not look at resource\n' +
    'agents unless --full is given.',
  formats: ['text', 'xml', 'json', 'none'],
  groups: [
    { id: 'data', title: 'Data sources:', help: 'Show data options' },
    { id: 'additional', title: 'Additional options:', help: 'Show additional options' },
  ],
  options: OPTIONS,
  examples: [
    { text: 'Check the configuration of the running cluster', command: 'crm_verify --live-check' },
    { text: 'Also check it against the installed agents', command: 'crm_verify --live-check --full' },
    { text: 'Check a file and show the errors', command: 'crm_verify --xml-file file.xml --verbose' },
  ],
  async run(args, context) {
    if (!args.last('live-check', 'xml-file', 'xml-pipe', 'xml-text')) {
      const advice = `Use --live-check for the cluster, or --xml-file ${args.positional[0] ?? 'FILE'}`;
      const explains = context.terminal || context.verbosity > 0;
      return { exit: 'ERROR', errors: [`${context.program}: No input specified`, ...(explains ? [advice] : [])] };
    }
    let input: Awaited<ReturnType<typeof read>>;
    try {
      input = await read(args, context);
    } catch (error) {
      if (!(error instanceof CibError) || isUnreadableInput(error)) throw error;
      const isLive = !args.last('xml-file', 'xml-pipe', 'xml-text');
      const connection = isLive ? [`Could not connect to the CIB: ${error.rc.description}`] : [];
      const places = context.verbosity > 0 || context.terminal ? error.details : [];
      const verdict = `${context.program}: Verification failed: ${error.rc.description}`;
      return { exit: error.rc.exit, errors: [...connection, ...places, verdict] };
    }
    const save = args.value('save-xml');
    if (save !== undefined) {
      try {
        writeDurably(save, serializePretty(input.root));
      } catch (error) {
        throw fromSystemError(error, `Could not write ${save}: ${fromSystemError(error).rc.description}`);
      }
    }
    const { errors, ...value } = await check(input.root, input.file, args, context);
    return value.valid ? { value } : { value, exit: 'CONFIG', errors };
  },
  render: { text: () => '', xml: () => [] },
});
