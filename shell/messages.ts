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
  private heldWarnings: string[] | undefined;

  constructor(private readonly session: Pick<Session, 'console' | 'isOnTerminal' | 'narrate' | 'isPreviewing'>) {}

  add({ level, text, code, object }: Message): void {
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

  /** On a terminal, delay warnings until after the plan, which could push them off the screen. An error ends the delay. */
  holdWarnings(): void {
    if (this.session.isOnTerminal) this.heldWarnings ??= [];
  }

  releaseWarnings(): void {
    for (const text of this.heldWarnings ?? []) this.session.console.err(text);
    this.heldWarnings = undefined;
  }
}
