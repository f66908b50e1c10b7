/** Keeps `--replace` from reverting the changes that were made after the export of its file. */
import type { Request } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { findElements } from '../../lib/clients/cib/find.js';
import { noting } from '../../lib/clients/cib/forced.js';
import type { Context } from '../../lib/command/context.js';
import { markIn, outdatedFile, placeOfFile, pushOf, revertWarnings, unlessChanged } from '../../lib/editing/journal.js';
import { commitThroughGate } from '../../lib/editing/transaction.js';
import { Conflicting } from '../../lib/editing/workspace.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { isFile } from '../../lib/os/fs/kinds.js';
import { readText } from '../../lib/os/fs/text.js';
import type { Name } from './options.js';

/** A program such as upstream's pcs queries the CIB, edits it in memory and pipes it back. That is a command. */
async function isFresh(client: CibClient, input: Element | undefined): Promise<boolean> {
  if (input?.name !== 'cib') return false;
  const [root] = await findElements(client, '/cib', true);
  return ['admin_epoch', 'epoch', 'cib-last-written'].every((name) => input.get(name) === root?.get(name));
}

/**
 * @param gated leads the requests of a client through the gate
 * @throws CibError `old_data` if the file is outdated, or conflicts with a later change
 */
export async function replaceByFile(
  client: CibClient,
  gated: (client: CibClient) => CibClient,
  request: Request,
  args: Args<Name>,
  context: Context,
): Promise<void> {
  const file = args.value('xml-file') ?? '-';
  const isCommand = !args.has('xml-file') && (args.has('xml-text') || (await isFresh(client, request.input)));
  const now = (): Date => context.now();
  const mark = markIn(isFile(file) ? await readText(file) : (request.input?.get('update-client') ?? ''));
  const pushed = { request, mark, place: placeOfFile(context.env, file), overwrites: args.has('force') };
  const push = isCommand ? undefined : await pushOf(client, pushed, now);
  if (!push) return void (await gated(client).call(request));
  const { edits, later, note, reverts, judged } = push;
  const name = file === '-' ? 'the input' : file;
  const say = (line: string): void => context.warn(`${context.program}: ${line}\n`);
  const writer = gated(noting(judged ? unlessChanged(client, judged) : client, () => ({ shadow: note })));
  try {
    if (reverts.isOutdated) throw outdatedFile(name, reverts, '--force');
    // A whole CIB also brings its status and its version.
    const isWhole = request.input?.name === 'cib' && request.section === undefined;
    if (!edits || (isWhole && later?.action !== 'merge')) await writer.call(request);
    else await commitThroughGate(writer, { edits }, now);
  } catch (error) {
    if (!(error instanceof Conflicting || (reverts.isOutdated && error instanceof CibError))) throw error;
    // The tool prints only the description of a code.
    for (const line of [error.message, ...error.details]) say(line);
    if (error instanceof Conflicting) say('--force overwrites the later changes');
    throw error;
  }
  for (const warning of revertWarnings(name, reverts)) say(`warning: ${warning}`);
  if (later?.action === 'merge') say(`warning: ${name} was merged with the changes since revision ${later.since}`);
}
