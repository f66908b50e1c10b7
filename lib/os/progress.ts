import { printable } from './logging/printable.js';
import { writeAll } from './stdio.js';

/** A longer line could wrap, and would then not be replaced. */
const PROGRESS_COLUMNS = 79;

export const waitingText = (elapsedMs: number, subject: string): string =>
  `Waiting (${Math.floor(elapsedMs / 1000)} s): ${subject}`.slice(0, PROGRESS_COLUMNS);

/** Returns a function that redraws one line on stderr. It erases with spaces, which also works on a dumb terminal. */
export function progressLine(): (text: string) => void {
  let previous = '';
  return (text) => {
    const line = printable(text);
    const erasure = line.length < previous.length ? `\r${' '.repeat(previous.length)}` : '';
    // As bytes, because `writeAll` replaces a carriage return in text.
    if (line !== previous) writeAll(2, Buffer.from(`${erasure}\r${line}`));
    previous = line;
  };
}
