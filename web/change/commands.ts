import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { localDaemons } from '../../lib/command/daemons.js';
import { quoteWords } from '../../lib/command/quote.js';
import { ON_BEHALF } from '../../lib/pcsd/host.js';
import { splitWords } from '../../shell/grammar/words.js';
import { capture, type Embedder } from '../../tools/embedded.js';
import { CommandLineError } from '../../tools/pcs/cli/errors.js';
import { translateLegacyLine } from '../../tools/pcs/cli/older-lines.js';
import type { OptionName } from '../../tools/pcs/cli/options.js';
import { parseLine } from '../../tools/pcs/cli/parse.js';
import { NOUNS } from '../../tools/pcs/nouns.js';
import { routeOf, runLine } from '../../tools/pcs/run.js';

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
 * Runs a `pcs` command on a CIB file. Commands that accept `-f` change nothing else.
 * @throws CibError with its messages if it fails, or `EPERM` if the web UI does not allow it
 */
export async function runOn(file: string, words: readonly string[], now: () => number): Promise<CommandOutput> {
  await assertAllowed(words).catch((error: unknown) => {
    throw error instanceof CommandLineError ? new CibError('EINVAL', error.message) : error;
  });
  return run(['-f', file, ...words], undefined, now);
}

/**
 * Runs a `pcs` command on the cluster.
 * @throws CibError with its messages if it fails
 */
export async function run(
  words: readonly string[],
  client: CibClient | undefined,
  now: () => number,
): Promise<CommandOutput> {
  const env = { ...process.env, CIB_user: undefined, CIB_shadow: undefined, [ON_BEHALF]: 'true' };
  const daemons = localDaemons(env, 'pcs');
  // Some tools leave their connections open until the process exits.
  const connections: { close(): unknown }[] = [];
  const track = <Connection extends { close(): unknown }>(connection: Connection): Connection => {
    connections.push(connection);
    return connection;
  };
  const embedder: Embedder = {
    ...daemons,
    attributes: () => daemons.attributes().then(track),
    controller: () => daemons.controller().then(track),
    env,
    now: () => new Date(now()),
    async cib() {
      if (client) return client;
      throw new CibError('ENOTCONN');
    },
  };
  const { status, output, errorOutput } = await capture(embedder, (make, streams) =>
    runLine(NOUNS, words, make, streams, ({ text }) => `${text}\n`),
  ).finally(() => Promise.all(connections.map((connection) => connection.close())));
  const errorLines = errorOutput
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  if (status !== 0) throw new CibError('EINVAL', errorLines.join('\n') || output || `pcs exited with status ${status}`);
  return { output, remarks: errorLines };
}

async function assertAllowed(words: readonly string[]): Promise<void> {
  const line = parseLine(translateLegacyLine(words) ?? words);
  const { command } = await routeOf(NOUNS, line.words);
  if (line.words.join(' ') === 'status')
    throw new CibError('EINVAL', 'The Status tab shows that. Here, use `status resources` or `status nodes`.');
  const options = [...line.given.keys()];
  const isEditing = ALLOWED_NOUNS.has(line.words[0] ?? '') && (!command || command.options?.includes('f'));
  if (isEditing && options.every((name) => ALLOWED_OPTIONS.has(name))) return;
  throw new CibError('EPERM', `pcs ${quoteWords(words)}: not available in the web UI; run it on a node`);
}
