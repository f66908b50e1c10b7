import t from 'tap';
import { Launcher, type LauncherEvent, SUBDAEMONS } from '../../../daemon/launcher/core.js';

/** Feeds events to a launcher, and returns its effects without the log. */
class LauncherRun {
  /** Daemons that do not answer. */
  readonly hung = new Set<string>();
  private pid = 100;

  constructor(readonly launcher = new Launcher()) {}

  step(event: LauncherEvent | { readonly kind: 'tick' }, now = 0): string[] {
    const done = this.launcher.step(event, now).flatMap((effect) => {
      if (effect.kind === 'ping' && !this.hung.has(effect.name))
        this.launcher.step({ kind: 'answered', name: effect.name }, now);
      if (effect.kind === 'launch') return `launch ${effect.name}`;
      if (effect.kind === 'panic') return 'panic';
      if (effect.kind === 'signal') return `${effect.signal} ${effect.name}`;
      return effect.kind === 'exit' ? `exit ${effect.status}` : [];
    });
    for (const line of done)
      if (line.startsWith('launch '))
        this.launcher.step({ kind: 'started', name: line.slice('launch '.length), pid: ++this.pid }, now);
    return done;
  }

  /**
   * Let time pass.
   * @returns the effects, with their times
   */
  until(end: number): string[] {
    const done: string[] = [];
    for (let at = this.launcher.deadline; at !== undefined && at <= end; at = this.launcher.deadline)
      for (const line of this.step({ kind: 'tick' }, at)) done.push(`${at} ${line}`);
    return done;
  }

  ended(name: string, status = 0, now = 0): string[] {
    return this.step({ kind: 'ended', name, end: { kind: 'exited', status } }, now);
  }
}

const names = SUBDAEMONS.map(({ name }) => name);

t.test('daemons start together, and stop one at a time', async (t) => {
  const run = new LauncherRun();
  t.same(
    run.step({ kind: 'start' }),
    names.map((name) => `launch ${name}`),
  );
  t.equal(run.launcher.state, 'running');
  t.same(run.step({ kind: 'shutdown' }), ['SIGTERM pacemaker-controld']);
  t.same(run.step({ kind: 'shutdown' }), []);
  for (const [at, name] of [...names].reverse().entries()) {
    const next = [...names].reverse()[at + 1];
    t.same(run.ended(name), [next === undefined ? 'exit 0' : `SIGTERM ${next}`]);
  }
});

t.test('a crashed daemon is respawned, and a fatal exit stops all', async (t) => {
  const run = new LauncherRun();
  run.step({ kind: 'start' });
  t.same(run.ended('pacemaker-execd', 1), ['launch pacemaker-execd']);
  t.same(run.ended('pacemaker-controld', 100), ['SIGTERM pacemaker-schedulerd']);
  for (const name of names.slice(0, 5).reverse()) run.ended(name);
  t.equal(run.launcher.state, 'shutdown_complete');
});

t.test('a daemon that needs the cluster layer is not respawned without it', async (t) => {
  const run = new LauncherRun();
  run.step({ kind: 'start' });
  run.step({ kind: 'cluster', isConnected: false });
  t.same(run.ended('pacemaker-controld', 1), []);
  t.same(run.ended('pacemaker-execd', 1), ['launch pacemaker-execd']);
  t.same(run.step({ kind: 'cluster', isConnected: true }), ['launch pacemaker-controld']);
});

t.test('a daemon that does not stop is killed; the controller has the time it needs', async (t) => {
  const run = new LauncherRun();
  run.step({ kind: 'start' });
  run.step({ kind: 'shutdown' }, 0);
  t.same(run.until(1_000_000), []);
  run.ended('pacemaker-controld', 0, 1_000_000);
  run.ended('pacemaker-attrd', 1, 1_001_000);
  t.same(run.until(2_000_000), ['1180000 SIGKILL pacemaker-schedulerd'], 'whoever else ends meanwhile');
});

t.test('a hung daemon is killed and respawned', async (t) => {
  const run = new LauncherRun();
  run.step({ kind: 'start' });
  run.hung.add('pacemaker-based').add('pacemaker-attrd');
  t.same(run.until(30_000), []);
  run.step({ kind: 'answered', name: 'pacemaker-attrd' });
  run.hung.clear();
  t.same(run.until(36_000), ['36000 SIGKILL pacemaker-based']);
  t.same(run.ended('pacemaker-based', 1, 36_000), ['launch pacemaker-based']);
  t.same(run.until(100_000), []);
});

t.test('no daemon is killed after the whole host was paused', async (t) => {
  const run = new LauncherRun();
  run.step({ kind: 'start' });
  run.hung.add('pacemaker-based');
  run.until(6000);
  t.same(run.step({ kind: 'tick' }, 600_000), []);
});

t.test('the next launcher adopts surviving daemons', async (t) => {
  const run = new LauncherRun();
  const survivors = new Map(names.slice(1).map((name, at) => [name, at + 2]));
  t.same(run.step({ kind: 'start', survivors }), ['launch pacemaker-based']);
  t.equal(run.launcher.state, 'running');
  t.same(run.step({ kind: 'ended', name: 'pacemaker-attrd', end: undefined }), ['launch pacemaker-attrd']);
  t.same(run.step({ kind: 'shutdown' }), ['SIGTERM pacemaker-controld']);
});

t.test('with PCMK_fail_fast, a failure resets the host, but a shutdown does not', async (t) => {
  const failing = new LauncherRun(new Launcher(true));
  const stopping = new LauncherRun(new Launcher(true));
  for (const run of [failing, stopping]) run.step({ kind: 'start' });
  t.equal(failing.ended('pacemaker-execd', 1)[0], 'panic');
  stopping.step({ kind: 'shutdown' });
  t.same(stopping.ended('pacemaker-controld'), ['SIGTERM pacemaker-schedulerd']);
});

