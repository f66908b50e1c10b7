/** Keeps the secrets of crm's lines and files out of its messages. */
import { secretNamesWith } from '../cib/options/secrets.js';
import { tryOrUndefined } from '../cib/result/error.js';
import { escapeAttribute } from '../cib/xml/serialize.js';
import { glob } from '../lib/command/glob.js';
import { InputSecrets, type InputWord } from '../lib/command/input-secrets.js';
import { expanded, mayUseVariables, usesIn, type Variables } from './grammar/variables.js';
import { logicalLines, scanWords } from './grammar/words.js';

/** `resource secret`, also abbreviated. In another position, a word such as `st` is an ID. */
const SECRET_COMMAND = /^se?c?r?e?t?$/i;

/** Of other lines, such as a long group, only the command and the ID matter. */
const MAY_HAVE_SECRET = /[=:"'<>\\]|set|pass/i;
const HEAD_LENGTH = 200;

/** The built-in names and those of `core.obscure_pattern`. Undefined if that option is empty. */
export function obscuredNames(option: string): RegExp | undefined {
  const patterns = option.split(/[\s|]+/).filter(Boolean);
  return patterns.length > 0 ? secretNamesWith(patterns.map(glob)) : undefined;
}

export class InputMask {
  /** Input is scanned only when there is a message, so a silent command pays nothing. */
  private readonly inputs: { readonly text: string; readonly variables: Variables | undefined }[] = [];
  private scan: { readonly source: string; readonly secrets: InputSecrets; count: number } | undefined;

  /** @param names of the secret parameters; undefined turns masking off */
  constructor(private readonly names: () => RegExp | undefined) {}

  /** @param text a line, or a file in crm syntax or XML */
  add(text: string, variables?: Variables): void {
    this.inputs.push({ text, variables });
  }

  hide(message: string): string {
    const names = this.names();
    if (!names) return message;
    if (this.scan?.source !== names.source)
      this.scan = { source: names.source, secrets: new InputSecrets(names), count: 0 };
    const { scan, inputs } = this;
    for (const { text, variables } of inputs.slice(scan.count)) {
      addText(scan.secrets, text);
      if (variables && mayUseVariables(text)) addVariables(scan.secrets, text, variables);
    }
    scan.count = inputs.length;
    return scan.secrets.hide(message);
  }
}

function addText(secrets: InputSecrets, input: string): void {
  const isXml = input.trimStart().startsWith('<');
  if (isXml) secrets.addMarkup(input);
  // Text that exceeds the limits is not parsed, so no message quotes it.
  const lines = (tryOrUndefined(() => logicalLines(input)) ?? []).map(({ text }) => text);
  // An argument of the program can contain a line break.
  const isOneLine = lines.length > 1 && scanWords(lines[0] as string).at(-1)?.open !== undefined;
  for (const whole of isOneLine ? [input, ...lines] : lines) {
    if (whole.startsWith('#') && !whole.includes('=')) continue;
    const line = MAY_HAVE_SECRET.test(whole) ? whole : whole.slice(0, HEAD_LENGTH);
    const scanned = scanWords(line);
    const words = scanned.map(({ text, start, end }) => ({ text, typed: line.slice(start, end) }));
    secrets.addWords(words).addQuoted(line);
    addSetValue(secrets, words);
    if (!isXml && /[<>]/.test(line)) secrets.addMarkup(line);
    if (scanned.at(-1)?.open && (!isOneLine || line === input)) secrets.addUnclosed(line);
  }
}

/** A value is a secret by the place where it is used, or by the name of its variable. */
function addVariables(secrets: InputSecrets, input: string, variables: Variables): void {
  for (const { text } of tryOrUndefined(() => logicalLines(input)) ?? [])
    if (mayUseVariables(text))
      secrets.addWords(scanWords(text).map((word) => ({ text: expanded(word.text, variables) })));
  for (const { name = '' } of usesIn(input))
    if (secrets.isSecretName(name.toLowerCase())) secrets.addValue(name, { text: variables.get(name) ?? '' });
  if (input.includes('<'))
    secrets.addMarkup(expanded(input, new Map([...variables].map(([name, value]) => [name, escapeAttribute(value)]))));
}

/** The commands that take `set NAME VALUE`. The name can also be a path, or an XPath with an attribute. */
function addSetValue(secrets: InputSecrets, words: readonly InputWord[]): void {
  const verb = words.findIndex(({ text }) => text === 'set');
  if (verb < 0) return;
  const operands = words.slice(verb + 1).filter(({ text }) => !/^--(?:dry-run|force)$/.test(text));
  const isStored =
    SECRET_COMMAND.test(words[verb - 2]?.text ?? '') ||
    words.slice(Math.max(verb - 3, 0), verb).some(({ text }) => text.length > 2 && 'secret'.startsWith(text));
  const isSecret = ({ text }: InputWord): boolean =>
    text.startsWith('/')
      ? text.split(/[^\w-]+/).some((name) => secrets.isSecretName(name))
      : !/^totem\.|=/.test(text) && secrets.isSecretName(text);
  const at = isStored ? 0 : operands.findIndex(isSecret);
  if (at < 0) return;
  let label = operands[at]?.text ?? '';
  const [, name, assigned] = /^([\w.#-]+)=(.+)$/s.exec(label) ?? [];
  if (name && assigned) secrets.addValue(name, { text: assigned });
  for (const word of operands.slice(at + 1)) {
    if (word.text === 'value') label = word.text;
    else if (word.text !== '=') secrets.addValue(label.slice(label.lastIndexOf('.') + 1), word);
  }
}
