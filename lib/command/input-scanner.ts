/**
 * Finds the secrets in a command's input, so that they can be masked where messages leave the program. It uses no
 * grammar, because errors quote the input that fits none.
 */

import { MIN_DISTINCT_LENGTH, type SecretSearch } from '../../cib/options/secret-text.js';
import { HIDDEN, RECIPIENT, secretsOf } from '../../cib/options/secrets.js';

export interface InputWord {
  readonly text: string;
  /** The word with its quotes and escapes. */
  readonly typed?: string;
}

/** A value such as `mysql`, `test` or `true` also occurs in IDs, file names and the text of messages. */
const ORDINARY_WORD = /^[a-z]{4,9}$/;
/** How many words at the start of a line can be the command and the ID of its object. */
const HEAD_WORDS = 4;
const OPTION_OR_FILE = /^-|^[^=]*[/.]/;

/** Names that label the next word even without `=`. Other secret names, such as `vault-token`, can be IDs. */
const BARE_LABEL = /^(?:[\w.-]*[._-])?pass(?:w(?:or)?d|phrase)$/i;
const ASSIGNMENT = /^([\w.#:$@-]+)=(.*)$/s;
const QUOTED_ASSIGNMENT = /(?<![\w.-])([\w.-]+)\s*[=\s]\s?(["'])(?=((?:\\.|(?!\2)[^\\]){1,256})\2(?!\S))/g;
const XML_NAME = /\bname[\s=]*\\?["']?([\w.-]+)/;
const XML_VALUE = /(\bvalue[\s=]*\\?)(?:(")([^"]*?)(?=\\?"|$)|(')([^']*)|([^\s"'>]+))/g;

export class InputScanner {
  private readonly headWords = new Set<string>();

  /**
   * @param names of the parameters whose whole value is a secret
   * @param search receives the secrets
   */
  constructor(
    private readonly names: RegExp,
    private readonly search: SecretSearch,
  ) {}

  /** Whether a word of the input is a command or an ID. */
  isHeadWord(word: string): boolean {
    return this.headWords.has(word);
  }

  /** A path counts by its last part. */
  isSecretName(name: string): boolean {
    return this.names.test(name.slice(name.lastIndexOf('.') + 1));
  }

  /** Reads the words of one command or statement. */
  addWords(words: readonly InputWord[]): this {
    let isTotem = false;
    let isAlert = false;
    let headLength = 0;
    for (const [at, word] of words.entries()) {
      // Corosync's token is a timeout.
      isTotem ||= /^totem\b/.test(word.text);
      isAlert ||= word.text === 'alert';
      const [, name = word.text, value] = ASSIGNMENT.exec(word.text) ?? [];
      const isLabel = this.isSecretName(name) && !(isTotem && name.endsWith('token'));
      if (isLabel) headLength = HEAD_WORDS;
      if (headLength < HEAD_WORDS && /^[a-z][a-z\d_-]*$/.test(word.text)) this.headWords.add(word.text);
      if (!OPTION_OR_FILE.test(word.text)) headLength++;
      if (isLabel && value) this.addWithin(word, name, value, true);
      else this.addParts(word, value === undefined ? '' : name, value ?? word.text);
      if (isAlert) this.addParts(word, RECIPIENT, value ?? word.text);
      if (isLabel && !value) this.addDetached(name, value === '', words.slice(at + 1, at + 4));
    }
    return this;
  }

  /** The secrets within a URL, a list of options or a command line. */
  private addParts(word: InputWord, name: string, value: string): void {
    for (const { label, text } of secretsOf(name, value, /$^/)) this.addWithin(word, label, text, false);
  }

  private addWithin({ text, typed = text }: InputWord, label: string, value: string, isWhole: boolean): void {
    this.addValue(label, { text: value }, isWhole);
    if (isWhole && typed !== text) this.search.addPhrase(typed, `${label}=${HIDDEN}`);
    else if (!typed.includes(value)) this.search.addPhrase(typed, text.replaceAll(value, HIDDEN));
  }

  /** A value in a word of its own: `name = value`, `name= value`, `name =value` or `name value`. */
  private addDetached(label: string, hasSign: boolean, following: readonly InputWord[]): void {
    if (!hasSign && !following[0]?.text.startsWith('=') && !BARE_LABEL.test(label)) return;
    const word = following.find(({ text }) => text !== '=' && text !== 'set');
    if (!word || (following[0]?.text !== '=' && /^(?:--|-[A-Za-z]$|[\w-]+=(?!=)|(?:op|meta|params)$)/.test(word.text)))
      return;
    const { text, typed = text } = word;
    this.addValue(label, { text: text.replace(/^=/, ''), typed: typed.replace(/^=/, '') });
  }

  /** An earlier unclosed quote splits a quoted value into words, so this reads the line as it was typed. */
  addQuoted(line: string): void {
    for (const [head, name = '', , text = ''] of line.matchAll(QUOTED_ASSIGNMENT)) {
      if (!head.includes('=') && !BARE_LABEL.test(name)) continue;
      if (!this.isSecretName(name) || this.search.has({ label: name, text }) || /^\d+$/.test(text)) continue;
      for (const part of [text, ...text.split(/\s+/)]) this.addValue(name, { text: part });
    }
  }

  /** With an unclosed quote the end of a value is unknown, so the line is masked from its first secret on. */
  addUnclosed(line: string): void {
    const name = [...line.matchAll(/[\w.-]+[= ]?/g)].find(([text]) => this.isSecretName(text.replace(/[= ]$/, '')));
    if (name) this.search.addPhrase(line, this.search.inputIn(line.slice(0, name.index)) + name[0] + HIDDEN);
  }

  /** Reads the name-value pairs of XML, which need not be well-formed. */
  addMarkup(markup: string): void {
    for (const tag of markup.split(/<(?=\/|[\w-]+\s+[\w-]+\s*=)/)) {
      const name = XML_NAME.exec(tag)?.[1];
      if (name === undefined || !this.names.test(name)) continue;
      for (const [, head, ...groups] of tag.matchAll(XML_VALUE)) {
        const [text = '', quote = ''] = groups.filter((group) => group !== undefined).reverse();
        this.addValue(`${head}${quote}`, { text }, head === 'value=');
        // Without its closing quote, the value includes the markup that follows it.
        this.addValue(name, { text: text.replace(/\s*\/>.*|\/$|\s+[\w-]+=$/s, '') }, true);
      }
    }
  }

  /**
   * @param label the text that precedes the value
   * @param isAssigned no parser takes the value for a word of its own, so a message has it with its label or in quotes
   */
  addValue(label: string, { text, typed = text }: InputWord, isAssigned = false): void {
    const isDistinct = text.length >= MIN_DISTINCT_LENGTH && !(/^[a-z]+$/.test(text) && this.names.test(text));
    const reach = isAssigned && ORDINARY_WORD.test(text) ? 'in-quotes' : 'anywhere';
    this.search.addInput({ label, text }, typed, isDistinct ? reach : 'nowhere');
  }

  /** A value that is attached to its option. */
  addSuffix(word: string, value: string): void {
    this.search.addPhrase(word, word.slice(0, -value.length) + HIDDEN);
  }
}
