import t from 'tap';
import { type Action, advance, type Effect, type JobState, type TurnState } from '../../../../lib/patching/machine.js';
import type { FormerState } from '../../../../lib/patching/record.js';
import { missingBans } from '../../../../lib/patching/replicas/bans.js';
import { meta, primitive } from '../../../harness/cib.js';
import { DATABASE, location, sticky, World } from '../../../lib/patching/world.js';

const TIMEOUT_MS = 10_000;
const WHOLE_TURN = ['drain', 'stop', 'run', 'reboot', 'start', 'restore'];

/** The turn of node a, which has the primary and `web`. Each step of the machine takes a second. */
class Turn {
  readonly actions: Action[] = [];
  exitStatus = 0;
  essential: string[] = [];
  startsAtBoot = false;
  /** After how many starts the node stops again without joining. */
  heldStarts = 0;
  isShutdownScheduled = false;
  lacksDeviceVote = false;
  former: FormerState | undefined;
  private isRunning = true;
  private job: JobState = 'none';
  private awaitsReboot = false;
  /** For how many more steps the command runs, and the node boots. */
  private remaining = { job: 0, boot: 0 };

  constructor(
    readonly world = new World({
      nodes: { a: { 'master-db': 1001 }, b: { 'master-db': 1000 }, c: { 'master-db': 990 } },
      resources: DATABASE + sticky('web'),
      constraints: location('web', 'a', 10),
    }),
  ) {}

  /**
   * One process, which ends after so many steps.
   * @returns its last effect
   */
  drive({ steps = 500, isAborted = false } = {}): Effect | undefined {
    let state: TurnState = { node: 'a', isReboot: true, timeoutMs: TIMEOUT_MS, former: this.former, isAborted };
    for (let step = 0; step < steps; step++) {
      const { world, job, awaitsReboot, essential, isShutdownScheduled, lacksDeviceVote } = this;
      const host = { stack: this.isRunning ? 'running' : 'stopped', job, awaitsReboot, isShutdownScheduled } as const;
      const seen = { now: world.now, cluster: world.cluster, host: this.remaining.boot > 0 ? undefined : host };
      const { state: next, effect } = advance(state, { ...seen, lacksDeviceVote, essential });
      state = next;
      if (effect.kind === 'end' || effect.kind === 'fail') return effect;
      if (effect.kind === 'begin') this.former = effect.former;
      if (effect.kind === 'act') this.perform(effect.action);
      if (effect.kind === 'wait') this.pass();
    }
    return undefined;
  }

  setRunning(isRunning: boolean): void {
    this.isRunning = isRunning;
    this.world.setOnline('a', isRunning);
  }

  private pass(): void {
    this.world.now += 1000;
    this.world.transition();
    if (this.remaining.job-- === 1) {
      this.job = { status: this.exitStatus };
      this.awaitsReboot = true;
    }
    if (this.remaining.boot-- === 1 && this.startsAtBoot) this.setRunning(true);
  }

  private perform(action: Action): void {
    const { world } = this;
    this.actions.push(action);
    if (['stop', 'run', 'reboot'].includes(action))
      for (const resource of ['web', 'db']) {
        const nodes = world.nodesOf(resource);
        if (nodes.length === 0 || nodes.includes('a')) throw new Error(`${action} with ${resource} on [${nodes}]`);
      }
    if (action === 'drain') world.setAttribute('a', 'standby', 'on');
    if (action === 'restore') world.setAttribute('a', 'standby', this.former?.standby ?? null);
    if (action === 'stop' || action === 'start') this.setRunning(action === 'start' && this.heldStarts-- <= 0);
    const constraints = world.cib.child('configuration')?.child('constraints');
    if (action === 'ban') for (const ban of missingBans(world.cluster, 'a', new Map())) constraints?.append(ban);
    if (action === 'unban') constraints?.child('rsc_location', 'cluster-patch-ban-dbs-on-a')?.remove();
    if (action === 'run') {
      this.job = 'running';
      this.remaining.job = 3;
    }
    if (action === 'reboot') {
      this.awaitsReboot = false;
      this.remaining.boot = 3;
    }
  }
}

const PATCHED = { kind: 'end', failure: undefined };

t.test('a turn interrupted after any step resumes, and does each thing once', async (t) => {
  for (let steps = 0, isOver = false; !isOver; steps++) {
    const turn = new Turn();
    const end = turn.drive({ steps });
    isOver = end !== undefined;
    t.strictSame(
      [end ?? turn.drive(), turn.actions, turn.world.attribute('a', 'standby'), turn.world.nodesOf('db')],
      [PATCHED, WHOLE_TURN, undefined, ['a', 'b', 'c']],
      `after ${steps} steps`,
    );
  }
});

