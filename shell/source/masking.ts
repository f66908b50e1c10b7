import { tryOrUndefined } from '../../cib/result/error.js';
import { maskedLine } from '../../lib/editing/objects.js';
import { physicalLines } from '../grammar/words.js';
import { InputMask } from '../input-mask.js';
import type { Diagnostic } from './diagnostic.js';
import { isXml, type Source } from './entries.js';

/** A longer line would bury the findings, and each of its words can have one. */
const MAX_SOURCE_LENGTH = 500;

export class Masking {
  private readonly lines = new Map<string, readonly string[]>();

  /**
   * @param secret the names whose values are masked; undefined turns masking off
   * @param mask learns the secrets of the sources
   */
  constructor(
    private readonly sources: readonly Source[],
    private readonly secret: RegExp | undefined,
    private readonly mask = new InputMask(() => secret),
  ) {
    for (const { text, variables } of sources) this.mask.add(text, variables);
  }

  messageOf({ message }: Diagnostic): string {
    return this.mask.hide(message);
  }

  /**
   * The line of a finding, up to its first secret.
   * @returns undefined if that leaves out the word at fault
   */
  sourceOf({ file, line, endLine, endColumn }: Diagnostic): string | undefined {
    if (!this.lines.has(file)) {
      const source = this.sources.find((each) => each.file === file);
      this.lines.set(file, (source && !isXml(source) && tryOrUndefined(() => physicalLines(source.text))) || []);
    }
    const whole = this.lines.get(file)?.[line - 1];
    if (!whole || whole.length > MAX_SOURCE_LENGTH) return undefined;
    const masked = this.mask.hide(maskedLine(whole, this.secret));
    return whole.startsWith(masked.slice(0, endLine === line ? endColumn - 1 : undefined)) ? masked : undefined;
  }
}
