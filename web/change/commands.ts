/** Turns lines of pcs into edits of the configuration. */

import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { isKnown } from '../../cib/schema/versions.js';
import type { Element } from '../../cib/xml/element.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { NO_DAEMONS } from '../../lib/command/daemons.js';
import { validate } from '../../lib/editing/checks.js';
import { restoreSecrets } from '../../lib/editing/edits.js';
import { editedCopy } from '../../lib/editing/impact.js';
import { maskedLine } from '../../lib/editing/objects.js';
import { Configuration } from '../../lib/editing/workspace.js';
import { shellLine } from '../../lib/os/processes/shell-line.js';
import { ON_BEHALF } from '../../lib/pcsd/host.js';
import { splitWords } from '../../shell/grammar/words.js';
import { capture, type Embedder } from '../../tools/embedded.js';
import { CommandLineError } from '../../tools/pcs/cli/errors.js';
import { translateLegacyLine } from '../../tools/pcs/cli/older-lines.js';
import type { OptionName } from '../../tools/pcs/cli/options.js';
import { parseLine } from '../../tools/pcs/cli/parse.js';
import { NOUNS } from '../../tools/pcs/nouns.js';
import { routeOf, runLine } from '../../tools/pcs/run.js';
import { refuseRepeatedLevels } from './levels.js';

/** The top-level commands that use the CIB rather than hosts or files. */
const ALLOWED_NOUNS = new Set([
  'acl',
  'alert',
  'constraint',
  'node',
  'property',
  'resource',
  'status',
  'stonith',
  'tag',
]);
/** Options that do not wait, name files, or run an agent with unchecked parameters. */
const ALLOWED_OPTIONS: ReadonlySet<OptionName> = new Set<OptionName>([
  ...(['after', 'all', 'autodelete', 'before', 'brief', 'defaults', 'disabled', 'expired', 'force', 'full'] as const),
  ...(['future', 'group', 'groups', 'monitor', 'name', 'no-default-ops', 'no-strict', 'promoted', 'simulate'] as const),
]);

export const wordsOf = (line: string): string[] => splitWords(line).map(({ text }) => text);

export interface CommandOutput {
  readonly output: string;
  readonly remarks: readonly string[];
}

/**
 * Runs a `pcs` command that needs no cluster. Commands that accept `-f` change nothing but that file.
 * @throws CibError with its messages if it fails
 */
export async function run(words: readonly string[], now: () => number): Promise<CommandOutput> {
  const embedder: Embedder = {
    ...NO_DAEMONS,
    env: { ...process.env, CIB_user: undefined, CIB_shadow: undefined, [ON_BEHALF]: 'true' },
    now: () => new Date(now()),
    cib: () => Promise.reject(new CibError('ENOTCONN')),
  };
  const { status, output, errorOutput } = await capture(embedder, (make, streams) =>
    runLine(NOUNS, words, make, streams, ({ text }) => `${text}\n`),
  );
  const errorLines = errorOutput
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  if (status !== 0) throw new CibError('EINVAL', errorLines.join('\n') || output || `pcs exited with status ${status}`);
  return { output, remarks: errorLines };
}

/** @throws CibError `EPERM` if the web UI does not allow the command, or CommandLineError */
async function assertAllowed(words: readonly string[]): Promise<void> {
  const line = parseLine(translateLegacyLine(words) ?? words);
  const { command } = await routeOf(NOUNS, line.words);
  if (line.words.join(' ') === 'status')
    throw new CibError('EINVAL', 'The Status tab shows that. Here, use `status resources` or `status nodes`.');
  const options = [...line.given.keys()];
  const isEditing = ALLOWED_NOUNS.has(line.words[0] ?? '') && (!command || command.options?.includes('f'));
  if (isEditing && options.every((name) => ALLOWED_OPTIONS.has(name))) return;
  throw new CibError('EPERM', `pcs ${shellLine(words)}: not available in the web UI; run it on a node`);
}

export const isAllowed = (line: string): Promise<boolean> =>
  assertAllowed(wordsOf(line)).then(
    () => true,
    () => false,
  );

/** pcs refuses a line, but accepts it with `--force`. */
export class NeedsForce extends CibError {
  constructor(
    message: string,
    /** The request's lines with that option. */
    readonly lines: readonly string[],
  ) {
    super('EINVAL', message);
  }
}

/**
 * A CIB after pcs has run these lines on it, and their output and warnings.
 * @throws CibError if one fails
 */
export async function editedBy(
  lines: readonly string[],
  base: Element,
  now: () => number,
): Promise<{ cib: Element; remarks: string[] }> {
  const remarks: string[] = [];
  if (lines.length === 0) return { cib: base, remarks };
  const secret = configuredSecrets();
  const cib = await editedView(base, async (file) => {
    for (const [at, line] of lines.entries()) {
      const words = wordsOf(line);
      await assertAllowed(words).catch((error: unknown) => {
        throw error instanceof CommandLineError ? new CibError('EINVAL', error.message) : error;
      });
      const printed = await run(['-f', file, ...words], now).catch(async (error: unknown) => {
        if (!(error instanceof CibError)) throw error;
        const mayForce = await run(['-f', file, ...words, '--force'], now).catch(ignoreCibError);
        throw mayForce ? new NeedsForce(error.message, lines.with(at, `${line} --force`)) : error;
      });
      const output = printed.output.split('\n').filter(Boolean);
      remarks.push(...printed.remarks, ...output.map((each) => maskedLine(each, secret)));
    }
  });
  refuseRepeatedLevels(base, cib);
  // A line may quote a masked secret, possibly inside a longer value, so restore the originals.
  if (lines.some((line) => line.includes('**')))
    restoreSecrets(new Configuration(base), cib.child('configuration') ?? cib);
  return { cib, remarks };
}

/** ACLs can hide an element that a visible one names. Such a view is invalid, so only the daemon can validate edits. */
async function editedView(base: Element, edit: (file: string) => Promise<void>): Promise<Element> {
  const schema = base.get('validate-with');
  if (!isKnown(schema) || (await validate({ cib: base })).length === 0) return editedCopy(base, edit);
  return (await editedCopy(base.clone().set('validate-with', 'none'), edit)).set('validate-with', schema);
}