t.test('neither the drain nor the return promotes a replica that is behind', async (t) => {
  const world = new World({
    nodes: { a: { 'master-db': 2, readable: 0 }, b: { 'master-db': 1, readable: 0 } },
    resources: DATABASE.replace(/type="\w+"/, 'type="mysql"') + sticky('web'),
  });
  const turn = new Turn(world);
  const primary = () =>
    [...world.cib.walk()].find((each) => each.get('operation') === 'promote')?.parent?.parent?.parent?.id;
  t.match(turn.drive(), { kind: 'fail', failure: /db on b is not ready: .*readable is 0/ });
  t.same([turn.actions, primary()], [[], 'a']);
  world.setAttribute('b', 'readable', '1');
  t.match(turn.drive(), { kind: 'fail', failure: /db on a is not ready/ });
  t.same([turn.drive({ isAborted: true }), turn.actions.slice(-2), primary()], [PATCHED, ['ban', 'restore'], 'b']);
  world.setAttribute('a', 'readable', '1');
  t.same([turn.drive(), turn.actions.at(-1), primary()], [PATCHED, 'unban', 'a']);
});

t.test('the ban on promotion stays while the returning replica has a negative score', async (t) => {
  const world = new World({
    nodes: { a: { 'master-db': 2, readable: 0 }, b: { 'master-db': 1, readable: 1 } },
    resources: DATABASE.replace(/type="\w+"/, 'type="mysql"') + sticky('web'),
  });
  const turn = new Turn(world);
  while (!turn.actions.includes('stop')) turn.drive({ steps: 1 });
  world.setAttribute('a', 'master-db', '-1000');
  t.match(turn.drive(), { kind: 'fail', failure: /db on a has a negative promotion score/ });
  t.equal(turn.actions.at(-1), 'restore');
  world.setAttribute('a', 'master-db', '2');
  t.match(turn.drive(), { kind: 'fail', failure: /db on a is not ready/ });
  world.setAttribute('a', 'readable', '1');
  t.same([turn.drive(), turn.actions.at(-1)], [PATCHED, 'unban']);
});

t.test('a replica that could never be promoted does not hold up its turn', async (t) => {
  const world = new World({
    nodes: { a: { 'master-db': -1000 }, b: { 'master-db': 1 } },
    resources: DATABASE.replace(/type="\w+"/, 'type="mysql"') + sticky('web'),
  });
  t.same(new Turn(world).drive(), PATCHED);
});

t.test('a node in standby stays so, and one that starts at boot is not started', async (t) => {
  const turn = new Turn();
  turn.world.setAttribute('a', 'standby', 'true');
  turn.startsAtBoot = true;
  t.same([turn.drive(), turn.actions], [PATCHED, ['stop', 'run', 'reboot']]);
  t.equal(turn.world.attribute('a', 'standby'), 'true');
});

t.test('a node that is held after its reboot is started again, but only once', async (t) => {
  for (const [heldStarts, end] of [
    [1, PATCHED],
    [2, { kind: 'fail', failure: /waiting for the cluster services to start/ }],
  ] as const) {
    const turn = new Turn();
    turn.heldStarts = heldStarts;
    t.match(turn.drive(), end);
    t.equal(turn.actions.filter((action) => action === 'start').length, 2);
  }
});

t.test("a turn does not end before a scheduled shutdown, or without the quorum device's vote", async (t) => {
  for (const [condition, failure] of [
    ['isShutdownScheduled', /scheduled reboot/],
    ['lacksDeviceVote', /quorum device/],
  ] as const) {
    const turn = new Turn();
    turn[condition] = true;
    t.match(turn.drive(), { kind: 'fail', failure });
    t.equal(turn.world.attribute('a', 'standby'), 'on');
    turn[condition] = false;
    t.same([turn.drive(), turn.actions], [PATCHED, WHOLE_TURN]);
  }
});

t.test('a failed command leaves the node out of service', async (t) => {
  const failed = () => {
    const turn = Object.assign(new Turn(), { exitStatus: 3 });
    t.same(turn.drive(), { kind: 'fail', failure: 'the command failed with exit status 3' });
    t.same(turn.actions.splice(0), ['drain', 'stop', 'run']);
    return Object.assign(turn, { exitStatus: 0 });
  };
  const retried = failed();
  const aborted = failed();
  const restarted = failed();
  t.same([retried.drive(), retried.actions], [PATCHED, ['run', 'reboot', 'start', 'restore']]);
  t.same([aborted.drive({ isAborted: true }), aborted.actions], [PATCHED, ['start', 'restore']]);
  restarted.setRunning(true);
  restarted.world.setAttribute('a', 'standby', 'off');
  restarted.world.transition();
  t.same([restarted.drive(), restarted.actions], [PATCHED, WHOLE_TURN], 'a node returned by hand is drained again');
});

