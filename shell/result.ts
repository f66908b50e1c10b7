import type { Reason } from './answer/reason.js';
import type { CommandResult, Message } from './level.js';
import type { Session } from './session.js';

const messages = (level: Message['level'], texts: readonly string[]): Message[] =>
  texts.map((text) => ({ level, text }));

/** A failure with error messages, which are not prefixed with the command name. */
export const failure = (...texts: readonly string[]): CommandResult<never> => ({
  messages: messages('error', texts),
  failed: true,
});

/** Like `failure`, with a more specific reason than `failed`. */
export const rejection = (reason: Reason, ...texts: readonly string[]): CommandResult<never> => ({
  ...failure(...texts),
  reason,
});

/** Inside `configure`, `changed` refers to the staged edits. */
export function noteStaged({ answer, previews, wasConfiguring }: Session): void {
  if (answer && wasConfiguring && !previews) answer.changed = true;
}

/** A success with informational messages. */
export const remarks = (...texts: readonly string[]): CommandResult<never> => ({ messages: messages('info', texts) });

/** A result without messages. */
export const succeeded = (ok: boolean): CommandResult<never> | undefined => (ok ? undefined : { failed: true });

/** A failure for lack of confirmation. Unlike crmsh, this reports the reason to a script. */
export const unconfirmed = ({ canAsk, command }: Session): CommandResult<never> =>
  canAsk ? rejection('refused') : rejection('refused', `${command}: confirmation required: use --yes`);

export const linesText = (lines: readonly unknown[]): string => lines.map((line) => `${line}\n`).join('');

/** The line belongs to a script that its error would end. There, deleting what is already absent is no error. */
export const stopsAtErrors = ({ line, options }: Session): boolean => line > 0 && !options.keepGoing;
