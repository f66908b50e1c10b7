/** Who is listening to a line. A command gives its text in both forms, or as a hint, and need not know. */

import type { Console } from './console.js';
import type { Session } from './session.js';

export interface Audience {
  /** Output is text for a terminal, so it may differ from what scripts parse. */
  readonly isOnTerminal: boolean;
  /** The line was typed at the prompt of an interactive shell. */
  readonly isAtPrompt: boolean;
  /** Whether questions are answered. With `--no` that needs no prompt, so the output may go to a pipe. */
  readonly canAsk: boolean;
  /** Shows the progress of work whose result goes to the same terminal. */
  readonly progress: Console['progress'];
}

export function audienceOf({ console, options, prompter }: Session): Audience {
  const isOnTerminal = console.rows !== undefined && options.format === 'text';
  const isAtPrompt = prompter !== undefined;
  return {
    isOnTerminal,
    isAtPrompt,
    canAsk: isAtPrompt || console.ask !== undefined || (options.no && console.isTyped === true),
    progress: isOnTerminal ? console.progress : undefined,
  };
}
