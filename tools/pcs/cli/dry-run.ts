import { emptyCib } from '../../../cib/document/empty.js';
import type { Element } from '../../../cib/xml/element.js';
import { impactText, preview } from '../../../lib/editing/impact.js';
import type { Answer, PcsCommand } from './command.js';
import type { PcsContext } from './context.js';

/** Run a command on a copy of the CIB, then show what it changed there and what the cluster would do. */
export async function dryRun(command: PcsCommand, words: readonly string[], context: PcsContext): Promise<Answer> {
  const client = context.isFileMissing ? undefined : await context.cib();
  const base = client ? ((await client.call({ operation: 'query' })).output as Element) : emptyCib();
  let answer: Answer | undefined;
  const edit = async (file: string): Promise<void> => {
    answer = (await command.run(words, context.onCopy(file))) ?? undefined;
  };
  const now = context.world.now().getTime();
  const { changes, impact } = await preview(base, now, edit, await client?.installedScheduler?.());
  if (changes.length === 0) return answer ?? { text: () => ['Nothing would be changed.'] };
  return {
    text: () => ['Planned changes:', ...changes.map((line) => `  ${line}`), impactText(impact).trimEnd()],
  };
}
