import { HIDDEN } from '../cib/options/secrets.js';
import { tryOrUndefined } from '../cib/result/error.js';
import { escapeAttribute } from '../cib/xml/serialize.js';
import type { InputScanner, InputWord } from '../lib/command/input-scanner.js';
import { Mask } from '../lib/command/mask.js';
import { expanded, expandsTooFar, mayUseVariables, usesIn, type Variables } from './grammar/variables.js';
import { logicalLines, scanWords } from './grammar/words.js';

/** `secret` or `cibsecret` before a `set`. Directly before it, a short word such as `st` is an ID. */
const SECRET_COMMAND =
  /(?<![\w.-])(?!set\s)((?:cib)?secr?e?t?|(?:secr\w*|se?c?r?e?t?)(?!\s+set\s))(?=\s(?:.{0,256}\s)?set\s).*/is;
/** These need no `set`, which may have been forgotten. */
const WHOLE_SECRET_COMMAND = /\b(resource\s+secret|cibsecret)\s.*/s;

/** For such a command where no grammar reads it: in a mistyped line, after `lab sh`, or in a configuration file. */
export const cutAtSecretCommand = (line: string): string =>
  line.replace(SECRET_COMMAND, `$1 ${HIDDEN}`).replace(WHOLE_SECRET_COMMAND, `$1 ${HIDDEN}`);

/** Of other lines, such as a long group, only the command and the ID matter. */
const MAY_HAVE_SECRET = /[=:"'<>\\]|set|pass/i;
const HEAD_LENGTH = 200;

/** A mask that also reads crm's lines and files. */
export class InputMask extends Mask {
  /** @param text a line, or a file in crm syntax or XML */
  add(text: string, variables?: Variables): void {
    this.addInput((scanner) => {
      for (const line of addText(scanner, text)) addSecretCommand(scanner, line);
      // A text that expands too far is refused before any message can quote a value.
      if (variables && mayUseVariables(text) && !expandsTooFar(text, variables)) addVariables(scanner, text, variables);
    });
  }

  /** Only the secrets that their names reveal. `maskLine` adds those that the line's command marks. */
  addLine(line: string): void {
    this.addInput((scanner) => addText(scanner, line));
  }
}

/** All that follows the name is secret. A lone word may be a value without its name. */
function addSecretCommand(scanner: InputScanner, line: string): void {
  const [, operands] = /\sset\s(.*)/is.exec(SECRET_COMMAND.exec(line)?.[0] ?? '') ?? [];
  if (operands === undefined) return;
  const [name = '', ...values] = scanWords(operands.replace(/^(\s*[\w.#-]+)=/, '$1 ')).map(({ text }) => text);
  for (const text of values.length > 0 ? values : [name]) scanner.addValue(name, { text });
}

/** @returns its lines */
function addText(scanner: InputScanner, input: string): readonly string[] {
  const isXml = input.trimStart().startsWith('<');
  if (isXml) scanner.addMarkup(input);
  // Text that exceeds the limits is not parsed, so no message quotes it.
  const lines = (tryOrUndefined(() => logicalLines(input)) ?? []).map(({ text }) => text);
  // An argument of the program can contain a line break.
  const isOneLine = lines.length > 1 && scanWords(lines[0] as string).at(-1)?.open !== undefined;
  for (const whole of isOneLine ? [input, ...lines] : lines) {
    if (whole.startsWith('#') && !whole.includes('=')) continue;
    const line = MAY_HAVE_SECRET.test(whole) ? whole : whole.slice(0, HEAD_LENGTH);
    const scanned = scanWords(line);
    const words = scanned.map(({ text, start, end }) => ({ text, typed: line.slice(start, end) }));
    scanner.addWords(words).addQuoted(line);
    addSetValue(scanner, words);
    if (!isXml && /[<>]/.test(line)) scanner.addMarkup(line);
    if (scanned.at(-1)?.open && (!isOneLine || line === input)) scanner.addUnclosed(line);
  }
  return isXml ? [] : lines;
}

/** A value is a secret by the place where it is used, or by the name of its variable. */
function addVariables(scanner: InputScanner, input: string, variables: Variables): void {
  for (const { text } of tryOrUndefined(() => logicalLines(input)) ?? [])
    if (mayUseVariables(text))
      scanner.addWords(scanWords(text).map((word) => ({ text: expanded(word.text, variables) })));
  for (const { name = '' } of usesIn(input))
    if (scanner.isSecretName(name.toLowerCase())) scanner.addValue(name, { text: variables.get(name) ?? '' });
  if (input.includes('<'))
    scanner.addMarkup(expanded(input, new Map([...variables].map(([name, value]) => [name, escapeAttribute(value)]))));
}

/** After `set`, a secret name labels all further words. The name can also be a path, or an XPath with an attribute. */
function addSetValue(scanner: InputScanner, words: readonly InputWord[]): void {
  const verb = words.findIndex(({ text }) => text === 'set');
  if (verb < 0) return;
  const operands = words.slice(verb + 1).filter(({ text }) => !/^--(?:dry-run|force)$/.test(text));
  const isSecret = ({ text }: InputWord): boolean =>
    text.startsWith('/')
      ? text.split(/[^\w-]+/).some((name) => scanner.isSecretName(name))
      : !/^totem\.|=/.test(text) && scanner.isSecretName(text);
  const at = operands.findIndex(isSecret);
  if (at < 0) return;
  let label = operands[at]?.text ?? '';
  for (const word of operands.slice(at + 1)) {
    if (word.text === 'value') label = word.text;
    else if (word.text !== '=') scanner.addValue(label.slice(label.lastIndexOf('.') + 1), word);
  }
}
