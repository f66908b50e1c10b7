import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Execution, RunningOperation } from '../agents/execute.js';
import { unitName } from '../agents/list.js';
import type { ResourceAction } from '../clients/executor/executor.js';
import { BUS, type Bus, BusError, type BusObject } from '../host/dbus/bus.js';
import type { BusMessage } from '../host/dbus/message.js';
import type { Cancel, Clock } from '../host/time/clock.js';

const SERVICE = 'org.freedesktop.systemd1';
const MANAGER: BusObject = {
  destination: SERVICE,
  path: '/org/freedesktop/systemd1',
  interface: 'org.freedesktop.systemd1.Manager',
};
const PROPERTIES = 'org.freedesktop.DBus.Properties';
const UNKNOWN_UNIT = new Set(['InvalidName', 'LoadFailed', 'NoSuchUnit'].map((name) => `${SERVICE}.${name}`));

/** Where drop-ins of units lie until the next boot. */
const DROP_INS = '/run/systemd/system';
const DROP_IN = '50-pacemaker.conf';

/**
 * While the cluster has a unit, systemd must neither restart it nor, on shutdown, stop it before the
 * cluster has.
 */
const dropIn = (unit: string): string => `[Unit]
Description=Cluster Controlled ${unit}
Before=pacemaker.service pacemaker_remote.service
${unit.endsWith('.service') ? '\n[Service]\nRestart=no\n' : ''}`;

const OK: Execution = { status: 'done', exit: 0 };
const failed = (reason: string): Execution => ({ status: 'error', exit: 1, reason });

export interface UnitOptions {
  readonly clock: Clock;
  /** @throws BusError */
  readonly connect: () => Promise<Bus>;
  /** The state of a unit, by the name of the agent, has changed: its monitors should look again. */
  readonly changed: (type: string) => void;
  /** Where the drop-ins are put. */
  readonly directory?: string;
}

/** Units of systemd as resources, by its interface on the system bus (org.freedesktop.systemd1(5)). */
export class SystemdUnits {
  private bus: Promise<Bus> | undefined;
  /** What waits for signals. */
  private readonly listeners = new Set<(signal: BusMessage) => void>();
  /** Names of agents by the object paths of their units, once they are watched. */
  private readonly watched = new Map<string, string>();

  constructor(private readonly options: UnitOptions) {}

  start(action: ResourceAction): RunningOperation {
    const { timeout, agent } = action;
    let end: (execution: Execution) => void = () => {};
    let late: Cancel = () => {};
    const ended = new Promise<Execution>((resolve) => {
      end = resolve;
      const reason = `${action.action} action for systemd unit ${agent.type} did not complete in time`;
      late = this.options.clock.after(timeout, () => resolve({ status: 'timeout', exit: 1, reason }));
    });
    void this.perform(action, ended).then(end);
    void ended.then(() => late());
    return { ended, kill: () => end({ status: 'cancelled', exit: 0 }) };
  }

  close(): void {
    void this.bus?.then((bus) => bus.close()).catch(() => {});
  }

  private async perform({ action, agent }: ResourceAction, ended: Promise<unknown>): Promise<Execution> {
    try {
      const bus = await this.reach();
      switch (action) {
        case 'start':
          this.writeDropIn(agent.type);
          await bus.call(MANAGER, 'Reload');
          return await this.runJob(bus, 'StartUnit', agent.type, ended);
        case 'stop':
          rmSync(join(this.dropIns(agent.type), DROP_IN), { force: true });
          await bus.call(MANAGER, 'Reload');
          return await this.runJob(bus, 'StopUnit', agent.type, ended);
        case 'monitor':
        case 'status':
          return await this.examine(bus, agent.type, ended);
        default:
          return { status: 'error', exit: 3, reason: `Action ${action} not implemented for systemd resources` };
      }
    } catch (error) {
      if (!(error instanceof BusError)) return failed((error as Error).message);
      if (!UNKNOWN_UNIT.has(error.code)) return failed(`Unable to invoke systemd DBus method: ${error.message}`);
      if (action === 'stop') return OK;
      return { status: 'notInstalled', exit: 5, reason: `systemd unit ${agent.type} not found` };
    }
  }

