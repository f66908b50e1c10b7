import type { Line } from './line.js';
import { characters, drawable, width } from './width.js';

/** A prompt and a line on a terminal that has no escape sequences (`TERM=dumb`): only Backspace moves the cursor. */
export class PlainView {
  private shown: readonly string[] = [];
  /** Characters before the cursor. */
  private cursor = 0;
  private below = '';

  constructor(
    private readonly write: (text: string) => void,
    private readonly columns: () => number,
  ) {}

  begin(): void {
    this.shown = [];
    this.cursor = 0;
  }

  /** Its prompt erases nothing. */
  endLine(): void {}

  /** @param below extra rows; when they change, they are printed and the input line is repeated after them */
  draw(prompt: string, { text, cursor }: Line, below: readonly string[] = []): void {
    const whole = characters(prompt + drawable(text));
    const at = characters(prompt + drawable(text.slice(0, cursor))).length;
    this.show(whole, at);
    const rows = below.join('\r\n');
    if (rows !== '' && rows !== this.below) {
      this.insertAbove(below);
      this.show(whole, at);
    }
    this.below = rows;
  }

  finish(prompt: string, line: Line): void {
    this.draw(prompt, { ...line, cursor: line.text.length });
    this.write('\r\n');
    this.begin();
  }

  rewrapped(): void {}

  /** A dumb terminal cannot erase the current prompt, so print the lines below it. */
  insertAbove(lines: readonly string[]): void {
    this.write((this.shown.length > 0 ? ['', ...lines] : lines).map((line) => `${line}\r\n`).join(''));
    this.begin();
  }

  clearScreen(): void {
    this.insertAbove([]);
  }

  private show(whole: readonly string[], at: number): void {
    const columnsOf = (graphemes: readonly string[]): number => width(graphemes.join(''));
    const { shown, cursor } = this;
    let kept = 0;
    while (kept < cursor && shown[kept] === whole[kept]) kept++;
    // Backspace does not return to an earlier row.
    const rowStart = columnsOf(shown) - (columnsOf(shown) % this.columns());
    if (kept < cursor && columnsOf(shown.slice(0, kept)) < rowStart) {
      this.insertAbove([]);
      this.show(whole, at);
      return;
    }
    const erased = Math.max(0, columnsOf(shown) - columnsOf(whole));
    const back = (columns: number): string => '\b'.repeat(columns);
    const rest = whole.slice(kept).join('') + ' '.repeat(erased);
    this.write(back(columnsOf(shown.slice(kept, cursor))) + rest + back(erased + columnsOf(whole.slice(at))));
    this.shown = whole;
    this.cursor = at;
  }
}
