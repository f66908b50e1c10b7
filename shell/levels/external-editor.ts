/** Edits a part of the configuration in the user's editor. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { decodeText } from '../../cib/xml/decode.js';
import { readWhole } from '../../lib/os/fs/read.js';
import { withTemporaryDirectory } from '../../lib/os/fs/temporary.js';
import type { Session } from '../session.js';
import { writeExcerptContext } from '../source/excerpt-context.js';
import { openEditor, wantsToEditAgain } from '../terminal/edit.js';
import type { Excerpt } from './configure/excerpt.js';
import { secretNames } from './secrets.js';

/** The prefix of a hint in the edited file. Hints are removed afterwards, because a comment would be stored. */
const HINT = '#>> ';

/**
 * Reopens the editor until the text is accepted or the user gives up.
 * @param preface hints above the text
 * @returns whether the text was accepted, changed or not
 */
export async function editExcerpt(
  session: Session,
  excerpt: Excerpt,
  preface: readonly string[] = [],
): Promise<boolean> {
  const name = excerpt.xml ? 'edit.xml' : 'edit.crm';
  return withTemporaryDirectory('crm-', async (directory) => {
    const file = join(directory, name);
    if (!excerpt.xml) writeExcerptContext(file, excerpt.context, await secretNames(session));
    return editUntilValid(session, excerpt, file, preface);
  });
}

const asHints = (texts: readonly string[]): string[] =>
  texts.flatMap((text) => text.split('\n')).map((line) => `${HINT}${line}`.trimEnd());

async function editUntilValid(session: Session, excerpt: Excerpt, file: string, preface: readonly string[]) {
  const originalLines = new Set(excerpt.text.split('\n'));
  const isHint = (line: string): boolean => line.startsWith(HINT.trimEnd()) && !originalLines.has(line);
  const heading = asHints(preface);
  let lines = excerpt.text.split('\n');
  let error: CibError | undefined;
  for (;;) {
    const line = error?.place.line;
    const messages = error ? asHints([`ERROR: ${error.message}`, ...error.details]) : [];
    writeFileSync(file, [...heading, ...lines.toSpliced(line ?? 0, 0, ...messages)].join('\n'), { mode: 0o600 });
    if (!(await openEditor(session, file, line && line + heading.length))) return false;
    try {
      lines = decodeText(readWhole(file))
        .split('\n')
        .filter((each) => !isHint(each));
      if (lines.join('\n') !== excerpt.text) await excerpt.take(lines.join('\n'));
      return true;
    } catch (thrown) {
      if (!(thrown instanceof CibError)) throw thrown;
      error = thrown;
      for (const text of [error.located, ...error.details]) session.say('error', text);
      if (!(await wantsToEditAgain(session))) return false;
    }
  }
}