  private reach(): Promise<Bus> {
    this.bus ??= this.open().catch((error) => {
      this.bus = undefined;
      throw error;
    });
    return this.bus;
  }

  private async open(): Promise<Bus> {
    const bus = await this.options.connect();
    bus.onClosed(() => {
      this.bus = undefined;
      this.watched.clear();
    });
    bus.onSignal((signal) => {
      for (const listener of this.listeners) listener(signal);
      const type = signal.member === 'PropertiesChanged' ? this.watched.get(signal.path ?? '') : undefined;
      if (type !== undefined) this.options.changed(type);
    });
    await bus.call(BUS, 'AddMatch', `type='signal',sender='${SERVICE}',member='JobRemoved'`);
    // systemd tells nobody who has not asked it to.
    await bus.call(MANAGER, 'Subscribe');
    return bus;
  }

  /** Starting and stopping is a job: the call answers when it is queued, a signal tells when it is over. */
  private async runJob(bus: Bus, method: string, type: string, ended: Promise<unknown>): Promise<Execution> {
    const unit = unitName(type);
    const results = new Map<string, string>();
    let heard = () => {};
    const listener = ({ member, body }: BusMessage) => {
      if (member !== 'JobRemoved') return;
      results.set(String(body[1]), String(body[3]));
      heard();
    };
    this.listen(listener, ended);
    const [job] = await bus.call(MANAGER, method, unit, 'replace');
    while (!results.has(String(job))) await new Promise<void>((resolve) => (heard = resolve));
    const result = results.get(String(job));
    this.listeners.delete(listener);
    const verb = method === 'StartUnit' ? 'start' : 'stop';
    if (result === 'done') return OK;
    if (result === 'timeout') {
      return { status: 'timeout', exit: 1, reason: `systemd ${verb} job for ${unit} timed out` };
    }
    return failed(`systemd ${verb} job for ${unit} failed with result '${result}'`);
  }

  /** A unit that is being started or stopped is not judged before it has settled. */
  private async examine(bus: Bus, type: string, ended: Promise<unknown>): Promise<Execution> {
    const [path] = (await bus.call(MANAGER, 'LoadUnit', unitName(type))) as [string];
    let changed = () => {};
    const listener = (signal: BusMessage) => {
      if (signal.path === path) changed();
    };
    this.listen(listener, ended);
    if (!this.watched.has(path)) {
      this.watched.set(path, type);
      const rule = `type='signal',interface='${PROPERTIES}',path='${path}',arg0='${SERVICE}.Unit'`;
      await bus.call(BUS, 'AddMatch', rule);
    }
    for (;;) {
      const change = new Promise<void>((resolve) => (changed = resolve));
      const object = { destination: SERVICE, path, interface: PROPERTIES };
      const [state] = await bus.call(object, 'Get', `${SERVICE}.Unit`, 'ActiveState');
      if (state === 'activating' || state === 'deactivating') {
        await change;
        continue;
      }
      this.listeners.delete(listener);
      return state === 'active' || state === 'reloading' ? OK : { status: 'done', exit: 7, reason: String(state) };
    }
  }

  /** @param ended settles when nobody waits any more */
  private listen(listener: (signal: BusMessage) => void, ended: Promise<unknown>): void {
    this.listeners.add(listener);
    void ended.then(() => this.listeners.delete(listener));
  }

  private dropIns(type: string): string {
    return join(this.options.directory ?? DROP_INS, `${unitName(type)}.d`);
  }

  private writeDropIn(type: string): void {
    mkdirSync(this.dropIns(type), { recursive: true, mode: 0o755 });
    writeFileSync(join(this.dropIns(type), DROP_IN), dropIn(unitName(type)), { mode: 0o644 });
  }
}
