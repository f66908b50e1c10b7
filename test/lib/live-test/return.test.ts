import t from 'tap';
import { advanceReturn, type HostView, type ReturnState } from '../../../lib/live-test/return.js';

const IDLE = { hasRebooted: true, isBooting: false, runsManager: false, runsCorosync: false };
const RUNNING = { ...IDLE, runsManager: true, runsCorosync: true };

/** The effects other than waits, for a host as a function of the seconds since its fencing. */
function follow(hostAt: (second: number) => HostView | undefined, given: Partial<ReturnState> = {}, isUp = true) {
  let state: ReturnState = { node: 'n', deadline: 600_000, mayStart: false, isConnected: true, ...given };
  const seen: string[] = [];
  for (let second = 0; ; second++) {
    const { state: next, effect } = advanceReturn(state, { now: 1000 * second, host: hostAt(second), isUp });
    state = next;
    if (effect.kind === 'end') {
      const { absence } = effect;
      return [...seen, absence ? `${absence.isFailure ? 'failure' : 'operator'}: ${absence.text}` : 'joined'].join();
    }
    if (effect.kind !== 'wait') seen.push(effect.kind);
  }
}

t.test('the return of a fenced node', async (t) => {
  t.equal(
    follow((second) => (second < 300 ? undefined : RUNNING)),
    'joined',
  );
  t.equal(
    follow((second) => (second < 300 ? { ...IDLE, isBooting: true, runsCorosync: true } : RUNNING)),
    'joined',
    'a start delay',
  );
  t.equal(
    follow((second) => (second < 5 ? { ...IDLE, runsCorosync: true } : RUNNING)),
    'joined',
    'Corosync starts first',
  );
  t.equal(
    follow(() => RUNNING, { isConnected: false }),
    'connect,joined',
  );
  t.match(
    follow(() => IDLE),
    /^operator: n has booted without starting the cluster/,
  );
  t.match(
    follow(() => IDLE, { mayStart: true }),
    /^start,operator/,
    'one start only',
  );
  t.match(
    follow(() => ({ ...IDLE, runsCorosync: true })),
    /^failure: .*Corosync without the cluster/,
  );
  t.match(
    follow(() => undefined),
    /^failure: n does not answer/,
  );
  t.match(
    follow(() => RUNNING, {}, false),
    /^failure: n has not joined/,
  );
  for (const host of [IDLE, RUNNING])
    t.match(
      follow(() => ({ ...host, hasRebooted: false }), { mayStart: true }),
      /^failure: n has not rebooted/,
    );
});
