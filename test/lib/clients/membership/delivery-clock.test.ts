import t from 'tap';
import { DeliveryClock } from '../../../../lib/clients/membership/delivery-clock.js';
import { fc } from '../../../harness/property.js';

/**
 * Follows the clock's wake-ups.
 * @returns when the timeout expires, if delivery stalls from `from` to `to`
 */
function expiry(timeout: number, from: number, to: number, losesEchoes: boolean): number {
  const clock = new DeliveryClock();
  let returnsAt = Infinity;
  for (let time = 0; ; ) {
    clock.advance(time);
    if (time === returnsAt) {
      clock.echoed();
      returnsAt = Infinity;
    }
    if (clock.now >= timeout) return time;
    const isStalled = time >= from && time < to;
    if (clock.needsEcho(true) && !(isStalled && losesEchoes)) returnsAt = isStalled ? to : time + 1;
    const next = Math.min(returnsAt, clock.wakeUpFor(timeout) ?? Infinity);
    if (next <= time || next === Infinity) throw new Error(`no progress at ${time}`);
    time = next;
  }
}

t.test('without a stall, a timeout expires on time', async (t) => {
  t.equal(expiry(20_000.5, 0, 0, false), 20_000.5);
});

t.test('at most two seconds of a stall count, and lost echoes cost at most five', async (t) => {
  const cases = fc.property(fc.nat(17_000), fc.nat(200_000), fc.boolean(), (from, length, losesEchoes) => {
    const delay = expiry(20_000, from, from + length, losesEchoes) - 20_000;
    return delay >= length - 2000 && delay <= length + (losesEchoes ? 5000 : 0);
  });
  t.doesNotThrow(() => fc.assert(cases));
});

t.test('a daemon that waits for nothing sends no echo', async (t) => {
  const clock = new DeliveryClock();
  clock.needsEcho(true);
  clock.advance(60_000);
  t.same([clock.needsEcho(false), clock.wakeUpFor(undefined)], [false, undefined]);
});
