import type { Files } from '../os/fs/files.js';

const PREFIX = 'synced-';

export const endMarksIn = (names: readonly string[]): string[] => names.filter((name) => name.startsWith(PREFIX));

/** The sequence that the journal is known to have reached; 0 if there is no mark. */
export const markedEnd = (names: readonly string[]): number =>
  Math.max(0, ...endMarksIn(names).map((name) => Number(name.slice(PREFIX.length)) || 0));

/**
 * An empty file whose name says how far the journal has been synced. Without it a truncated journal looks like one
 * whose last write was interrupted. The mark itself is not synced: it may lag, but is never ahead.
 */
export class EndMark {
  private path: string | undefined;

  constructor(
    private readonly files: Files,
    private readonly directory: string,
  ) {}

  async advance(sequence: number): Promise<void> {
    const { files, directory } = this;
    const path = `${directory}/${PREFIX}${sequence}`;
    try {
      if (this.path === undefined) {
        for (const name of endMarksIn(await files.list(directory))) await files.remove(`${directory}/${name}`);
        await (await files.append(path)).close();
      } else if (this.path !== path) await files.rename(this.path, path);
      this.path = path;
    } catch {
      // The journal reports a failing disk itself.
      this.path = undefined;
    }
  }
}
