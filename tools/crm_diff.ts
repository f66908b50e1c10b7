import { applyPatch, whyOutdated } from '../cib/patch/apply.js';
import { diff } from '../cib/patch/diff.js';
import { writePatchset } from '../cib/patch/patchset.js';
import { CibError, isUnreadableInput } from '../cib/result/error.js';
import { Element, Text } from '../cib/xml/element.js';
import { parseDocument } from '../cib/xml/parse.js';
import { serializePretty } from '../cib/xml/serialize.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { firstListedWins, lastWins } from '../lib/command/exclusive.js';
import { readXml } from '../lib/command/input.js';
import { flag, value } from '../lib/os/arguments/option.js';
import { type Args, UsageError } from '../lib/os/arguments/parse.js';

interface Value {
  /** Whether `xml` is the difference of two documents or a patched document. */
  readonly kind: 'patchset' | 'updated';
  readonly xml: string;
}

const OPTIONS = {
  original: value('FILE', 'File with the original XML; --original-string overrides it', {
    short: 'o',
    group: 'xml',
    complete: 'file',
  }),
  'original-string': value('STRING', 'The original XML as a string', { short: 'O', group: 'xml' }),
  new: value('FILE', 'Compare with the XML in this file; --new-string overrides it', {
    short: 'n',
    group: 'operation',
    complete: 'file',
  }),
  'new-string': value('STRING', 'Compare with this XML', { short: 'N', group: 'operation' }),
  patch: value('FILE', 'Apply the patch in this file to the original XML and print the result', {
    short: 'p',
    group: 'operation',
    complete: 'file',
  }),
  cib: flag(
    'Treat the XML as a CIB: ignore attribute order, add a digest, and check versions before applying a patch',
    { short: 'c', group: 'additional' },
  ),
  'no-version': flag('Omit versions from the patch', { short: 'u', group: 'additional' }),
  stdin: flag('Read the original XML, or else the new XML, from standard input', { short: 's', hidden: true }),
} as const;

type DiffArgs = Args<keyof typeof OPTIONS>;

type Source = { readonly text: string } | { readonly file: string };

function originalOf(args: DiffArgs): Source {
  const text = args.value('original-string');
  const file = args.has('stdin') ? '-' : (args.value('original') ?? args.positional[0]);
  if (text !== undefined) return { text };
  if (file === undefined) throw new UsageError('Either --original or --original-string must be specified');
  return { file };
}

/** The second input. Of --new and --patch, the last one supplies the file. */
function otherOf(args: DiffArgs): Source {
  const text = args.value('new-string');
  const position = args.has('original') || args.has('original-string') ? 0 : 1;
  const file = args.has('stdin') ? '-' : (args.last('new', 'patch')?.value ?? args.positional[position]);
  if (text !== undefined) return { text };
  if (file === undefined) throw new UsageError('Either --new, --new-string, or --patch must be specified');
  return { file };
}

/** Whether our diagnosis follows Pacemaker's message. */
const explains = ({ terminal, verbosity }: Context): boolean => terminal || verbosity > 0;

async function load(source: Source, what: string, context: Context): Promise<Element> {
  try {
    return 'text' in source ? parseDocument(source.text) : await readXml(source.file, context);
  } catch (error) {
    if (!(error instanceof CibError) || isUnreadableInput(error)) throw error;
    context.log('error', 'pcmk__log_xmllib_err', `XML Error: ${error.located}`);
    const place = { ...error.place, ...('file' in source && { file: source.file }) };
    const details = explains(context) ? [new CibError(error.code, error.message, place).located] : [];
    throw new CibError('bad_input', `Failed to parse ${what} XML`, {}, details);
  }
}

function patched(original: Element, patch: Element, args: DiffArgs, context: Context): CommandResult<Value> {
  const warnings = args.has('no-version') ? ['Warning: -u/--no-version ignored with -p/--patch'] : [];
  try {
    const result = applyPatch(original, patch, { checkVersion: args.has('cib'), checkDigest: true });
    return { value: { kind: 'updated', xml: serializePretty(result) }, errors: warnings };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    context.log('info', 'xml_apply_patchset', error.message);
    const reason = `${context.program}: Could not apply patch: ${error.rc.description}`;
    const isForOther = error.code === 'old_data' || error.code === 'diff_resync';
    const advice = isForOther ? `${whyOutdated(error)}: make it with --no-version` : error.message;
    const diagnosis = explains(context) && advice !== error.rc.description ? [advice] : [];
    return { exit: error.rc.exit, errors: [...warnings, reason, ...diagnosis] };
  }
}

async function difference(
  original: Element,
  other: Element,
  args: DiffArgs,
  context: Context,
): Promise<CommandResult<Value>> {
  const patch = diff(original, other, {
    ignoreAttributeOrder: args.has('cib'),
    digest: args.has('cib'),
    ignoreVersion: args.has('no-version'),
  });
  if (patch.changes.length === 0) return {};
  if (context.verbosity > 0) {
    const { describePatchset } = await import('../cib/patch/describe.js');
    for (const line of describePatchset(patch)) context.log('notice', 'generate_patch', line);
  }
  // A difference is an error, as with diff(1).
  return { value: { kind: 'patchset', xml: serializePretty(writePatchset(patch)) }, exit: 'ERROR' };
}

export const crmDiff = command({
  name: 'crm_diff',
  printsData: true,
  ignored: (args) => [
    ...firstListedWins(args, ['original-string', 'original']),
    ...(args.has('new-string') ? firstListedWins(args, ['new-string', 'new']) : lastWins(args, ['new', 'patch'])),
  ],
  summary: 'compare two Pacemaker configurations, or apply a patch',
  usage: '[ORIGINAL NEW]',
  formats: ['text', 'xml', 'json'],
  positional: { title: 'FILE', complete: 'file', many: true },
  groups: [
    { id: 'xml', title: 'Original XML:', help: 'Show original XML options' },
    { id: 'operation', title: 'Operation:', help: 'Show operation options' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: OPTIONS,
  examples: [
    { text: 'Compare two saved configurations', command: 'crm_diff cib-old.xml cib-new.xml' },
    {
      text: 'Save the change as a patch that applies to any revision',
      command: 'crm_diff --no-version --original cib-old.xml --new cib-new.xml > patch.xml',
    },
    {
      text: 'Apply it to the old configuration',
      command: 'crm_diff --original cib-old.xml --patch patch.xml > updated.xml',
    },
    { text: 'Apply it to the running cluster', command: 'cibadmin --patch --xml-file patch.xml' },
  ],
  async run(args, context): Promise<CommandResult<Value>> {
    if (args.has('no-version') && args.has('cib')) {
      throw new UsageError('-u/--no-version incompatible with -c/--cib');
    }
    const patching = args.has('patch');
    const from = originalOf(args);
    const to = otherOf(args);
    const original = await load(from, 'original', context);
    const other = await load(to, patching ? 'patch' : 'new', context);
    return patching ? patched(original, other, args, context) : difference(original, other, args, context);
  },
  render: {
    text: ({ xml }) => xml,
    xml: ({ kind, xml }) => [new Element(kind, {}, [new Text(xml, true)])],
  },
});
