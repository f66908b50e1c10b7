import { printable } from './logging/printable.js';
import { writeAll } from './stdio.js';

/** Returns a function that redraws one line on stderr. It erases with spaces, which also works on a dumb terminal. */
export function progressLine(): (text: string) => void {
  let shown = '';
  return (text) => {
    const line = printable(text);
    const erasure = line.length < shown.length ? `\r${' '.repeat(shown.length)}` : '';
    // As bytes, because `writeAll` replaces a carriage return in text.
    if (line !== shown) writeAll(2, Buffer.from(`${erasure}\r${line}`));
    shown = line;
  };
}
