/** At the prompt, a change is followed for a few seconds or until a key is pressed, and then in the background. */

import { clockTextOf } from '../../cib/time/text.js';
import { realSleep } from '../../lib/clients/cib/changes.js';
import { Follower, type FollowerContext } from '../../lib/outcome/follower.js';
import { type Outcome, verdictLines } from '../../lib/outcome/outcome.js';
import type { Session } from '../session.js';
import type { Editor } from '../terminal/editor/editor.js';
import { closeLog, openLog } from './log.js';
import { followerContext, paintedLines, showAction, showPlan, showRevision } from './reporting.js';
import type { LineChange } from './steps.js';

const FOREGROUND_MS = 5000;

export async function followAtPrompt(session: Session, change: LineChange): Promise<void> {
  const { written } = change;
  // The command has found nothing to write, but the cluster may still lack its goal.
  const isRepeated = !change.watch && !written.version && change.has('changed') && Boolean(written.goals?.length);
  const log = isRepeated ? await openLog(session) : change.watch?.log;
  const { editor, console } = session;
  if (!log || !editor) return showRevision(session, written);
  // The output of a piped command is not on the screen yet.
  let isInFront = console.aside === undefined;
  const follower: Follower = await Follower.of(log, written, {
    ...(await followerContext(session, log)),
    ...untilClosed(session, editor),
    onAction: (action) => isInFront && showAction(session, action, follower),
  });
  if (follower.expected.impact && follower.expected.scope.size === 0) return showRevision(session, written);
  showPlan(session, change, follower);
  const show = (outcome: Outcome): void => {
    if (isInFront) console.progress?.('');
    if (
      outcome.verdict === 'as-planned' &&
      outcome.actions.length === 0 &&
      !outcome.found &&
      !outcome.cleared &&
      !isRepeated &&
      isInFront
    ) {
      showRevision(session, written);
      return;
    }
    const lines = verdictLines(outcome).map((line) => session.mask.hide(line));
    const [heading, ...details] = paintedLines(session, outcome, lines);
    if (isInFront) console.out(`${[heading, ...details].join('\n')}\n`);
    else for (const line of [`${clockTextOf(session.now())} ${heading}`, ...details]) editor.announce(line);
  };
  // The log outlives the line.
  change.watch = undefined;
  const ended = follower
    .follow()
    .then(
      show,
      (error: Error) => editor.closing.aborted || editor.announce(`cannot follow the change: ${error.message}`),
    )
    .finally(() => closeLog(log));
  if (!isInFront) return;
  const timer = new AbortController();
  const timeout = realSleep(FOREGROUND_MS, timer.signal).then(
    () => 'timeout' as const,
    () => undefined,
  );
  const end = await editor.unlessTyping(Promise.race([ended, timeout]));
  timer.abort();
  console.progress?.('');
  isInFront = false;
  if (end === 'timeout') console.out('Still under way; the verdict will appear above the prompt.\n');
}

/** A clock that Ctrl-C of a command does not stop, but the end of the shell does. */
function untilClosed(session: Session, { closing }: Editor): Pick<FollowerContext, 'now' | 'sleep' | 'progress'> {
  const { sleep = realSleep } = session.outside;
  return {
    progress: undefined,
    sleep: (milliseconds, signal = closing) => sleep(milliseconds, AbortSignal.any([closing, signal])),
    now() {
      closing.throwIfAborted();
      return session.now();
    },
  };
}
