import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { SystemdUnits } from '../../../daemon/executor/systemd.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import { connectSystemBus } from '../../../lib/os/dbus/bus.js';
import { type BusMessage, type BusValue, readMessage, writeMessage } from '../../../lib/os/dbus/message.js';
import { systemClock } from '../../../lib/os/time/clock.js';

const SYSTEMD = 'org.freedesktop.systemd1';

/** A system bus with a systemd that knows one unit, `web.service`. */
class FakeSystemd {
  state = 'inactive';
  readonly calls: string[] = [];
  /** The errors that the next calls of a method get. */
  errors: Record<string, string[]> = {};
  losesSignals = false;
  type = 'notify';
  /** The answers to the next queries of the state. */
  states: string[] = [];
  /** For how many more queries a start job stays queued. */
  queuedFor = 0;
  private socket: Socket | undefined;
  private serial = 0;

  accept(socket: Socket): void {
    this.socket = socket;
    let greeted = false;
    let data = Buffer.alloc(0);
    socket.on('data', (chunk: Buffer) => {
      if (!greeted && chunk.toString().includes('AUTH')) {
        socket.write('OK 0123456789abcdef\r\n');
        return;
      }
      data = Buffer.concat([data, greeted ? chunk : chunk.subarray('BEGIN\r\n'.length)]);
      greeted = true;
      for (let next = readMessage(data); next; next = readMessage(data)) {
        data = data.subarray(next.size);
        this.answer(next.message);
      }
    });
  }

  private send(message: Omit<BusMessage, 'serial'>): void {
    this.socket?.write(writeMessage({ ...message, serial: ++this.serial }));
  }

  change(state: string): void {
    this.state = state;
    const path = '/unit/web';
    const common = { interface: 'org.freedesktop.DBus.Properties', member: 'PropertiesChanged', signature: 's' };
    this.send({ kind: 'signal', path, ...common, body: [`${SYSTEMD}.Unit`] });
  }

  private answer({ serial, member = '', path, body }: BusMessage): void {
    this.calls.push([member, ...body.map(String)].join(' '));
    const reply = (signature: string | undefined, ...values: BusValue[]) =>
      this.send({ kind: 'reply', replyTo: serial, signature, body: values });
    const error = path === '/job/7' ? 'UnknownObject' : this.errors[member]?.shift();
    if (error === 'Disconnected') this.socket?.destroy();
    else if (error)
      this.send({ kind: 'error', replyTo: serial, errorName: `org.freedesktop.DBus.Error.${error}`, body: [] });
    else if (member === 'LoadUnit') reply('o', '/unit/web');
    else if (member === 'Get' && body[1] === 'Job') {
      reply('v', ['(uo)', this.queuedFor > 0 ? [8, '/job/8'] : [0, '/']]);
      if (this.queuedFor-- === 1) this.state = 'active';
    } else if (member === 'Get')
      reply('v', ['s', body[1] === 'Type' ? this.type : (this.states.shift() ?? this.state)]);
    else if (member === 'StartUnit' || member === 'StopUnit') {
      if (body[0] !== 'web.service') {
        const errorName = `${SYSTEMD}.NoSuchUnit`;
        this.send({ kind: 'error', replyTo: serial, errorName, signature: 's', body: ['Unit not found.'] });
        return;
      }
      this.state = member === 'StartUnit' ? 'active' : 'inactive';
      reply('o', '/job/7');
      if (this.losesSignals) return;
      const about = { path: '/org/freedesktop/systemd1', interface: `${SYSTEMD}.Manager`, member: 'JobRemoved' };
      for (const job of ['/job/6', '/job/7'])
        this.send({ kind: 'signal', ...about, signature: 'uoss', body: [7, job, 'web.service', 'done'] });
    } else reply(undefined);
  }
}

