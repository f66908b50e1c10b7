import { StringDecoder } from 'node:string_decoder';

/** A key press or paste. Names are like `ctrl-a`, `alt-b` and `left`, or `text` for a character. */
export interface Key {
  readonly name: string;
  /** The inserted text, for `text` and `paste`. */
  readonly text: string;
}

export const ESCAPE = '\u001b';
const UNKNOWN: Key = { name: 'unknown', text: '' };
const PASTE_END = `${ESCAPE}[201~`;

/** Key names by an escape sequence's final letter (`LETTERS`), or by its number if it ends in `~` (`NUMBERS`). */
const LETTERS: Record<string, string> = {
  A: 'up',
  B: 'down',
  C: 'right',
  D: 'left',
  H: 'home',
  F: 'end',
  Z: 'shift-tab',
};
const NUMBERS: Record<string, string> = {
  1: 'home',
  3: 'delete',
  4: 'end',
  5: 'page-up',
  6: 'page-down',
  7: 'home',
  8: 'end',
};
const CONTROLS: Record<string, string> = { '\r': 'enter', '\n': 'enter', '\t': 'tab', '\u007f': 'backspace' };

/** An ECMA-48 5.4 control sequence or a keypad sequence. Some terminals prefix an extra Escape for Alt. */
const SEQUENCE = /^(\u001b)?\u001b(?:\[([0-?]*[ -/]*)([@-~])|O([\d;]*)([A-Za-z]))/;
/** Terminal reports, and keys with non-standard sequences: Linux console function keys and rxvt shifted keys. */
const IGNORED = /^\u001b(?:\[\[[A-Z]|\[\d+\$|[\]P_^][^\u0007\u001b]*(?:\u0007|\u001b\\))/;
const UNFINISHED = /^\u001b{1,2}(?:\[\[|\[[0-?]*[ -/]*|O[\d;]*)?$/;

/** Decodes terminal input into keys, buffering incomplete sequences. */
export class KeyDecoder {
  private readonly decoder = new StringDecoder('utf8');
  private left = '';
  private pasting = false;

  decode(chunk: Buffer | string): Key[] {
    this.left += typeof chunk === 'string' ? chunk : this.decoder.write(chunk);
    const keys: Key[] = [];
    while (this.left !== '') {
      const key = this.pasting ? this.readPaste() : this.readKey();
      if (!key) break;
      if (key.name === 'paste-start') this.pasting = true;
      else keys.push(key);
    }
    return keys;
  }

  private readPaste(): Key | undefined {
    const end = this.left.indexOf(PASTE_END);
    if (end < 0) return undefined;
    const text = this.left.slice(0, end);
    this.left = this.left.slice(end + PASTE_END.length);
    this.pasting = false;
    return { name: 'paste', text };
  }

  private readKey(): Key | undefined {
    const { left } = this;
    if (left[0] !== ESCAPE) {
      const character = String.fromCodePoint(left.codePointAt(0) as number);
      this.left = left.slice(character.length);
      return decodeCharacter(character);
    }
    const ignored = IGNORED.exec(left);
    if (ignored) {
      this.left = left.slice(ignored[0].length);
      return UNKNOWN;
    }
    if (UNFINISHED.test(left)) return undefined;
    const sequence = SEQUENCE.exec(left);
    if (sequence) {
      this.left = left.slice(sequence[0].length);
      const key = decodeSequence(sequence[2] ?? sequence[4] ?? '', sequence[3] ?? sequence[5] ?? '');
      return sequence[1] && /^(?:left|right)$/.test(key.name) ? { name: `alt-${key.name}`, text: '' } : key;
    }
    // Escape before a key is the same as Alt with it.
    const character = String.fromCodePoint(left.codePointAt(1) as number);
    this.left = left.slice(1 + character.length);
    return {
      name: `alt-${character === ESCAPE ? 'escape' : decodeCharacter(character).name.replace('text', character)}`,
      text: '',
    };
  }
}

function decodeCharacter(character: string): Key {
  const name = CONTROLS[character];
  if (name !== undefined) return { name, text: '' };
  if (character >= ' ') return { name: 'text', text: character };
  return { name: `ctrl-${String.fromCharCode(character.charCodeAt(0) + 64).toLowerCase()}`, text: '' };
}

/** Modifiers come as a second number: 3 for Alt, 5 for Ctrl. */
function decodeSequence(numbers: string, letter: string): Key {
  if (!/^[\d;]*$/.test(numbers)) return UNKNOWN;
  const [number = '', modifier] = numbers.split(';');
  if (letter === '~' && number === '200') return { name: 'paste-start', text: '' };
  const name = letter === '~' ? NUMBERS[number] : LETTERS[letter];
  const prefix = modifier === '5' ? 'ctrl-' : modifier === '3' ? 'alt-' : '';
  return { name: name === undefined ? 'unknown' : `${prefix}${name}`, text: '' };
}
