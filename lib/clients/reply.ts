/** Every client waits for its replies here. The limit is in `abort.ts`, which the tools need not load. */

/**
 * @param from names the daemon or program, for the error
 * @param onAbandoned is called if the wait ends without a reply
 */
type AwaitReply = <Reply>(reply: Promise<Reply>, from: string, onAbandoned: () => void) => Promise<Reply>;

let limited: AwaitReply | undefined;

export function limitReplies(limit: AwaitReply): void {
  limited = limit;
}

export const awaitReply: AwaitReply = (reply, from, onAbandoned) => limited?.(reply, from, onAbandoned) ?? reply;
