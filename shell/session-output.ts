import type { AnswerBuilder } from './answer/answer.js';
import type { Audience } from './audience.js';
import { type Console, maskedConsole, redirectedConsole } from './console.js';
import type { InputMask } from './input-mask.js';
import type { Message } from './level.js';
import { MessageSink } from './messages.js';
import type { ShellOptions } from './session.js';

/** The part of a session that prints: its console, and the messages of the current line. */
export abstract class SessionOutput {
  messages: MessageSink = new MessageSink(this);
  abstract readonly mask: InputMask;
  abstract readonly options: ShellOptions;
  abstract readonly audience: Audience;
  abstract readonly isPreviewing: boolean;

  constructor(protected readonly streams: Console) {}

  /** Masks all text, except the result of a command that prints data. */
  get console(): Console {
    const { hide } = this.mask;
    return maskedConsole(this.unmaskedConsole, (text) => (this.messages.printsData ? text : hide(text)), hide);
  }

  /** For documents that are already masked, and for crm's messages to its peers. */
  get unmaskedConsole(): Console {
    return redirectedConsole() ?? this.streams;
  }

  get line(): number {
    return this.messages.line;
  }

  get command(): string {
    return this.messages.command;
  }

  get answer(): AnswerBuilder | undefined {
    return this.messages.answer;
  }

  say(level: Message['level'], text: string): void {
    this.messages.add({ level, text });
  }

  /** Like `say`. JSON also lists a finding with its code. */
  tell(message: Message): void {
    this.messages.add(message);
  }

  debug(text: string): void {
    if (this.options.debug) this.console.err(`DEBUG: ${text}\n`);
  }

  /** Print text for the user. It stays out of JSON, XML and piped output. */
  narrate(text: string): void {
    this.narrateUnmasked(this.mask.hide(text));
  }

  /** Print text that only a reader at a terminal needs. */
  hint(text: string): void {
    this.messages.hint(text);
  }

  narrateUnmasked(text: string): void {
    const { out, err, aside = out } = this.unmaskedConsole;
    (this.options.format === 'text' ? aside : err)(text);
  }
}
