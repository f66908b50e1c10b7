/** The shell for a user who types on a terminal while the output goes elsewhere, as in `crm | tee log`. */
import { readChunk } from '../lib/os/fs/stream.js';
import { type LineResult, runLine } from './run.js';
import type { Session } from './session.js';

/**
 * The terminal itself edits the line. Prompts go with the output, which keeps both in order behind a pipe.
 * @returns 0, or 1 if a command failed
 */
export async function runPlainPrompt(session: Session): Promise<number> {
  const typed: string[] = [];
  const readLine = async (prompt: string): Promise<string | undefined> => {
    session.narrate(prompt);
    // A terminal returns one line for each read, unless it is in raw mode.
    if (typed.length === 0) typed.push(...(String(await readChunk(0)).match(/.*\n|.+/g) ?? []));
    if (typed.length === 0) session.narrate('\n');
    return typed.shift()?.trimEnd();
  };
  session.prompter = async (question) => (await readLine(question)) ?? 'n';
  let ok = true;
  let result: LineResult;
  do {
    let line = await readLine(session.prompt);
    while (line?.endsWith('\\')) line = `${line.slice(0, -1)} ${(await readLine('> ')) ?? ''}`;
    result = await runLine(session, line ?? 'quit');
    ok &&= result.ok;
    if (line === undefined) break;
  } while (!result.quits);
  return ok ? result.status : 1;
}
