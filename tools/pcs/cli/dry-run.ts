import { emptyCib } from '../../../cib/document/empty.js';
import type { Element } from '../../../cib/xml/element.js';
import { impactText } from '../../configuration/impact/impact.js';
import { preview } from '../../configuration/impact/preview.js';
import type { Answer, PcsCommand } from './command.js';
import type { PcsContext } from './context.js';

/** Run a command on a copy of the CIB, then show what it changed there and what the cluster would do. */
export async function dryRun(command: PcsCommand, words: readonly string[], context: PcsContext): Promise<Answer> {
  const base = context.isFileMissing
    ? emptyCib()
    : ((await (await context.cib()).call({ operation: 'query' })).output as Element);
  let answer: Answer | undefined;
  const { changes, impact } = await preview(base, context.world.now().getTime(), async (file) => {
    answer = (await command.run(words, context.onCopy(file))) ?? undefined;
  });
  if (changes.length === 0) return answer ?? { text: () => ['Nothing would be changed.'] };
  return {
    text: () => ['Planned changes:', ...changes.map((line) => `  ${line}`), impactText(impact).trimEnd()],
  };
}
