/** History navigation. */
export class Recall {
  /** Index in the history; -1 is the line being typed. */
  private at = -1;
  private typed = '';
  /** The history index of the line that Alt-. last used. */
  private lastWordLine = 0;

  /** @param lines newest first */
  constructor(private readonly lines: readonly string[]) {}

  /** The search prefix, which is the text that the user typed. Editing a recalled line starts a new search. */
  prefix(current: string): string {
    if (current !== this.lines[this.at]) {
      this.at = -1;
      this.typed = current;
    }
    return this.typed;
  }

  /** The next older line with this prefix, if any. */
  older(current: string, beginning = ''): string | undefined {
    if (this.at < 0) this.typed = current;
    const found = this.lines.findIndex((line, i) => i > this.at && line.startsWith(beginning) && line !== current);
    return found < 0 ? undefined : this.lines[(this.at = found)];
  }

  /** The next newer line with this prefix, or else the line being typed. */
  newer(current: string, beginning = ''): string | undefined {
    if (this.at < 0) return undefined;
    for (let i = this.at - 1; i >= 0; i--) {
      const line = this.lines[i] as string;
      if (line.startsWith(beginning) && line !== current) return this.lines[(this.at = i)];
    }
    this.at = -1;
    return this.typed;
  }

  /** Alt-.: returns the previous line's last word, and the word to replace. Repeating it steps through older lines. */
  lastWord(again: boolean): [word: string, instead: string] {
    const wordAt = (at: number): string => this.lines[at]?.trim().split(/\s+/).at(-1) ?? '';
    const instead = again ? wordAt(this.lastWordLine) : '';
    this.lastWordLine = again ? Math.min(this.lastWordLine + 1, this.lines.length - 1) : 0;
    return [wordAt(this.lastWordLine), instead];
  }

  oldest(current: string): string | undefined {
    if (this.at < 0) this.typed = current;
    if (this.lines.length === 0) return undefined;
    return this.lines[(this.at = this.lines.length - 1)];
  }
}

/** Incremental reverse search of the history. */
export class Search {
  text = '';
  private at = -1;

  constructor(private readonly lines: readonly string[]) {}

  /** The current match. */
  get found(): string | undefined {
    return this.lines[this.at];
  }

  get prompt(): string {
    const failed = this.text !== '' && this.found === undefined ? 'failed ' : '';
    return `(${failed}reverse-i-search)'${this.text}': `;
  }

  /** Restart from the newest line with a new search text. */
  seek(text: string): void {
    this.text = text;
    this.at = text === '' ? -1 : this.lines.findIndex((line) => line.includes(text));
  }

  older(): void {
    const next = this.lines.findIndex(
      (line, i) => i > this.at && this.text !== '' && line.includes(this.text) && line !== this.found,
    );
    if (next >= 0) this.at = next;
  }

  newer(): void {
    const next = this.lines.findLastIndex((line, i) => i < this.at && line.includes(this.text) && line !== this.found);
    if (next >= 0) this.at = next;
  }
}
