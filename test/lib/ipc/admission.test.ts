import t from 'tap';
import { Admission, type AdmissionLimits } from '../../../lib/ipc/admission.js';
import { readAccounts } from '../../../lib/os/accounts.js';
import type { SocketConnection } from '../../../lib/os/net/socket-listener.js';
import type { Clock } from '../../../lib/os/time/clock.js';

const ANN = 1000;
const BOB = 1001;
const EVE = 1002;
const accounts = () =>
  readAccounts(
    `root:x:0:0::/:/bin/sh\nann:x:${ANN}:90::/:/bin/sh\nbob:x:${BOB}:90::/:/bin/sh\neve:x:${EVE}:1::/:/bin/sh`,
    'haclient:x:90:',
  );

/** Time that is moved by hand. */
class Hands implements Clock {
  private time = 0;
  private waiting: { at: number; callback: () => void }[] = [];
  now = () => this.time;
  monotonic = () => this.time;
  after(delay: number, callback: () => void) {
    const item = { at: this.time + delay, callback };
    this.waiting.push(item);
    return () => {
      this.waiting = this.waiting.filter((other) => other !== item);
    };
  }
  move(by: number): void {
    this.time += by;
    const due = this.waiting.filter(({ at }) => at <= this.time);
    this.waiting = this.waiting.filter(({ at }) => at > this.time);
    for (const { callback } of due) callback();
  }
}

class Wire implements SocketConnection {
  backlog = 0;
  sent = '';
  open = true;
  private readonly closed: (() => void)[] = [];
  constructor(readonly uid: number) {}
  get credentials() {
    return { pid: 1, uid: this.uid, gid: this.uid === EVE ? 1 : 90 };
  }
  send(data: Buffer): void {
    this.sent += data.toString('latin1');
  }
  end(): void {}
  destroy(): void {
    this.open = false;
    for (const listener of this.closed.splice(0)) listener();
  }
  pause(): void {}
  resume(): void {}
  onData(): void {}
  onClose(listener: () => void): void {
    this.closed.push(listener);
  }
}

function begin(limits: Partial<AdmissionLimits> = {}) {
  const clock = new Hands();
  const logged: string[] = [];
  const admission = new Admission({
    limits: { connectionsPerUser: 3, connections: 5, bytesPerUser: 100, greeting: 10_000, ...limits },
    daemon: 0,
    accounts,
    clock,
    log: (_, text) => logged.push(text),
  });
  const enter = (uid: number) => {
    const wire = new Wire(uid);
    return { wire, admitted: admission.enter(wire) };
  };
  return { clock, logged, enter };
}

t.test('an unauthorised client is rejected with the reason, and cannot flood the log', async (t) => {
  const { clock, logged, enter } = begin();
  const wires = Array.from({ length: 40 }, () => enter(EVE));
  t.ok(wires.every(({ admitted }) => admitted === undefined));
  t.match(wires[0]?.wire.sent, /EACCES.*haclient/);
  t.ok(wires.filter(({ wire }) => wire.open).length <= 16, 'few linger');
  clock.move(1000);
  t.notOk(wires.some(({ wire }) => wire.open));
  t.equal(logged.length, 1);
  clock.move(60_000);
  enter(EVE);
  t.equal(logged.length, 2);
});

t.test('connections are limited per user, and some are reserved for root', async (t) => {
  const { enter } = begin();
  const ann = Array.from({ length: 4 }, () => enter(ANN));
  t.same(
    ann.map(({ admitted }) => admitted !== undefined),
    [true, true, true, false],
  );
  t.match(ann[3]?.wire.sent, /EMFILE/);
  const bob = Array.from({ length: 3 }, () => enter(BOB));
  t.same(
    bob.map(({ admitted }) => admitted !== undefined),
    [true, true, false],
  );
  for (let i = 0; i < 20; i++) t.ok(enter(0).admitted);
  ann[0]?.wire.destroy();
  t.ok(enter(BOB).admitted, 'what is closed is free again');
});

t.test('a client is disconnected after the handshake timeout', async (t) => {
  const { clock, enter } = begin();
  const polite = enter(ANN);
  const silent = enter(ANN);
  const root = enter(0);
  polite.admitted?.onHandshake();
  clock.move(10_000);
  t.same([polite.wire.open, silent.wire.open, root.wire.open], [true, false, false]);
});

t.test("a user's clients share one byte quota, and root has none", async (t) => {
  const { enter } = begin();
  const one = enter(ANN);
  const two = enter(ANN);
  const root = enter(0);
  t.ok(one.admitted?.setBuffered(60));
  t.notOk(two.admitted?.setBuffered(60));
  t.ok(two.admitted?.setBuffered(40));
  one.wire.destroy();
  t.ok(two.admitted?.setBuffered(100));
  t.ok(root.admitted?.setBuffered(1e9));
});

t.test('an admitted client cannot flood the log, and releases its quota', async (t) => {
  const { enter, logged } = begin();
  const one = enter(ANN);
  const two = enter(ANN);
  for (const { admitted } of [one, two]) admitted?.log('notice', 'garbage');
  t.same(logged, ['garbage']);
  one.wire.destroy();
  one.admitted?.setBuffered(60);
  t.ok(two.admitted?.setBuffered(100));
});
