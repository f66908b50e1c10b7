/** Saves the round trips of a command that repeats its query at once. */
import type { Clock } from '../os/time/clock.js';
import type { ShellReply } from './shell.js';

/** Shorter than a poll of the CIB, or a user's answer. */
const REPLY_LIFETIME_MS = 250;

export class RecentReply {
  private last: { readonly script: string; reply?: ShellReply; receivedAt: number } | undefined;

  constructor(private readonly clock: Pick<Clock, 'monotonic'>) {}

  /** Later queries reach the host, also if the reply to an earlier one has yet to arrive. */
  forget(): void {
    this.last = undefined;
  }

  /** @param isQuery any other request may change what a query returns, from its start until its end */
  async request(script: string, isQuery: boolean, send: (script: string) => Promise<ShellReply>): Promise<ShellReply> {
    if (!isQuery) {
      this.forget();
      return send(script).finally(() => this.forget());
    }
    const { last, clock } = this;
    if (last?.reply?.status === 0 && last.script === script && clock.monotonic() - last.receivedAt < REPLY_LIFETIME_MS)
      return last.reply;
    const entry: typeof last = { script, receivedAt: 0 };
    this.last = entry;
    entry.reply = await send(script);
    entry.receivedAt = clock.monotonic();
    return entry.reply;
  }
}