t.test('units are started, watched and stopped by the system bus', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'systemd-'));
  const systemd = new FakeSystemd();
  const server = createServer((socket) => systemd.accept(socket));
  const path = join(directory, 'bus');
  await new Promise<void>((resolve) => server.listen(path, resolve));
  const changes: string[] = [];
  const units = new SystemdUnits({
    clock: systemClock,
    connect: () => connectSystemBus({ DBUS_SYSTEM_BUS_ADDRESS: `unix:path=${path}` }),
    changed: (type) => changes.push(type),
    directory,
    log: () => {},
  });
  t.teardown(() => {
    units.close();
    server.close();
    rmSync(directory, { recursive: true });
  });
  const perform = (action: string, type = 'web', timeout = 20_000) => {
    const common = { resource: 'r', interval: 0, startDelay: 0, parameters: {}, userData: '' };
    const request: ResourceAction = { ...common, agent: { standard: 'systemd', type }, action, timeout };
    return units.start(request).ended;
  };

  t.match(await perform('monitor'), { status: 'done', exit: 7, reason: 'inactive' });
  systemd.queuedFor = 2;
  t.same(await perform('monitor'), { status: 'done', exit: 0 }, 'a probe waits for a queued start job');
  t.same(await perform('start'), { status: 'done', exit: 0 });
  const dropIn = join(directory, 'web.service.d', '50-pacemaker.conf');
  t.match(readFileSync(dropIn, 'utf8'), /Before=pacemaker.service[\s\S]*Restart=no/);
  t.same(await perform('monitor'), { status: 'done', exit: 0 });

  systemd.change('deactivating');
  const settled = perform('monitor');
  t.match(await perform('monitor', 'web', 30), { status: 'timeout', exit: 1 }, 'no judgement on what is on its way');
  systemd.change('failed');
  t.match(await settled, { status: 'done', exit: 7, reason: 'failed' });
  t.same(changes, ['web', 'web'], 'whoever monitors a unit hears of changes at once');

  t.same(await perform('stop'), { status: 'done', exit: 0 });
  t.notOk(existsSync(dropIn));
  t.match(await perform('start', 'db'), { status: 'notInstalled', exit: 5 });
  t.match(await perform('stop', 'db'), { status: 'done', exit: 0 }, 'what does not exist is stopped');
  t.match(await perform('reload'), { status: 'error', exit: 3 });

  const ok = { status: 'done', exit: 0 };
  systemd.states = ['inactive'];
  t.same(
    await perform('start'),
    { status: 'done', exit: 1, reason: 'web.service is inactive after its start' },
    'a condition has skipped the unit',
  );
  systemd.type = 'simple';
  systemd.states = ['active', 'deactivating', 'failed'];
  t.match(await perform('start'), { exit: 1, reason: /is failed after/ }, 'its process exits at once');
  systemd.type = 'notify';
  systemd.states = ['active', 'failed'];
  t.same([await perform('start'), systemd.states.splice(0)], [ok, ['failed']], 'systemd has confirmed this type');

  systemd.errors = {
    Reload: ['NoReply'],
    StartUnit: ['ServiceUnknown'],
    Get: ['Disconnected'],
    Subscribe: ['NoReply'],
  };
  t.same([await perform('start'), await perform('monitor')], [ok, ok], 'systemd and the bus may restart');
  systemd.state = 'refreshing';
  t.same(await perform('monitor'), ok);
  systemd.errors = { Reload: ['LimitsExceeded'] };
  t.same([await perform('stop'), systemd.state], [ok, 'inactive'], 'a refused reload does not fail a stop');
  systemd.errors = { Reload: ['NoReply'] };
  systemd.calls.length = 0;
  t.match(await perform('start', 'web', 30), { status: 'timeout' });
  systemd.errors = {};
  systemd.losesSignals = true;
  t.same(await perform('stop'), ok, 'the end of a job is noticed without its signal');
  t.notMatch(systemd.calls.join(), 'StartUnit', 'a start that timed out is not sent later');
  server.close();
});
