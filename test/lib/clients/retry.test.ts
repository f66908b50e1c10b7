import t from 'tap';
import { CibError, type ErrorCode } from '../../../cib/result/error.js';
import { connectWithRetry } from '../../../lib/clients/retry.js';
import type { Clock } from '../../../lib/os/time/clock.js';

/** Time passes only when somebody waits for it. */
function quickClock(): Clock {
  let now = 0;
  return {
    now: () => now,
    monotonic: () => now,
    after(delay, callback) {
      now += delay;
      setImmediate(callback);
      return () => {};
    },
  };
}

const failing = (codes: readonly ErrorCode[]) => {
  const left = [...codes];
  return async () => {
    const code = left.shift();
    if (code !== undefined) throw new CibError(code);
    return 'client';
  };
};

t.test('a connection is retried while its daemon is starting', async (t) => {
  t.equal(await connectWithRetry(failing(['ENOTCONN', 'EAGAIN', 'ENOTCONN']), quickClock()), 'client');
  await t.rejects(connectWithRetry(failing(['ENOTCONN', 'EACCES']), quickClock()), { code: 'EACCES' });
  await t.rejects(
    connectWithRetry(failing(Array(1000).fill('EAGAIN')), quickClock()),
    { code: 'EAGAIN' },
    'but not for ever',
  );
});
