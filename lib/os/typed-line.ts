/** Reads one line from the terminal on standard input. Prompts go to standard error. */
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { isTerminal, writeAll } from './stdio.js';

/** Prompts for a line, and does not echo it. Its result is undefined after Ctrl-C or Ctrl-D. */
export type AskHidden = (prompt: string) => Promise<string | undefined>;

/** The product's only prompt for passwords and secrets. */
export const askHidden: AskHidden = async (prompt) => {
  // The terminal must be in raw mode before the prompt appears, or it echoes the first keys.
  const typed = readLine('', new Writable({ write: (_chunk, _encoding, done) => done() }));
  writeAll(2, prompt);
  const line = await typed;
  writeAll(2, '\n');
  return line;
};

/** @returns undefined after Ctrl-C or Ctrl-D */
export const askVisible = (prompt: string): Promise<string | undefined> =>
  readLine(prompt, isTerminal(2) ? process.stderr : stderrStream());

const stderrStream = (): Writable =>
  new Writable({
    write(chunk: Uint8Array, _encoding, done) {
      writeAll(2, chunk);
      done();
    },
  });

async function readLine(prompt: string, output: NodeJS.WritableStream): Promise<string | undefined> {
  const input = process.stdin;
  // crm's line editor would take the keys for its next command, and show them.
  const others = input.listeners('data') as ((chunk: Buffer) => void)[];
  for (const listener of others) input.off('data', listener);
  const lines = createInterface({ input, output, terminal: true, prompt });
  try {
    return await new Promise<string | undefined>((resolve) => {
      lines.once('line', resolve).once('close', () => resolve(undefined));
      // readline pauses its input after Ctrl-Z.
      lines.on('SIGCONT', () => lines.resume());
      lines.prompt();
    });
  } finally {
    lines.close();
    for (const listener of others) input.on('data', listener);
  }
}
