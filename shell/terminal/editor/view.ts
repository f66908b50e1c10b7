import type { Line } from './line.js';
import { drawable, placeAfter } from './width.js';

/** Synchronized output: a terminal that supports it draws the frame at once, without flicker. */
const FRAME_START = '\u001b[?2026h';
const FRAME_END = '\u001b[?2026l';

/** Draws the prompt and the input line, wrapping over several terminal rows if needed. */
export class View {
  /** The cursor's row, relative to the prompt. */
  private row = 0;
  private shown = '';

  constructor(
    private readonly write: (text: string) => void,
    private readonly columns: () => number,
  ) {}

  /** Start a new prompt on the cursor's row. */
  begin(): void {
    this.row = 0;
    this.shown = '';
  }

  /**
   * @param below rows under the line, each narrower than the terminal
   * @param decorated the line as it is drawn: with colours, and any suggestion after it
   */
  draw(prompt: string, { text, cursor }: Line, below: readonly string[] = [], decorated = drawable(text)): void {
    const whole = prompt + decorated;
    const beforeCursor = prompt + drawable(text.slice(0, cursor));
    const columns = this.columns();
    const end = placeAfter(whole, columns);
    const at = placeAfter(beforeCursor, columns);
    const typed = whole.slice(this.shown.length);
    const isPlain = cursor === text.length && at.row === end.row && at.column === end.column && below.length === 0;
    const appended = isPlain && this.shown !== '' && whole.startsWith(this.shown);
    if (appended && end.row === this.row && end.column > 0) this.write(typed);
    else {
      // The cursor stays at the right margin after a full row, so write a space to force the wrap.
      const forcedWrap = end.column === 0 && whole !== '' ? ' \r' : '';
      const drawn = [whole + forcedWrap, ...below].join('\n').replaceAll('\n', '\r\n');
      const back = `${up(end.row + below.length - at.row)}\r${at.column > 0 ? `\u001b[${at.column}C` : ''}`;
      const frame = this.eraseFromPrompt() + drawn + back;
      this.write(below.length > 0 ? FRAME_START + frame + FRAME_END : frame);
    }
    this.row = at.row;
    // Text after the cursor must be redrawn on insertion.
    this.shown = isPlain ? whole : '';
  }

  /** Draw the final line, and move the cursor below it. */
  finish(prompt: string, line: Line, decorated?: string): void {
    this.draw(prompt, { ...line, cursor: line.text.length }, [], decorated);
    this.write('\r\n');
    this.begin();
  }

  /** After a resize, the terminal may have rewrapped the line. */
  rewrapped(prompt: string, { text, cursor }: Line): void {
    this.row = placeAfter(prompt + drawable(text.slice(0, cursor)), this.columns()).row;
    this.shown = '';
  }

  /** Replace the prompt with these lines. The next `draw` puts the prompt below them. */
  insertAbove(lines: readonly string[]): void {
    this.write(this.eraseFromPrompt() + lines.map((line) => `${line}\r\n`).join(''));
    this.begin();
  }

  /** A row of spaces wraps only if the cursor was not at the margin. */
  endLine(): void {
    this.write(`${' '.repeat(this.columns())}\r\u001b[K`);
  }

  clearScreen(): void {
    this.write('\u001b[H\u001b[2J');
    this.begin();
  }

  /** Move to the start of the prompt, and erase to the end of the screen. */
  private eraseFromPrompt(): string {
    return `${up(this.row)}\r\u001b[J`;
  }
}

const up = (rows: number): string => (rows > 0 ? `\u001b[${rows}A` : '');
