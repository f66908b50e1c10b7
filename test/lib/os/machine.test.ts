import t from 'tap';
import { type Machine, runMachine, type Tick } from '../../../lib/os/machine.js';
import type { Clock } from '../../../lib/os/time/clock.js';

/** Time that passes only when it is told to. */
class Hands implements Clock {
  private time = 0;
  private alarms: { readonly at: number; readonly callback: () => void }[] = [];

  now = () => this.time;
  monotonic = () => this.time;
  after(delay: number, callback: () => void) {
    const alarm = { at: this.time + delay, callback };
    this.alarms.push(alarm);
    return () => {
      this.alarms = this.alarms.filter((other) => other !== alarm);
    };
  }
  set(time: number): void {
    this.time = time;
    const due = this.alarms.filter(({ at }) => at <= time);
    this.alarms = this.alarms.filter(({ at }) => at > time);
    for (const { callback } of due) callback();
  }
}

type Event = 'start' | 'echo';

/** Says what it is told and when; asks for a tick ten after each start. */
class Diary implements Machine<Event, string> {
  deadline: number | undefined;
  step(event: Event | Tick, now: number): string[] {
    if (event === 'start') this.deadline = now + 10;
    if (typeof event === 'object') this.deadline = undefined;
    return [`${typeof event === 'object' ? event.kind : event} at ${now}`];
  }
}

t.test('a machine gets events in turn and ticks when they are due', async (t) => {
  const clock = new Hands();
  const said: string[] = [];
  const running = runMachine<Event, string>(new Diary(), clock, (effect) => {
    if (effect === 'start at 3') running.post('echo');
    said.push(effect);
  });
  clock.set(3);
  running.post('start');
  clock.set(12);
  clock.set(13);
  clock.set(50);
  running.post('start');
  running.stop();
  clock.set(100);
  running.post('echo');
  t.same(said, ['start at 3', 'echo at 3', 'tick at 13', 'start at 50']);
});
