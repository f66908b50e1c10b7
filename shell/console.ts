import { AsyncLocalStorage } from 'node:async_hooks';
import type { TextMask } from '../cib/options/secret-text.js';
import { type Paint, PLAIN } from './syntax/paint.js';

/** The session's input and output. */
export interface Console {
  out(text: string): void;
  err(text: string): void;
  /** Prints informational messages while `out` is piped to a program. */
  aside?(text: string): void;
  /** Resolves when the reader of `out` has gone, or on abort. Absent if the output is captured. */
  untilClosed?(signal: AbortSignal): Promise<void>;
  /** Show a line of progress in place of the last one; an empty text erases it. Absent without a terminal. */
  progress?(text: string): void;
  /** Standard input is a terminal, even if the output is not. */
  readonly isTyped?: boolean;
  /**
   * Ask for yes or no. Absent without a terminal.
   * @throws CibError after Ctrl-C, as `prompt` does
   */
  ask?(question: string): Promise<boolean>;
  /** With redirected output: ask on stderr, unless a script has run this process. Then the answer is no. */
  askIfTyped?(question: string): Promise<boolean>;
  /** Read a line; undefined at the end of input. Absent without a terminal. */
  prompt?(question: string): Promise<string | undefined>;
  /** Read a line without showing it; undefined after Ctrl-C or Ctrl-D. Absent without a terminal. */
  askHidden?(prompt: string): Promise<string | undefined>;
  /**
   * Run a program on the terminal, with `input` as its stdin. Absent without a terminal.
   * @returns its exit status
   */
  runInTerminal?(program: string, args: readonly string[], input?: string): Promise<number>;
  /** The height of the terminal, if there is one. */
  readonly rows?: number;
  readonly columns?: number;
  /**
   * Show a text in a pager.
   * @returns false if the pager fails
   */
  page?(pager: string, text: string): Promise<boolean>;
  /** Syntax highlighting for the output. */
  paint: Paint;
  /** Whether messages are coloured. */
  color: boolean;
  /**
   * Set the output style.
   * @param display a value of `-D`
   * @param colors looks up a `color.*` option
   */
  style?(display: string, colors: (what: string) => string): void;
}

export const SILENT: Console = { out() {}, err() {}, paint: PLAIN, color: false };

/** A view of a console that masks all text. Its other members are the console's own, also for assignments. */
export function maskedConsole(console: Console, hideResult: TextMask, hide: TextMask): Console {
  const masks = { out: hideResult, err: hide, aside: hide, progress: hide, ask: hide, askIfTyped: hide, prompt: hide };
  return new Proxy(console, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name);
      if (typeof member !== 'function') return member;
      if (name === 'page') return (pager: string, text: string) => member(pager, hideResult(text));
      if (!Object.hasOwn(masks, name)) return member;
      return (text: string, ...rest: unknown[]) => member(masks[name as keyof typeof masks](text), ...rest);
    },
  });
}

const redirection = new AsyncLocalStorage<Console>();

/** Run an action with another console. A cancelled command keeps it, and the next command does not inherit it. */
export const redirected = <T>(console: Console, action: () => T): T => redirection.run(console, action);

export const redirectedConsole = (): Console | undefined => redirection.getStore();
