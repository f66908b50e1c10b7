import type { Line } from './line.js';
import type { Size } from './menu.js';
import { characters, drawable, placeAfter, width } from './width.js';

/** The part of a line around its cursor that fits the screen, with an ellipsis for the rest. It moves by half a screen. */
export function windowOf(prompt: string, line: Line, { columns, rows }: Size): Line {
  const { text, cursor } = line;
  // A wide character can leave the last column of a row empty.
  const room = (rows - 2 - placeAfter(prompt, columns).row) * (columns - 1) - 2;
  const page = Math.max(2, Math.floor(room / 2));
  const starts = [0];
  let at = 0;
  let used = 0;
  for (const character of characters(text)) {
    const wide = width(drawable(character));
    if (used + wide > page) {
      starts.push(at);
      used = 0;
    }
    at += character.length;
    used += wide;
  }
  const first = Math.max(0, starts.findLastIndex((start) => start <= cursor) - 1);
  const from = starts[first] ?? 0;
  const to = starts[first + 2] ?? text.length;
  const head = from > 0 ? '…' : '';
  const tail = to < text.length ? '…' : '';
  return { text: head + text.slice(from, to) + tail, cursor: head.length + cursor - from };
}
