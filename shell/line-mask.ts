/** A command line without its secrets. The `request` of a document, the journal and the history file use only this. */
import { HIDDEN } from '../cib/options/secrets.js';
import { CibError, tryOrUndefined } from '../cib/result/error.js';
import { SyntaxFault } from './grammar/fault.js';
import { type Arguments, readArguments } from './grammar/take-options.js';
import { scanWords, type Word } from './grammar/words.js';
import { cutAtSecretCommand } from './input-mask.js';
import type { Command, Level } from './level.js';
import type { Session } from './session.js';
import { argumentsOf, type Target, targetOf } from './target.js';

/** Ask for the text as late as possible: a command learns from its files whether a `--var` is a secret. */
export type MaskedText = () => string;

/** Also tells the session's mask, and so the console, the secrets of the line. */
export function maskLine(session: Session, target: Target): MaskedText {
  const { mask } = session;
  const text = withoutMarked(session, target);
  // The mask need not guess where a grammar tells.
  if (target.command?.secretIn) mask.addLine(target.line);
  else mask.add(target.line);
  return () => mask.hideInput(text);
}

function withoutMarked(session: Session, target: Target): string {
  const { line, command, words } = target;
  const [name] = words;
  if (command?.secretIn) return withoutSecretArgument(session, command, target);
  if (!command && name && /^(?:cib)?sec/i.test(name.text) && words.length > 1) return withoutArguments(line, name);
  return cutAtSecretCommand(line);
}

function withoutSecretArgument(session: Session, command: Command, target: Target): string {
  const { line, words } = target;
  const given = argumentsOf(session, command, target);
  if (given.words.length === 1 && !given.fault) return line;
  const input = tryOrUndefined(() => readArguments(session, command, given));
  // Any word of a faulty line may have been meant as the secret.
  if (input === undefined) return withoutArguments(line, words[0] as Word);
  const secret = command.secretIn?.(input);
  if (!secret) return line;
  const { name, value = '', nameWord } = secret;
  const isAssigned = nameWord.text !== name;
  session.mask.addInput((scanner) => scanner.addValue(name, { text: value }));
  return `${line.slice(0, nameWord.start)}${name}${isAssigned ? '=' : ' '}${HIDDEN}`;
}

const withoutArguments = (line: string, name: Word): string => `${line.slice(0, name.end)} ${HIDDEN}`;

/** The error for the arguments of a command. If one of them can be a secret, it quotes none. */
export function usageError({ name, grammar, secretIn }: Command, given: Arguments, error: CibError): CibError {
  if (!secretIn) return error;
  const problem = error instanceof SyntaxFault && error !== given.fault ? error.problem : 'Invalid option';
  return new CibError('EINVAL', `${problem}; usage: ${name} ${grammar.usage}`);
}

/** The journal has a line's words without their quotes. */
const journalWords = (text: string): string[] => scanWords(text).map((word) => word.text);

/** For the journal: the arguments of a line in a script or at the prompt. */
export function recordedArguments({ command, path, leading, masked }: Target & { masked: MaskedText }): string[] {
  if (!command || command.isStatement || command.recordsNoArguments) return [];
  return journalWords(masked()).slice(path.length + leading.length + 1);
}

/**
 * For the journal: a session's only command.
 * @param words those that the line was made of
 */
export async function recordedLine(
  session: Session,
  root: Level,
  line: string,
  words: readonly string[],
): Promise<MaskedText> {
  const masked = maskLine(session, await targetOf(root, line));
  return () => (masked() === line ? words : journalWords(masked())).join(' ');
}
