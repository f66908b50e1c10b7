/** Keeps `--replace` from reverting the changes that were made after the export of its file. */
import type { Request } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { findElements } from '../../lib/clients/cib/find.js';
import { noting } from '../../lib/clients/cib/forced.js';
import type { Context } from '../../lib/command/context.js';
import {
  idOfRevision,
  markIn,
  noteOf,
  type Push,
  type PushedFile,
  placeOfFile,
  pushOf,
  undoAdvice,
  unlessChanged,
} from '../../lib/editing/journal.js';
import { commitThroughGate } from '../../lib/editing/transaction.js';
import { Conflicting } from '../../lib/editing/workspace.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { isFile } from '../../lib/os/fs/kinds.js';
import { readText } from '../../lib/os/fs/text.js';
import type { Name } from './options.js';

/** A program such as upstream's pcs queries the CIB, edits it in memory and pipes it back. Its base is the present one. */
async function hasCurrentVersion(client: CibClient, input: Element | undefined): Promise<boolean> {
  if (input?.name !== 'cib') return false;
  const [root] = await findElements(client, '/cib', true);
  return ['admin_epoch', 'epoch', 'cib-last-written'].every((name) => input.get(name) === root?.get(name));
}

/** Leads the requests of a client through the checks of a change. */
type Gate = (client: CibClient) => CibClient;

/** @throws CibError `old_data` if the file conflicts with a later change */
export async function replaceByFile(
  client: CibClient,
  gated: Gate,
  request: Request,
  args: Args<Name>,
  context: Context,
): Promise<void> {
  const isInline = args.has('xml-text') && !args.has('xml-file');
  if (isInline) {
    await gated(client).call(request);
    return;
  }
  const path = args.value('xml-file') ?? '-';
  // The mark names the revision that was exported. It is a comment, or else an attribute of the root.
  const mark = markIn(isFile(path) ? await readText(path) : (request.input?.get('update-client') ?? ''));
  const place = placeOfFile(context.env, path);
  const file = { name: path === '-' ? 'the input' : path, place, mark, request, overwrites: args.has('force') };
  const isUpToDate = path === '-' && (await hasCurrentVersion(client, request.input));
  const push = isUpToDate ? undefined : await pushOf(client, file, () => context.now());
  if (push) return writePush(client, gated, push, file, context);
  // There is no later change to protect, or no journal that could show one.
  const base = isUpToDate ? (mark?.id ?? idOfRevision(request.input as Element)) : undefined;
  await gated(noting(client, () => noteOf({ kind: 'load', method: 'push', base, place }))).call(request);
}

/** Writes a file that has been compared with the journal, and reports what it reverts or was merged with. */
async function writePush(
  client: CibClient,
  gated: Gate,
  { edits, later, origin, reverts, judged: comparedVersion }: Push,
  { name, request, overwrites }: PushedFile,
  context: Context,
): Promise<void> {
  const say = (line: string): void => context.warn(`${context.program}: ${line}\n`);
  for (const warning of reverts.warnings) say(`warning: ${warning}`);
  if (reverts.question && !overwrites && (await context.askIfTyped?.(reverts.question)) === false)
    throw new CibError('ECANCELED');
  const guarded = comparedVersion ? unlessChanged(client, comparedVersion) : client;
  const writer = gated(noting(guarded, () => noteOf(origin)));
  const isMerged = later?.action === 'merge';
  // A whole CIB also brings its status and its version, which edits lack.
  const isWhole = request.input?.name === 'cib' && request.section === undefined;
  const isSentAsItIs = !edits || (isWhole && !isMerged);
  try {
    const { version } = await (isSentAsItIs
      ? writer.call(request)
      : commitThroughGate(writer, { edits }, () => context.now()));
    if (version && reverts.warnings.length > 0) say(`warning: ${undoAdvice(version)}`);
  } catch (error) {
    // The tool prints only the description of a code.
    if (error instanceof Conflicting)
      for (const line of [error.message, ...error.details, '--force overwrites the later changes']) say(line);
    throw error;
  }
  if (isMerged) say(`warning: ${name} was merged with the changes since revision ${later.since}`);
}
