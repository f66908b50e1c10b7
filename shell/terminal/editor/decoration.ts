/** The colours of the line being typed, and the suggestion after it. */
import type { TypingPaint } from '../../syntax/paint.js';
import type { Line } from './line.js';
import { clipped, drawable } from './width.js';

export interface Span {
  readonly start: number;
  readonly end: number;
  readonly style: Exclude<keyof TypingPaint, 'suggestion'>;
}

export interface Decorator {
  readonly paint: TypingPaint;
  /** In order, without overlaps. */
  spansOf(line: Line): Promise<readonly Span[]>;
  /** An earlier line that begins with this text. */
  suggest(text: string): string | undefined;
}

/** A key is echoed at once with the colours that are known, and the line is redrawn if new ones differ. */
export class Decoration {
  /** The text that accepting the suggestion appends. */
  suggested = '';
  private coloured: { readonly text: string; readonly spans: readonly Span[] } = { text: '', spans: [] };
  private requested: Line | undefined;

  constructor(
    private readonly decorator: Decorator,
    private readonly redraw: () => void,
  ) {}

  /** Compute the colours of a line in the background. */
  request(line: Line): void {
    if (line.text === this.requested?.text && line.cursor === this.requested.cursor) return;
    this.requested = line;
    const adopt = (spans: readonly Span[]): void => {
      if (this.requested !== line) return;
      const before = this.painted(line.text);
      this.coloured = { text: line.text, spans };
      if (this.painted(line.text) !== before) this.redraw();
    };
    // A fault in a grammar must not end the session over a colour. It is reported when the line runs.
    this.decorator.spansOf(line).then(adopt, () => adopt([]));
  }

  /** The text with the colours of the part that is unchanged since they were computed. */
  painted(text: string): string {
    let result = '';
    let at = 0;
    for (const { start, end, style } of this.coloured.spans) {
      if (!text.startsWith(this.coloured.text.slice(0, end))) break;
      result += drawable(text.slice(at, start)) + this.decorator.paint[style](drawable(text.slice(start, end)));
      at = end;
    }
    return result + drawable(text.slice(at));
  }

  /**
   * Choose the suggestion for a line.
   * @param columns the room for it; 0 for no suggestion
   * @returns the suggestion as it is drawn
   */
  suggestion({ text, cursor }: Line, columns: number): string {
    const isWanted = columns > 0 && cursor === text.length && text.trim() !== '';
    this.suggested = (isWanted ? this.decorator.suggest(text)?.slice(text.length) : undefined) ?? '';
    return this.decorator.paint.suggestion(this.suggested && clipped(drawable(this.suggested), columns));
  }

  /** The part of the suggestion that a key accepts: all of it, its next word, or nothing. */
  acceptedBy(key: string): string {
    if (['right', 'end', 'ctrl-e', 'ctrl-f'].includes(key)) return this.suggested;
    return (['alt-f', 'alt-right', 'ctrl-right'].includes(key) && /^\s*\S+/.exec(this.suggested)?.[0]) || '';
  }
}
