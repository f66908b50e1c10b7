import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { withTemporaryDirectory } from '../../lib/os/fs/temporary.js';
import { readPlainText } from '../../lib/os/fs/text.js';
import { userCommand } from '../../lib/os/processes/user-command.js';
import { scanWords } from '../grammar/words.js';
import { saysYes } from '../questions.js';
import type { Session } from '../session.js';

/**
 * Open a text in the editor until it is valid or the user gives up.
 * @param check throws if the text is invalid
 * @returns the new text; undefined if the user gave up
 * @throws CibError `ENOTSUP` without a terminal
 */
export async function editText(
  session: Session,
  text: string,
  name: string,
  check: (text: string) => unknown,
): Promise<string | undefined> {
  if (!session.console.runInTerminal) throw new CibError('ENOTSUP', 'edit not allowed in batch mode');
  return withTemporaryDirectory('crm-', async (directory) => {
    const file = join(directory, name);
    writeFileSync(file, text, { mode: 0o600 });
    for (;;) {
      if (!(await openEditor(session, file))) return undefined;
      try {
        const edited = readPlainText(file);
        await check(edited);
        return edited;
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        for (const line of [error.located, ...error.details]) session.say('error', line);
        if (!(await wantsToEditAgain(session))) return undefined;
      }
    }
  });
}

/** Editors that take `+LINE`; others are just given the file. */
const SUPPORTS_LINE_ARGUMENT = /(^|\/)(vi|vim|nvim|view|emacs|emacsclient|nano|joe|jed|mg|micro|kak|ed)$/;

export async function openEditor(session: Session, file: string, line?: number): Promise<boolean> {
  const editor = (await session.preferences()).get('core.editor') || 'vi';
  const program = scanWords(editor)[0]?.text ?? '';
  const at = line !== undefined && SUPPORTS_LINE_ARGUMENT.test(program) ? [`+${line}`] : [];
  const status = (await session.console.runInTerminal?.(...userCommand(editor, ...at, file))) ?? 127;
  if (status === 0) return true;
  const failure = status === 126 || status === 127 ? 'cannot be run' : `exited with status ${status}`;
  session.say('error', `the editor '${editor}' ${failure}: nothing was changed`);
  return false;
}

/** Always false with `--yes`, whose automatic yes would reopen the editor endlessly. */
export const wantsToEditAgain = async (session: Session): Promise<boolean> =>
  !saysYes(session.options) && (await session.ask('Edit or discard changes (yes to edit, no to discard)?'));
