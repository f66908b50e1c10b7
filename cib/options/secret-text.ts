/** The search for secrets in free text: messages, logs and agents' output. Data is masked by name, in `secrets.ts`. */
import type { Element } from '../xml/element.js';
import { escapeAttribute } from '../xml/serialize.js';
import { fieldName, HIDDEN, replaceSecretParts, SECRET, SECRET_NAMES, secretFields, secretsOf } from './secrets.js';

export type TextMask = (text: string) => string;

/** A shorter secret also occurs by chance. */
export const MIN_DISTINCT_LENGTH = 4;

/** Where a message has a secret, besides after its label. */
export type Reach = 'nowhere' | 'in-quotes' | 'anywhere';

export interface Secret {
  /** The name, option or URL user that precedes it. */
  readonly label: string;
  readonly text: string;
}

/** One way to write a secret. */
interface Spelling {
  readonly secret: string;
  readonly labels: Set<string>;
  replacement: string;
  reach: Reach;
  isInput: boolean;
}

interface Place {
  readonly text: string;
  readonly start: number;
}

/** @param place where a message has the word */
export type IsPublic = (word: string, place?: Place) => boolean;

interface Match extends Place {
  readonly end: number;
  readonly spelling: Spelling;
}

const REACHES: readonly Reach[] = ['nowhere', 'in-quotes', 'anywhere'];
/** As in the output of `set -x`. */
const ESCAPED_APOSTROPHES = ["'\\''", `'"'"'`, "\\'"];
/** A stored value such as `Started` or `2024` is also a state, a date or a word of a message. */
const WORD_OR_NUMBER = /^(?:[A-Za-z][a-z]{0,11}|\d{1,5}|\d*\.[\d.]*)$/;
const QUOTES = ['""', "''", '<>'];
/** What can stand between a label and its value. */
const GAP = /^["']?(?: value)? ?=? ?(?:\\?["'])?$/;
const MAX_GAP_LENGTH = 12;
const ASSIGNMENT = /(?<![\w.-])([\w.-]+)=(?!\*{6}|lrm:\/\/)[^\s'"`<>,]+(?<!\\)/g;
const INSIDE_WORD = /^[\p{L}\p{N}]{2}$/u;
const COLOUR_END = /\[[\d;]*m$/;

/** Verbatim, or escaped for crm syntax, XML, JSON or a shell. */
const spellingsOf = (text: string): string[] => [
  text,
  text.replaceAll('"', '\\"'),
  ...ESCAPED_APOSTROPHES.map((escaped) => text.replaceAll("'", escaped)),
  escapeAttribute(text),
  JSON.stringify(text).slice(1, -1),
];

const splitsWord = (text: string, at: number): boolean =>
  at > 0 && INSIDE_WORD.test(text.slice(at - 1, at + 1)) && !COLOUR_END.test(text.slice(Math.max(at - 16, 0), at));

/** An option such as `-p` may be attached. */
const isWholeWord = ({ text, start, end, spelling }: Match): boolean =>
  !splitsWord(text, end) &&
  (!splitsWord(text, start) || [...spelling.labels].some((label) => label[0] === '-' && text.endsWith(label, start)));

const isNoCoincidence = ({ text, start, end }: Match): boolean =>
  end - start >= MIN_DISTINCT_LENGTH || !/\w/.test(text.charAt(start - 1) + text.charAt(end));

const followsLabel = ({ text, start, spelling }: Match): boolean =>
  [...spelling.labels].some((label) => {
    const before = text.slice(Math.max(start - label.length - MAX_GAP_LENGTH, 0), start);
    const at = before.lastIndexOf(label);
    return at >= 0 && GAP.test(before.slice(at + label.length));
  });

function hasLabelInLine({ text, start, spelling }: Match): boolean {
  const before = text.slice(text.lastIndexOf('\n', start) + 1, start);
  return [...spelling.labels].some((label) => before.includes(label));
}

export class SecretSearch {
  private readonly spellings = new Map<string, Spelling>();
  /** The lengths of the spellings by their first character, longest first, so that a search does not try each. */
  private readonly lengths = new Map<string, number[]>();
  private firstCharacters: RegExp | undefined;
  private readonly inputLabels = new Set<string>();

  /** @param isPublic true for an id or a command. Masking such a word would garble the text, and reveal the password. */
  constructor(private readonly isPublic: IsPublic = () => false) {}

  /** Adds secrets of the configuration, or of `cibsecret`. */
  addStored(secrets: readonly Secret[]): this {
    for (const { label, text: whole } of secrets) {
      // Agents add a prefix to each line of a key that they print.
      const lines = whole.split('\n').filter((line) => line.trim().length >= MIN_DISTINCT_LENGTH);
      for (const text of new Set([whole, ...lines])) {
        const isDistinct = text.length >= MIN_DISTINCT_LENGTH && !WORD_OR_NUMBER.test(text);
        this.add({ label, text }, spellingsOf(text), isDistinct ? 'anywhere' : 'nowhere', false);
      }
    }
    return this;
  }

  /** @param typed the secret with its quotes and escapes */
  addInput(secret: Secret, typed: string, reach: Reach): void {
    if (this.add(secret, [...spellingsOf(secret.text), typed], reach, true)) this.inputLabels.add(secret.label);
  }

  /** Adds a piece of the input that reveals a secret. */
  addPhrase(phrase: string, replacement: string): void {
    if (phrase.endsWith(SECRET)) return;
    Object.assign(this.spellingOf(phrase.trim(), phrase), { replacement, reach: 'anywhere', isInput: true });
  }

  has({ label, text }: Secret): boolean {
    return this.spellings.get(text)?.labels.has(label) === true;
  }

  /** Our own text. It also has ids and ordinary words, so a secret that looks like one is masked only after its label. */
  inMessage(message: string): string {
    return this.withoutAssigned(this.replace(message, (match) => this.isRevealing(match, match)));
  }

  /** As `inMessage`, for text that is meant to show stored values. */
  inputIn(message: string): string {
    return this.withoutAssigned(
      this.replace(message, (match) => match.spelling.isInput && this.isRevealing(match, match)),
    );
  }

  /** A log mixes messages with agents' lines, so any secret is masked once its line has named it. */
  inLog(log: string): string {
    return this.replace(log, (match) => this.isRevealing(match) || (isNoCoincidence(match) && hasLabelInLine(match)));
  }

  everywhere(text: string): string {
    return this.replace(text, isNoCoincidence);
  }

  /** Another program's text. Masks every secret, and whatever else is labelled as one. */
  inOutput(output: string): string {
    return this.everywhere(output).replace(/.+/g, (line) => replaceSecretParts('', line, () => HIDDEN, 'message'));
  }

  /** @returns false if the text is no secret */
  private add({ label, text }: Secret, spellings: readonly string[], reach: Reach, isInput: boolean): boolean {
    if (text.trim() === '' || text === HIDDEN || text === SECRET) return false;
    for (const written of new Set(spellings)) {
      const spelling = this.spellingOf(written.trim(), text);
      spelling.labels.add(label);
      spelling.isInput ||= isInput;
      if (REACHES.indexOf(reach) > REACHES.indexOf(spelling.reach)) spelling.reach = reach;
    }
    return true;
  }

  private spellingOf(written: string, secret: string): Spelling {
    const known = this.spellings.get(written);
    if (known) return known;
    const spelling: Spelling = { secret, labels: new Set(), replacement: HIDDEN, reach: 'nowhere', isInput: false };
    if (written === '') return spelling;
    this.spellings.set(written, spelling);
    const first = written.charAt(0);
    const lengths = this.lengths.get(first) ?? [];
    if (lengths.length === 0) this.firstCharacters = undefined;
    if (!lengths.includes(written.length)) lengths.push(written.length);
    lengths.sort((a, b) => b - a);
    this.lengths.set(first, lengths);
    return spelling;
  }

  private isRevealing(match: Match, place?: Place): boolean {
    if (!isWholeWord(match)) return false;
    if (followsLabel(match)) return true;
    const { text, start, end, spelling } = match;
    const isQuoted = QUOTES.includes(text.charAt(start - 1) + text.charAt(end));
    const isReached = spelling.reach === 'anywhere' || (spelling.reach === 'in-quotes' && isQuoted);
    return isReached && !this.isPublic(spelling.secret, place);
  }

  /** A parser may have cut a value of the input short, or changed its case. */
  private withoutAssigned(message: string): string {
    if (this.inputLabels.size === 0) return message;
    return message.replace(ASSIGNMENT, (all, name: string) => (this.inputLabels.has(name) ? `${name}=${HIDDEN}` : all));
  }

  private replace(text: string, accepts: (match: Match) => boolean): string {
    if (this.spellings.size === 0) return text;
    this.firstCharacters ??= anyOf([...this.lengths.keys()]);
    let result = '';
    let end = 0;
    for (const { index: start } of text.matchAll(this.firstCharacters)) {
      const match = start < end ? undefined : this.matchAt(text, start, accepts);
      if (!match) continue;
      result += text.slice(end, start) + match.spelling.replacement;
      end = match.end;
    }
    return result + text.slice(end);
  }

  private matchAt(text: string, start: number, accepts: (match: Match) => boolean): Match | undefined {
    for (const length of this.lengths.get(text.charAt(start)) ?? []) {
      const end = start + length;
      const spelling = end <= text.length ? this.spellings.get(text.slice(start, end)) : undefined;
      const match = spelling && { text, start, end, spelling };
      if (match && accepts(match)) return match;
    }
    return undefined;
  }
}

const anyOf = (characters: readonly string[]): RegExp =>
  new RegExp(`[${characters.join('').replace(/[\\\]^-]/g, '\\$&')}]`, 'g');

/** Every secret that a part of a CIB stores, whether or not it is in effect. */
export const secretsIn = (root: Element | undefined, names: RegExp = SECRET_NAMES): Secret[] =>
  root ? secretFields(root, names).flatMap(({ name, value }) => secretsOf(name, value, names)) : [];

/** The mask for an agent's output. */
export function outputMask(secrets: readonly Secret[]): TextMask {
  const search = new SecretSearch().addStored(secrets);
  return (output) => search.inOutput(output);
}

/**
 * Tells whether a word is part of an id of a configuration, or equals one of its values that are no secrets. In a
 * message, it may also stand inside such a value.
 */
export function publicWordsOf(roots: readonly Element[], names: RegExp): IsPublic {
  const ids: string[] = [];
  const values = new Set<string>();
  for (const element of roots.flatMap((root) => [...root.walk()])) {
    // The id of a pair or an operation can derive from a mistyped password.
    if (element.name !== 'nvpair' && element.name !== 'op')
      ids.push(element.id ?? '', element.get('uname') ?? '', element.get('type') ?? '');
    const value = element.get('value');
    if (value !== undefined && secretsOf(fieldName(element, 'value'), value, names).length === 0) values.add(value);
  }
  const allIds = ids.join('\n');
  const isInValue = (word: string, { text, start }: Place): boolean =>
    [...values].some((value) => value.includes(word) && text.startsWith(value, start - value.indexOf(word)));
  return (word, place) => values.has(word) || allIds.includes(word) || (place !== undefined && isInValue(word, place));
}
