import { setImmediate as turn } from 'node:timers/promises';
import t from 'tap';
import { CibError } from '../../../../cib/result/error.js';
import { type ObservedCib, Observer } from '../../../../daemon/launcher/sbd/observer.js';
import type { Reply } from '../../../../lib/clients/cib/client.js';
import { minimalCib, type NodeHealth, UNKNOWN } from '../../../../lib/clients/sbd/minimal-cib.js';

const WELL: NodeHealth = { hasDc: true, quorate: true, state: 'online' };
const says = (health: NodeHealth) => async () => ({ output: minimalCib(health, 'alice') }) as Reply;

t.test('a node is reported as healthy only while its CIB manager answers', async (t) => {
  const timers: (() => void)[] = [];
  const after = (_: number, timer: () => void) => {
    timers.push(timer);
    return () => {};
  };
  let changes = 0;
  let notify = () => {};
  let close = () => {};
  const cib: ObservedCib = {
    call: says(WELL),
    subscribe: async (listener) => (notify = listener as () => void),
    onClosed: (listener) => (close = listener),
    close: async () => {},
  };
  const observer = new Observer('alice', { now: () => 1_800_000_000_000, monotonic: () => 0, after }, () => changes++);
  const later = async () => {
    for (const timer of timers.splice(0)) timer();
    await turn();
    return [await Promise.race([observer.health(), turn('silence')]), changes];
  };
  t.same(await later(), [UNKNOWN, 0]);
  void observer.follow(async () => cib);
  t.same(await later(), [WELL, 1]);
  notify();
  t.same(await later(), [WELL, 1], 'other changes are not told of');
  cib.call = says({ ...WELL, quorate: false });
  notify();
  t.same(await later(), [{ ...WELL, quorate: false }, 2], 'a change during a pause is not lost');
  cib.call = () => new Promise(() => {});
  t.same(await later(), ['silence', 2], 'it hangs');
  cib.call = () => Promise.reject(new CibError('ENOTCONN'));
  close();
  t.same(await later(), [UNKNOWN, 3], 'it has ended');
  cib.call = says(WELL);
  t.same(await later(), [WELL, 4], 'it is back');
});
