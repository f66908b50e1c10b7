import type { AnswerBuilder } from './answer/answer.js';
import type { Message } from './level.js';
import type { Session } from './session.js';

/** Prints the current line's messages, or collects them for JSON or XML. A fork that works for that line can share it. */
export class MessageSink {
  /** Line of the script being run; 0 if there is none. */
  line = 0;
  /** Name of the command being run, with its levels, for messages. */
  command = '';
  /** Collects the current line's output for JSON or XML. */
  answer: AnswerBuilder | undefined;
  /** The errors reported for the line being run. */
  errors: string[] = [];
  /** The running command prints data, which is not searched for secrets. */
  printsData = false;
  /** The messages of the line being run, by their text. */
  private said = new Map<string, Message>();
  private heldWarnings: string[] | undefined;

  constructor(private readonly session: Pick<Session, 'console' | 'audience' | 'narrate' | 'isPreviewing'>) {}

  beginLine(): void {
    this.command = '';
    this.errors = [];
    this.said = new Map();
  }

  hasFound(code: string): boolean {
    return [...this.said.values()].some((each) => each.code === code);
  }

  /** A line gives each warning once. */
  add(message: Message): void {
    const { level, text, code, object, only } = message;
    if (only !== undefined && (only === 'terminal') !== this.session.audience.isOnTerminal) return;
    if (level === 'warning' && this.said.has(text)) return;
    this.said.set(text, message);
    if (level === 'error') this.errors.push(text);
    // A command reports what it has done, but a dry run does nothing.
    if (level === 'info' && this.session.isPreviewing) return;
    if (this.answer) {
      this.answer.messages.push({ level, text, ...(code !== undefined && { code, object }) });
      return;
    }
    if (level === 'error') this.releaseWarnings();
    const name = level.toUpperCase();
    const color = { error: 31, warning: 33, info: 32 }[level];
    const label = this.session.console.color ? `\u001b[${color}m${name}\u001b[0m` : name;
    const line = this.line > 0 ? `${this.line}: ` : '';
    // Informational messages must not mix with output that a program parses.
    if (level === 'info') this.session.narrate(`${label}: ${line}${text}\n`);
    else if (this.heldWarnings) this.heldWarnings.push(`${label}: ${line}${text}\n`);
    else this.session.console.err(`${label}: ${line}${text}\n`);
  }

  hint(text: string): void {
    if (this.session.audience.isOnTerminal) this.session.narrate(text);
  }

  /** An addition to output that scripts parse. A terminal gets the paragraph, and a pipe's stderr or a document the message. */
  addBeside(message: Message, paragraph?: string): void {
    const { audience, console } = this.session;
    if (audience.isOnTerminal && paragraph !== undefined) console.out(`\n${paragraph}\n`);
    else if (audience.isOnTerminal || this.answer || message.level !== 'info') this.add(message);
    else console.err(`INFO: ${message.text}\n`);
  }

  /** On a terminal, delay warnings until after the plan, which could push them off the screen. An error ends the delay. */
  holdWarnings(): void {
    if (this.session.audience.isOnTerminal) this.heldWarnings ??= [];
  }

  releaseWarnings(): void {
    for (const text of this.heldWarnings ?? []) this.session.console.err(text);
    this.heldWarnings = undefined;
  }
}
