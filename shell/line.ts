/** Reads a line before any of it runs, since its options say how it runs. */

import { ignoreCibError } from '../cib/result/error.js';
import { type Arguments, looksLikeOption } from './grammar/take-options.js';
import { type MaskedText, maskLine } from './line-mask.js';
import { type LineOptions, lineOptionsOf } from './options.js';
import type { Session } from './session.js';
import { argumentsOf, type Target, targetOf } from './target.js';

export interface Line extends Target {
  readonly masked: MaskedText;
  /** Present with the command. */
  readonly given?: Arguments;
  /** crm's own options, which hold for this line. */
  readonly options?: LineOptions | undefined;
}

export async function readLine(session: Session, text: string): Promise<Line> {
  const found = await targetOf(session.level, text, session.stack[0]);
  const target = { ...found, masked: maskLine(session, found) };
  const { command, words } = target;
  if (!command) return target;
  // Only the configuration tells whether such a word stands in the position of a value.
  if (command.isStatement && words.some((word) => looksLikeOption(word.text))) {
    session.dropStaleWorkspace();
    await session.workspace().catch(ignoreCibError);
  }
  const given = argumentsOf(session, command, target);
  const { options, fault } = lineOptionsOf(given.crm, session.options);
  return { ...target, given: { ...given, fault: given.fault ?? fault }, options };
}
