/** Shrinks and describes a failing case. */
import { describe } from './command.js';
import { type Case, runCase, scriptOf, type Verdict } from './flows.js';
import type { Site } from './site.js';

export const sizeOf = ({ mine, theirs }: Verdict): number => mine.commands.length + theirs.commands.length;

/** Drop commands for as long as the case still violates the property. */
async function shrink(site: Site, given: Case, verdict: Verdict, property: string): Promise<Verdict> {
  const mine = verdict.mine.commands;
  const theirs = verdict.theirs.commands;
  const smaller = [
    ...mine.map((_, at) => ({ mine: scriptOf(mine.toSpliced(at, 1)), theirs: scriptOf(theirs) })),
    ...theirs.map((_, at) => ({ mine: scriptOf(mine), theirs: scriptOf(theirs.toSpliced(at, 1)) })),
  ];
  for (const scripts of smaller) {
    const next = await runCase(site, { ...given, ...scripts });
    if (next.violations.some((each) => each.property === property)) return shrink(site, given, next, property);
  }
  return verdict;
}

const indented = (text: string): string => text.trim().replace(/^/gm, '    ');

export async function report(site: Site, seed: number, given: Case, found: Verdict, property: string): Promise<string> {
  const { mine, theirs, result, violations } = await shrink(site, given, found, property);
  const show = async (state: Case['base']) => (await site.show(state)).replace(/\s*\\\n\s*/g, ' ');
  const isRevert = given.flow === 'undo' || given.flow === 'rollback';
  const parts = [
    [`base (${given.base.schema})`, await show(given.base)],
    [isRevert ? 'the change to revert' : 'mine', mine.commands.map(describe).join('\n')],
    [isRevert ? 'later' : 'theirs', theirs.commands.map(describe).join('\n')],
    ...(result ? [['result', await show(result)]] : []),
    ['violation', violations.find((each) => each.property === property)?.detail],
  ];
  const body = parts.map(([title, text = '']) => `  ${title}:\n${indented(text)}`);
  return [`SEED=${seed} (${given.flow}) violates: ${property}`, ...body].join('\n');
}
