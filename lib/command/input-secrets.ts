/**
 * Finds the secrets in a command's input, so that they can be masked where messages leave the program. It uses no
 * grammar, because errors quote the input that fits none.
 */
import { HIDDEN, secretsOf } from '../../cib/options/secrets.js';
import { escapeAttribute } from '../../cib/xml/serialize.js';
import { configuredSecrets } from './crm-conf.js';

export interface InputWord {
  readonly text: string;
  /** The word with its quotes and escapes. */
  readonly typed?: string;
}

/** A shorter secret also occurs by chance. */
const MIN_DISTINCT_LENGTH = 4;
/** A value such as `mysql`, `test` or `true` also occurs in IDs, file names and the text of messages. */
const ORDINARY_WORD = /^[a-z]{4,9}$/;
const QUOTES = ['""', "''", '<>'];
/** How many words at the start of a line can be the command and the ID of its object. */
const HEAD_WORDS = 4;

/** Names that label the next word even without `=`. Other secret names, such as `vault-token`, can be IDs. */
const BARE_LABEL = /^(?:[\w.-]*[._-])?pass(?:w(?:or)?d|phrase)$/i;
const ASSIGNMENT = /^([\w.#:$@-]+)=(.*)$/s;
const QUOTED_ASSIGNMENT = /(?<![\w.-])([\w.-]+)\s*[=\s]\s?(["'])(?=((?:\\.|(?!\2)[^\\]){1,256})\2(?!\S))/g;
const PRINTED_ASSIGNMENT = /(?<![\w.-])([\w.-]+)=(?!\*{6})[^\s'"`<>,]+/g;
const XML_NAME = /\bname[\s=]*\\?["']?([\w.-]+)/;
const XML_VALUE = /(\bvalue[\s=]*\\?)(?:(")([^"]*?)(?=\\?"|$)|(')([^']*)|([^\s"'>]+))/g;
const PHRASE_START = /[\p{L}\p{N}]+|\S/gu;
const INSIDE_WORD = /^[\p{L}\p{N}]{2}$/u;

export class InputSecrets {
  /** The replacement of each text that reveals a secret. */
  private readonly phrases = new Map<string, string>();
  /** The lengths of the phrases by their first character, so that masking does not try each phrase. */
  private readonly lengths = new Map<string, number[]>();
  private readonly labels = new Set<string>();
  /** If a password equals a keyword or an ID, masking that word everywhere would reveal the password. */
  private readonly publicWords = new Set<string>();

  /** @param names of the parameters whose whole value is a secret */
  constructor(private readonly names: RegExp) {}

  /** A path counts by its last part. */
  isSecretName(name: string): boolean {
    return this.names.test(name.slice(name.lastIndexOf('.') + 1));
  }

  /** Reads the words of one command or statement. */
  addWords(words: readonly InputWord[]): this {
    let isTotem = false;
    let isHead = true;
    for (const [at, word] of words.entries()) {
      // Corosync's token is a timeout.
      isTotem ||= /^totem\b/.test(word.text);
      const [, name = word.text, value] = ASSIGNMENT.exec(word.text) ?? [];
      const isLabel = this.isSecretName(name) && !(isTotem && name.endsWith('token'));
      isHead &&= at < HEAD_WORDS && !isLabel;
      if (isHead && /^[a-z][a-z\d_-]*$/.test(word.text)) this.publicWords.add(word.text);
      if (isLabel && value) this.addWithin(word, name, value, true);
      else this.addParts(word, value === undefined ? '' : name, value ?? word.text);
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
    if (isWhole) this.addPhrase(typed, `${label}=${HIDDEN}`);
    else if (!typed.includes(value)) this.addPhrase(typed, text.replaceAll(value, HIDDEN));
  }

  /** A value in a word of its own: `name = value`, `name= value`, `name =value` or `name value`. */
  private addDetached(label: string, hasSign: boolean, following: readonly InputWord[]): void {
    if (!hasSign && !following[0]?.text.startsWith('=') && !BARE_LABEL.test(label)) return;
    const word = following.find(({ text }) => text !== '=' && text !== 'set');
    if (!word || (following[0]?.text !== '=' && /^(?:--|[\w-]+=(?!=)|(?:op|meta|params)$)/.test(word.text))) return;
    const { text, typed = text } = word;
    this.addValue(label, { text: text.replace(/^=/, ''), typed: typed.replace(/^=/, '') });
  }

  /** An earlier unclosed quote splits a quoted value into words, so this reads the line as it was typed. */
  addQuoted(line: string): void {
    for (const [head, name = '', , text = ''] of line.matchAll(QUOTED_ASSIGNMENT)) {
      if (!head.includes('=') && !BARE_LABEL.test(name)) continue;
      if (!this.isSecretName(name) || this.phrases.has(`${name}=${text}`) || /^\d+$/.test(text)) continue;
      for (const part of [text, ...text.split(/\s+/)]) this.addValue(name, { text: part });
    }
  }

  /** With an unclosed quote the end of a value is unknown, so the line is masked from its first secret on. */
  addUnclosed(line: string): void {
    const name = [...line.matchAll(/[\w.-]+[= ]?/g)].find(([text]) => this.isSecretName(text.replace(/[= ]$/, '')));
    if (name) this.addPhrase(line, this.hide(line.slice(0, name.index)) + name[0] + HIDDEN);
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
    if (text.trim() === '' || text === HIDDEN) return;
    this.labels.add(label);
    const isDistinct = text.length >= MIN_DISTINCT_LENGTH && !(/^[a-z]+$/.test(text) && this.names.test(text));
    const isOrdinary = isAssigned && ORDINARY_WORD.test(text);
    if (isDistinct && isOrdinary)
      for (const [open, close] of QUOTES) this.addPhrase(open + text + close, open + HIDDEN + close);
    const separators = /\w$/.test(label) ? ['=', ' ', ' = ', '= ', ' =', ' value='] : [''];
    const prefixes = [...separators.map((separator) => label + separator), ...(isDistinct && !isOrdinary ? [''] : [])];
    for (const form of new Set([text, typed, escapeAttribute(text), JSON.stringify(text).slice(1, -1)]))
      for (const prefix of prefixes) this.addPhrase(prefix + form, prefix + HIDDEN);
  }

  private addPhrase(text: string, replacement: string): void {
    const phrase = text.trim();
    this.phrases.set(phrase, replacement);
    const lengths = this.lengths.get(phrase.charAt(0)) ?? [];
    if (!lengths.includes(phrase.length))
      this.lengths.set(
        phrase.charAt(0),
        [...lengths, phrase.length].sort((a, b) => b - a),
      );
  }

  hide(message: string): string {
    if (this.phrases.size === 0) return message;
    let [result, end] = ['', 0];
    for (const { index } of message.matchAll(PHRASE_START)) {
      const phrase = index < end ? undefined : this.phraseAt(message, index);
      if (phrase === undefined) continue;
      result += message.slice(end, index) + this.phrases.get(phrase);
      end = index + phrase.length;
    }
    // A parser may have cut the value short, or changed its case.
    return (result + message.slice(end)).replace(PRINTED_ASSIGNMENT, (all, name: string) =>
      this.labels.has(name) ? `${name}=${HIDDEN}` : all,
    );
  }

  private phraseAt(message: string, start: number): string | undefined {
    for (const length of this.lengths.get(message.charAt(start)) ?? []) {
      const end = start + length;
      if (end > message.length || INSIDE_WORD.test(message.slice(end - 1, end + 1))) continue;
      const phrase = message.slice(start, end);
      if (this.phrases.has(phrase) && !this.publicWords.has(phrase.replace(/^["'<]|["'>]$/g, ''))) return phrase;
    }
    return undefined;
  }
}

/** Masks the secrets among a program's arguments. They are scanned only when there is a message. */
export function argumentMask(args: readonly string[]): (message: string) => string {
  let secrets: InputSecrets | undefined;
  return (message) => {
    secrets ??= new InputSecrets(configuredSecrets()).addWords(args.map((text) => ({ text })));
    return secrets.hide(message);
  };
}
