/** Pasted lines that wait for a command prompt. */
export class PastedLines {
  private lines: string[] = [];
  private taken = 0;
  /** The text after the last newline, which is shown at the prompt but not entered. */
  private rest = '';

  get isEmpty(): boolean {
    return this.taken === this.lines.length && this.rest === '';
  }

  /** @param parts a text, split at its line ends */
  add([first = '', ...more]: readonly string[]): void {
    this.rest += first;
    for (const part of more) {
      this.lines.push(this.rest);
      this.rest = part;
    }
  }

  take(): { readonly text: string; readonly isWhole: boolean } {
    const line = this.lines[this.taken];
    if (line !== undefined) {
      this.taken++;
      return { text: line, isWhole: true };
    }
    const text = this.rest;
    this.clear();
    return { text, isWhole: false };
  }

  /** @returns the number of non-blank lines discarded */
  clear(): number {
    const { length } = [...this.lines.slice(this.taken), this.rest].filter((line) => line.trim() !== '');
    this.lines = [];
    this.taken = 0;
    this.rest = '';
    return length;
  }
}
