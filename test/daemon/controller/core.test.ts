import t from 'tap';
import { Controller } from '../../../daemon/controller/core.js';
import type { ControllerEvent } from '../../../daemon/controller/effects.js';
import type { Candidate } from '../../../daemon/controller/election.js';
import { ControllerOptions } from '../../../daemon/controller/options.js';

const MEMBERS = [1, 2].map((id) => ({ id, name: `node${id}` }));
const GROUP = MEMBERS.map(({ id }) => ({ node: id, pid: id }));

/** The controller of node1, while node2 coordinates. */
class Follower {
  private readonly controller = new Controller({
    self: { id: 1, name: 'node1' },
    ...{ configured: MEMBERS, time: () => 1000, uuid: () => 'one', about: { 'have-watchdog': 'true' } },
  });

  constructor(options: Readonly<Record<string, string>> = {}) {
    this.step({ kind: 'options', options: new Map(Object.entries(options)) });
    this.step({ kind: 'view', view: { sequence: 1, members: MEMBERS, quorate: true } });
  }

  step(event: ControllerEvent) {
    return this.controller.step(event, 0);
  }

  /** The group changes, and both say who they are. */
  meet(left: typeof GROUP): readonly string[] {
    const own = this.step({ kind: 'group', members: GROUP, left }).flatMap((effect) =>
      effect.kind === 'send' && effect.message.kind === 'hello' ? effect.message : [],
    );
    const [hello] = own;
    if (!hello) throw new Error('it says nothing');
    const other: Candidate = { ...hello.candidate, node: 2, name: 'node2', coordinates: 'two', follows: undefined };
    this.step({ kind: 'message', from: 1, message: hello });
    const effects = this.step({ kind: 'message', from: 2, message: { ...hello, candidate: other } });
    return effects.map(({ kind }) => kind);
  }

  welcome() {
    return this.step({ kind: 'message', from: 2, message: { kind: 'welcome', coordinator: 'two', nodes: [1] } });
  }

  /** Whether it asks to be taken in when all that it wrote is in the CIB. */
  joins(): boolean {
    return this.step({ kind: 'flushed' }).some((effect) => effect.kind === 'send' && effect.message.kind === 'join');
  }

  get state(): string {
    return this.controller.state;
  }
}

t.test('a node joins though a welcome to an earlier group comes first', async (t) => {
  const node = new Follower();
  node.meet([]);
  node.welcome();
  t.ok(node.joins());
});

t.test('a node that lost the coordinator for a moment joins again', async (t) => {
  const node = new Follower();
  node.meet([]);
  t.ok(node.joins());
  node.welcome();
  t.equal(node.state, 'S_NOT_DC');
  t.notOk(node.meet([]).includes('flush'), 'others who come and go do not matter');
  t.ok(node.meet(GROUP.slice(1)).includes('flush'));
  t.ok(node.joins());
  node.welcome();
  t.equal(node.state, 'S_NOT_DC');
});

t.test('a node that has never seen a quorum stops by itself', async (t) => {
  const node = new Follower();
  node.step({ kind: 'view', view: { sequence: 2, members: MEMBERS.slice(0, 1), quorate: false } });
  for (const effect of node.step({ kind: 'group', members: GROUP.slice(0, 1), left: [] }))
    if (effect.kind === 'send') node.step({ kind: 'message', from: 1, message: effect.message });
  t.equal(node.state, 'S_FINALIZE_JOIN', 'it coordinates');
  node.step({ kind: 'shutdown' });
  t.equal(node.state, 'S_STOPPING');
});

t.test('a node that may not run any more ends as it is told to', async (t) => {
  const statusAfter = (options: Readonly<Record<string, string>>, event: ControllerEvent) =>
    new Follower(options).step(event).flatMap((effect) => (effect.kind === 'exit' ? effect.status : []));
  const fenced: ControllerEvent = {
    kind: 'fencing',
    action: {
      ...{ id: '1', target: 'node1', action: 'reboot', origin: 'node2', client: 'test', delegate: 'node2' },
      ...{ state: 'success', status: 'done' },
    },
  };
  t.same(statusAfter({}, fenced), [100]);
  t.same(statusAfter({ 'fencing-reaction': 'panic' }, fenced), [101]);
  const alone: ControllerEvent = { kind: 'view', view: { sequence: 2, members: MEMBERS.slice(0, 1), quorate: false } };
  t.same(statusAfter({}, alone), []);
  t.same(statusAfter({ 'no-quorum-policy': 'suicide' }, alone), [101]);
});

t.test('a node takes part only if its watchdog ends it in time', async (t) => {
  const problem = (timeout: string, hasWatchdog = true) => {
    const options = new ControllerOptions();
    options.update(new Map([['stonith-watchdog-timeout', timeout]]));
    return options.watchdogProblem(hasWatchdog, 5);
  };
  t.equal(problem('0', false), undefined);
  t.equal(problem('10s'), undefined);
  t.equal(problem('-1'), undefined);
  t.match(problem('4s'), 'too short (must be >5000ms)');
  t.match(problem('10s', false), 'SBD not active');
  t.match(problem('-1', false), 'SBD not active');
});

t.test('a node that was removed is forgotten, but not while it is there', async (t) => {
  const node = new Follower();
  const knownAfterPurge = () => {
    node.step({ kind: 'client', id: 1, request: { kind: 'purge', removed: 'node2' } });
    return JSON.stringify(node.step({ kind: 'client', id: 2, request: { kind: 'nodes' } }));
  };
  t.match(knownAfterPurge(), /node2/);
  node.step({ kind: 'view', view: { sequence: 2, members: MEMBERS.slice(0, 1), quorate: true } });
  t.notMatch(knownAfterPurge(), /node2/);
});
