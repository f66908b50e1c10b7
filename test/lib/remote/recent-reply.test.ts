import t from 'tap';
import { RecentReply } from '../../../lib/remote/recent-reply.js';
import type { ShellReply } from '../../../lib/remote/shell.js';

/**
 * Events, and the requests that reach the host. `a` and `b` are queries, `failing` one that fails, and `write` is none.
 * `+a` only sends a request, and `-a` receives its reply. A number lets milliseconds pass.
 */
const CASES = [
  ['a 100 a 100 a', 'a'],
  ['a 200 a 50 a', 'a a'],
  ['a b', 'a b'],
  ['failing failing', 'failing failing'],
  ['write write', 'write write'],
  ['a write a', 'a write a'],
  ['a line a', 'a a'],
  ['+a line -a a', 'a a'],
  ['+a write -a a', 'a write a'],
  ['+write a -write a', 'write a a'],
] as const;

for (const [events, expected] of CASES)
  t.test(events, async (t) => {
    let now = 0;
    const recent = new RecentReply({ monotonic: () => now });
    const sent: string[] = [];
    const replies = new Map<string, () => void>();
    const send = (script: string): Promise<ShellReply> =>
      new Promise((resolve) => {
        sent.push(script);
        replies.set(script, () =>
          resolve({ status: Number(script === 'failing'), stdout: Buffer.alloc(0), stderr: '' }),
        );
      });
    for (const event of events.split(' ')) {
      const script = event.replace(/^[+-]/, '');
      if (event === 'line') recent.forget();
      else if (Number(event)) now += Number(event);
      else if (!event.startsWith('-')) void recent.request(script, script !== 'write', send);
      if (!event.startsWith('+')) replies.get(script)?.();
      await new Promise(setImmediate);
    }
    t.equal(sent.join(' '), expected);
  });
