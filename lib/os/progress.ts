import { printable } from './logging/printable.js';
import { writeAll } from './stdio.js';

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
