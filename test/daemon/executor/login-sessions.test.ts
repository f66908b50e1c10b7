import { existsSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { SystemdUnits } from '../../../daemon/executor/systemd.js';
import type { Clock } from '../../../lib/os/time/clock.js';

const START = { action: 'start', interval: 0 };
const MONITOR = { action: 'monitor', interval: 10_000 };

/** logind's files, and a clock that the test advances. */
function hostOf(t: Test) {
  const runtime = t.testdir({ system: {}, sessions: {} });
  const directory = join(runtime, 'system');
  const sessions = join(runtime, 'sessions');
  const timers = new Map<() => void, number>();
  let now = 0;
  const clock: Clock = {
    now: () => now,
    monotonic: () => now,
    after(delay, callback) {
      timers.set(callback, now + delay);
      return () => timers.delete(callback);
    },
  };
  const units = new SystemdUnits({ clock, directory, log() {}, changed() {}, connect: () => new Promise(() => {}) });
  return {
    timers,
    begin: (action: typeof START) => units.loginSessions.begin(action),
    open(id: string, service = 'su'): void {
      writeFileSync(join(sessions, id), `SERVICE=${service}\nREALTIME=${now * 1000}\n`);
      utimesSync(sessions, now, now);
    },
    close: (id: string): void => rmSync(join(sessions, id)),
    /** @returns the drop-ins afterwards */
    pass(seconds: number): string[] {
      for (const end = now + seconds * 1000; now < end; ) {
        now += 1000;
        for (const [callback, at] of [...timers]) if (at <= now && timers.delete(callback)) callback();
      }
      return readdirSync(directory).filter((name) => existsSync(join(directory, name, '50-pacemaker.conf')));
    },
  };
}

t.test('a lasting session is protected during a start, and any other at its end', async (t) => {
  const host = hostOf(t);
  const end = host.begin(START);
  host.pass(5);
  host.open('service');
  host.open('check');
  host.open('person', 'sshd');
  host.pass(1);
  host.close('check');
  t.same(host.pass(1), ['session-service.scope.d']);
  host.open('late');
  end();
  t.same(host.pass(0), ['session-late.scope.d', 'session-service.scope.d']);
});

t.test("a monitor's session is protected only if it outlasts the monitor", async (t) => {
  const host = hostOf(t);
  const end = host.begin(MONITOR);
  host.open('service');
  host.open('check');
  host.begin(MONITOR)();
  t.same(host.pass(10), []);
  end();
  host.close('check');
  t.same(host.pass(2), ['session-service.scope.d']);
});

t.test('a monitor causes a scan only if the sessions have changed', async (t) => {
  const host = hostOf(t);
  host.begin(START)();
  host.pass(1);
  host.begin(MONITOR)();
  t.equal(host.timers.size, 0);
  const end = host.begin(MONITOR);
  host.open('service');
  end();
  t.same(host.pass(2), ['session-service.scope.d']);
});