t.test('a node that the cluster needs is not touched', async (t) => {
  const cases: [string, (turn: Turn) => unknown][] = [
    ['the other nodes would not have quorum', (turn) => turn.essential.push('a')],
    ['all nodes must be online, and these are not: c', ({ world }) => world.setOnline('c', false)],
    ['it is in maintenance mode', ({ world }) => world.setAttribute('a', 'maintenance', 'true')],
    ['no other node can take over db', ({ world }) => ['b', 'c'].map((n) => world.setAttribute(n, 'master-db', '-1'))],
  ];
  for (const [failure, prepare] of cases) {
    const turn = new Turn();
    prepare(turn);
    t.same([turn.drive(), turn.actions, turn.former], [{ kind: 'fail', failure }, [], undefined], failure);
  }
});

t.test('a drain is rolled back', async (t) => {
  const unstartable = new Turn();
  unstartable.world.failures = ['web_start_0@b=1', 'web_start_0@c=1'];
  t.same(unstartable.drive(), { kind: 'end', failure: 'no other node took over web' });
  t.same([unstartable.actions, unstartable.world.nodesOf('web')], [['drain', 'restore'], ['a']]);

  const bereft = new Turn();
  bereft.drive({ steps: 2 });
  bereft.world.setOnline('c', false);
  t.same(bereft.drive(), { kind: 'end', failure: 'all nodes must be online, and these are not: c' });
  t.same(bereft.actions, ['drain', 'restore']);
});

t.test('the turn lasts until the replica is ready', async (t) => {
  const turn = new Turn();
  while (!turn.actions.includes('stop')) turn.drive({ steps: 1 });
  turn.world.setAttribute('b', 'master-db', '1001');
  turn.world.setAttribute('a', 'master-db', '990');
  while (!turn.actions.includes('restore')) turn.drive({ steps: 1 });
  t.equal(turn.drive({ steps: 4 }), undefined, 'an old score counts only after a monitor interval');
  for (const score of ['-1000', '10']) {
    turn.world.setAttribute('a', 'master-db', score);
    t.match(turn.drive(), { kind: 'fail', failure: /after 10 s .* db has 1 of 2 replicas .* at least 990/ });
  }
  turn.world.setAttribute('a', 'master-db', '1000');
  turn.world.setOnline('c', false);
  t.same(turn.drive(), { kind: 'fail', failure: 'all nodes must be online, and these are not: c' });
  turn.world.setOnline('c', true);
  t.same(turn.drive(), PATCHED);
});

t.test('a remote node is disconnected before it stops', async (t) => {
  const role = meta('far', { 'target-role': 'Started' });
  const world = new World({
    nodes: { a: {}, b: {} },
    remoteNodes: ['far'],
    resources: `<primitive id="far" class="ocf" provider="pacemaker" type="remote">${role}</primitive>${primitive('web')}`,
    constraints: location('web', 'far', 10),
  });
  const setRole = (value: string) =>
    [...world.cib.walk()].find(({ id }) => id === 'far-meta-target-role')?.set('value', value);
  const host = { stack: 'running' as 'running' | 'stopped', job: 'none' as JobState, awaitsReboot: false };
  const seen: string[] = [];
  let state: TurnState = { node: 'far', isReboot: false, timeoutMs: TIMEOUT_MS, former: undefined, isAborted: false };
  for (let effect: Effect | undefined; effect?.kind !== 'end' && effect?.kind !== 'fail'; world.now += 1000) {
    ({ state, effect } = advance(state, { now: world.now, cluster: world.cluster, host, essential: [] }));
    const action = effect.kind === 'act' ? effect.action : undefined;
    if (action)
      seen.push(
        `${action}: ${world.nodesOf('far').length} connection, web on far: ${world.nodesOf('web').includes('far')}`,
      );
    if (action === 'drain' || action === 'restore')
      world.setAttribute('far', 'standby', action === 'drain' ? 'on' : null);
    if (action === 'disconnect') setRole('Stopped');
    if (action === 'reconnect') setRole(state.former?.targetRole ?? '');
    if (action === 'stop' || action === 'start') host.stack = action === 'stop' ? 'stopped' : 'running';
    if (action === 'run') host.job = { status: 0 };
    if (effect.kind === 'wait') world.transition();
  }
  t.same(seen, [
    'drain: 1 connection, web on far: true',
    'disconnect: 1 connection, web on far: false',
    ...['stop', 'run', 'start', 'reconnect'].map((action) => `${action}: 0 connection, web on far: false`),
    // Without fencing, the scheduler reads a remote node's standby only after its connection has started.
    'restore: 1 connection, web on far: true',
  ]);
  t.same(world.nodesOf('web'), ['far']);
});
