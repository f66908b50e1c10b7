/** The words that a command's grammar accepts at one position, derived from its completions. */
import { expectedAfter } from '../../complete/expected.js';
import { sourcesOf } from '../../complete/sources.js';
import type { Candidate, Expectation } from '../../grammar/expectation.js';
import type { Word } from '../../grammar/words.js';
import type { Command } from '../../level.js';
import type { Session } from '../../session.js';
import type { Names } from './names.js';

/** Stands for every name of the CIB in the completions, so that their cost does not depend on its size. */
const ANY_NAME = '\0';
/** Excludes patterns, selectors, expressions and numbers. */
const PLAIN_NAME = /^[a-z_][\w.-]*$/i;
/** The title of an argument such as `<id>`, as opposed to one with a fixed form such as `role=<role>`. */
const PLACEHOLDER = /^<[^<>]+>$/;

export type Meaning = 'keyword' | 'reference' | 'unknown';

export class Slot {
  private readonly expectations: readonly Expectation[];
  private readonly candidates: readonly Candidate[];
  private readonly isPath: boolean;

  /** @param words the command's name and the arguments before this position */
  constructor(session: Session, command: Command, words: readonly Word[]) {
    const names = () => [ANY_NAME];
    const none = () => [];
    const sources = {
      ...sourcesOf(session, words),
      ids: names,
      resources: names,
      idsWhere: names,
      nodes: names,
      devices: names,
      agents: none,
      shadows: none,
      files: none,
    };
    this.expectations = expectedAfter(session, command, words, true);
    this.isPath = this.expectations.some(({ isPath }) => isPath);
    this.candidates = this.expectations.flatMap(({ complete }) => complete?.(sources, '') ?? []);
  }

  /**
   * @param isUnfinished the word is still being typed
   * @returns undefined for free text, and wherever the word may be valid
   */
  meaningOf(word: string, isUnfinished: boolean, names: Names | undefined): Meaning | undefined {
    const lower = word.toLowerCase();
    const literals = this.candidates.map(({ text }) => text.toLowerCase());
    if (literals.includes(lower)) return 'keyword';
    const readings = this.namesIn(word);
    if (!names || readings.length === 0) return undefined;
    if (readings.some((name) => names.has(name))) return 'reference';
    // Up to its dot, a path may yet become a selector or the name of a section.
    const isPrefix =
      names.hasPrefix(word) || (this.isPath && !word.includes('.')) || literals.some((text) => text.startsWith(lower));
    return (isUnfinished && isPrefix) || this.acceptsUnlisted(word) ? undefined : 'unknown';
  }

  /** The parts of a word that can be a name here: all of it, or the start of `vip.ip` or `db:Promoted`. */
  private namesIn(word: string): string[] {
    const isName = this.candidates.some(({ text }) => text === ANY_NAME);
    const isQualified = this.expectations.some(({ title }) => title.includes('>[:'));
    return [
      ...(isName ? [isQualified ? word.replace(/:\w*$/, '') : word] : []),
      // An id can contain dots.
      ...(this.isPath ? [...word.matchAll(/\.|$/g)].map(({ index }) => word.slice(0, index)) : []),
    ].filter((name) => PLAIN_NAME.test(name));
  }

  private acceptsUnlisted(word: string): boolean {
    return (
      this.candidates.some(({ text, open }) => open && word.startsWith(text)) ||
      this.expectations.some(({ title, complete, find, isPath, unlisted }) =>
        complete || isPath ? unlisted?.test(word) : find || PLACEHOLDER.test(title),
      )
    );
  }
}