t.test('a panic resets the host and kills the remaining daemons', async (t) => {
  const run = new LauncherRun();
  run.step({ kind: 'start' });
  const others = names.filter((name) => name !== 'pacemaker-fenced');
  const done = ['panic', ...others.map((name) => `SIGKILL ${name}`), 'exit 100'];
  t.same(run.ended('pacemaker-fenced', 101), done);
});

t.test('daemons start after the first ping of sbd, unless some are running', async (t) => {
  const late = new LauncherRun();
  const early = new LauncherRun();
  const again = new LauncherRun();
  t.same(late.step({ kind: 'start', awaitsSbd: true }), []);
  t.equal(late.launcher.state, 'wait_for_ping');
  t.equal(late.step({ kind: 'sbd-ping' }).length, names.length);
  t.same(late.step({ kind: 'sbd-ping' }), []);
  t.same(early.step({ kind: 'sbd-ping' }), []);
  t.equal(early.step({ kind: 'start', awaitsSbd: true }).length, names.length);
  again.step({ kind: 'start', awaitsSbd: true, survivors: new Map([['pacemaker-execd', 7]]) });
  t.equal(again.launcher.state, 'running');
});

t.test('sbd is notified of a stop only if the controller has exited cleanly', async (t) => {
  const stopped = (status: number) => {
    const run = new LauncherRun();
    for (const kind of ['start', 'sbd-ping', 'shutdown'] as const) run.step({ kind });
    const done = [...names].reverse().map((name, at) => run.ended(name, at === 0 ? status : 0));
    return { run, last: done.at(-1) };
  };
  const { run, last } = stopped(0);
  t.same([last, run.launcher.state], [[], 'shutdown_complete']);
  t.same(run.step({ kind: 'sbd-disconnected' }), ['exit 0']);
  t.same(stopped(0).run.until(60_000), ['30000 exit 0'], 'it is not waited for without end');
  t.same(stopped(124).last, ['exit 0']);
  t.same(stopped(100).last, ['exit 100']);
});

t.test('sbd is not notified of a stop if an adopted controller has failed', async (t) => {
  const stopped = (hasFailed: boolean) => {
    const run = new LauncherRun();
    const name = 'pacemaker-controld';
    run.step({ kind: 'start', awaitsSbd: true, survivors: new Map([[name, 7]]) });
    run.step({ kind: 'shutdown' });
    run.step({ kind: 'ended', name, end: undefined, hasFailed });
    return names
      .slice(0, -1)
      .reverse()
      .map((each) => run.ended(each))
      .at(-1);
  };
  t.same(stopped(false), [], 'it waits for sbd');
  t.same(stopped(true), ['exit 0']);
});

t.test('a daemon that keeps exiting is respawned at intervals, and never given up', async (t) => {
  const run = new LauncherRun();
  run.step({ kind: 'start' });
  const exit = (now: number) => run.ended('pacemaker-execd', 127, now);
  t.equal(Array.from({ length: 10 }, () => exit(0)).flat().length, 10);
  const delayed = Array.from({ length: 200 }, (_, round) => [...exit(2000 * round), ...run.until(2000 * (round + 1))]);
  t.same(delayed.at(-1), ['400000 launch pacemaker-execd']);
  t.same(exit(500_000), ['launch pacemaker-execd'], 'at once after a stable run');
});

t.test('during a shutdown, daemons are respawned until the controller has exited', async (t) => {
  const run = new LauncherRun();
  run.step({ kind: 'start' });
  run.step({ kind: 'shutdown' });
  t.same(run.ended('pacemaker-attrd', 1), ['launch pacemaker-attrd']);
  t.same(run.ended('pacemaker-controld'), ['SIGTERM pacemaker-schedulerd']);
  t.same(run.ended('pacemaker-attrd', 1), []);
});

t.test('a shutdown is continued by three more controllers at most, and only with the cluster layer', async (t) => {
  const run = new LauncherRun();
  const alone = new LauncherRun();
  for (const each of [run, alone]) for (const kind of ['start', 'shutdown'] as const) each.step({ kind });
  const again = 'launch pacemaker-controld';
  const next = 'SIGTERM pacemaker-schedulerd';
  t.same(Array.from({ length: 4 }, () => run.ended('pacemaker-controld', 1)).flat(), [again, again, again, next]);
  alone.step({ kind: 'cluster', isConnected: false });
  t.same(alone.ended('pacemaker-controld', 1), [next]);
});

t.test('a daemon that has listened is not killed for a missing socket', async (t) => {
  const run = new LauncherRun();
  const refuse = (name: string) => Array.from({ length: 100 }, () => run.step({ kind: 'refused', name })).flat();
  run.step({ kind: 'start' });
  run.step({ kind: 'answered', name: 'pacemaker-based' });
  t.same(refuse('pacemaker-based'), []);
  t.same(refuse('pacemaker-attrd'), ['SIGKILL pacemaker-attrd']);
});

t.test('a node has left cleanly once its controller has shut down without a failure', async (t) => {
  const hasLeftAfter = (act: (run: LauncherRun) => unknown): boolean => {
    const run = new LauncherRun();
    run.step({ kind: 'start' });
    act(run);
    return run.launcher.hasLeftCleanly;
  };
  const shutDown = (status?: number) => (run: LauncherRun) => {
    run.step({ kind: 'shutdown' });
    if (status !== undefined) run.ended('pacemaker-controld', status);
  };
  t.equal(hasLeftAfter(shutDown(0)), true);
  for (const status of [undefined, 1, 69, 100]) t.equal(hasLeftAfter(shutDown(status)), false, `exit status ${status}`);
});
