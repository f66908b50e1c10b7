import { replaceControlCharacters } from '../../lib/os/logging/printable.js';
import { isTerminal, writeAll } from '../../lib/os/stdio.js';

/** The terminal operations of console mode. */
export interface Terminal {
  /** Switch to full-screen mode, and report keys until `leave`. */
  enter(onKey: (key: string) => void, onResize: () => void): void;
  show(text: string): void;
  leave(): void;
}

const CTRL_C = '\u0003';
const SAVE = '\u001b[?1049h\u001b[?25l';
const RESTORE = '\u001b[?25h\u001b[?1049l';
const HOME = '\u001b[H';
const CLEAR_LINE = '\u001b[K';
const CLEAR_BELOW = '\u001b[J';

/** Truncate text to the size of the screen. */
export function fitToScreen(text: string, rows: number, columns: number): string[] {
  return replaceControlCharacters(text)
    .replace(/\n$/, '')
    .split('\n')
    .slice(0, rows)
    .map((line) => expandTabs(line).slice(0, columns));
}

function expandTabs(line: string): string {
  let out = '';
  for (const char of line) out += char === '\t' ? ' '.repeat(8 - (out.length % 8)) : char;
  return out;
}

/** This process's terminal. A pipe or file is written directly, because `process.stdout` would make it non-blocking. */
export function processTerminal(): Terminal {
  const isDumb = process.env['TERM'] === 'dumb';
  const stdin = isTerminal(0) ? process.stdin : undefined;
  const stdout = isTerminal(1) ? process.stdout : undefined;
  const write = (text: string): unknown => (stdout ? stdout.write(text) : writeAll(1, text));
  let currentText = '';
  const draw = (): void => {
    // A terminal of unknown size reports 0.
    const lines = fitToScreen(currentText, stdout?.rows || 24, stdout?.columns || 80);
    write(`${HOME}${lines.map((line) => `${line}${CLEAR_LINE}`).join('\r\n')}${CLEAR_BELOW}`);
  };
  return {
    enter(onKey, onResize) {
      if (!isDumb) write(SAVE);
      stdin?.setRawMode(true);
      stdin?.setEncoding('utf8');
      stdin?.on('data', (text) => {
        for (const key of String(text)) onKey(key === CTRL_C ? 'quit' : key);
      });
      // Exit when the terminal is closed.
      stdin?.on('end', () => onKey('quit'));
      for (const stream of [stdin, stdout]) stream?.on('error', () => onKey('quit'));
      stdin?.resume();
      stdout?.on('resize', () => {
        if (!isDumb) draw();
        onResize();
      });
    },
    show(text) {
      const isNew = text !== currentText;
      currentText = text;
      if (!isDumb) draw();
      // Without escape sequences nothing can be overwritten, so each screen follows the last.
      else if (isNew) write(`${fitToScreen(text, Infinity, Infinity).join('\r\n')}\r\n\r\n`);
    },
    leave() {
      stdin?.setRawMode(false);
      stdin?.pause();
      if (!isDumb) write(RESTORE);
    },
  };
}
