/** What the prompt announces of fencing. The DC repeats a failed request, by default ten times. */

import type { FencingAction } from '../../lib/clients/fencer/fencer.js';

/** After this time, the same failure is announced again. */
const REPEAT_AFTER_MS = 10 * 60_000;

export class FencingNotices {
  private readonly failures = new Map<string, { readonly text: string; readonly time: number }>();

  /** @returns undefined for a repetition of the target's last failure */
  of({ target, action, state, delegate, reason }: FencingAction, now: number): string | undefined {
    if (state === 'success') {
      this.failures.delete(target);
      return `${target} was fenced (${action})${delegate ? ` by ${delegate}` : ''}`;
    }
    const text = `fencing (${action}) of ${target} failed${reason ? `: ${reason}` : ''}`;
    const last = this.failures.get(target);
    if (last?.text === text && now - last.time < REPEAT_AFTER_MS) return undefined;
    this.failures.set(target, { text, time: now });
    return text;
  }
}
