/** Findings quote their statements, and the output of a check ends up in the logs of CI jobs. */
import { HIDDEN, secretsOf } from '../../cib/options/secrets.js';
import { tryOrUndefined } from '../../cib/result/error.js';
import { maskedLine } from '../../lib/editing/objects.js';
import { physicalLines } from '../grammar/words.js';
import type { Diagnostic } from './diagnostic.js';
import { type Entries, type Entry, isXml, type Source } from './entries.js';
import { spansOf, wordsIn } from './places.js';

/** A longer line would bury the findings, and each of its words can have one. */
const MAX_SOURCE_LENGTH = 500;

export class Masking {
  private readonly lines = new Map<string, readonly string[]>();
  private readonly secrets = new Map<Entry, readonly string[]>();

  /** @param secret the names whose values are masked; undefined turns masking off */
  constructor(
    private readonly sources: readonly Source[],
    private readonly entries: Entries,
    private readonly secret: RegExp | undefined,
  ) {}

  messageOf({ file, line, message }: Diagnostic): string {
    const { secret } = this;
    const entry = this.entries.at(file, line);
    if (!secret || !entry) return message;
    if (!entry.statement || /^xml\s/i.test(entry.statement.line.text)) return maskedLine(message, secret);
    if (!this.secrets.has(entry)) this.secrets.set(entry, secretsIn(entry, secret));
    let masked = message;
    for (const text of this.secrets.get(entry) ?? []) {
      for (const { start, end } of spansOf(masked, text).reverse())
        masked = masked.slice(0, start) + HIDDEN + masked.slice(end);
    }
    return masked;
  }

  /** The line of a finding, up to its first secret. @returns undefined if that leaves out the word at fault */
  sourceOf({ file, line, endLine, endColumn }: Diagnostic): string | undefined {
    if (!this.lines.has(file)) {
      const source = this.sources.find((each) => each.file === file);
      this.lines.set(file, (source && !isXml(source) && tryOrUndefined(() => physicalLines(source.text))) || []);
    }
    const whole = this.lines.get(file)?.[line - 1];
    if (!whole || whole.length > MAX_SOURCE_LENGTH) return undefined;
    const masked = maskedLine(whole, this.secret);
    return whole.startsWith(masked.slice(0, endLine === line ? endColumn - 1 : undefined)) ? masked : undefined;
  }
}

const secretsIn = (entry: Entry, secret: RegExp): string[] =>
  wordsIn(entry).flatMap((word) => {
    const [, name = '', value = word.text] = /^([^=]*)=(.*)$/s.exec(word.text) ?? [];
    return secretsOf(name, value, secret).map(({ text }) => text);
  });
