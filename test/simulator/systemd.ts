import { type Bus, BusError, type BusObject } from '../../lib/os/dbus/bus.js';
import type { BusMessage, BusValue } from '../../lib/os/dbus/message.js';
import type { Reality } from './agents.js';
import type { Host } from './host.js';

interface Job {
  readonly id: number;
  readonly isStart: boolean;
  /** It waits for a dependency first, while its unit stays as it is. */
  isRunning: boolean;
}

const UNIT_PATH = '/unit/';
const resourceOf = (unit: string): string => unit.replace(/\.service$/, '');

/** systemd on one boot of a host. The unit `ID.service` is the resource ID. Its jobs outlive any executor. */
export class FakeSystemd {
  /** Milliseconds that a job waits, and then runs. */
  jobMs = 200;
  /** Until then it re-executes itself, so it neither answers nor signals. */
  private awayUntil = 0;
  private lastJob = 0;
  private readonly jobs = new Map<string, Job>();
  private readonly listeners: ((signal: BusMessage) => void)[] = [];

  constructor(
    private readonly node: string,
    private readonly host: Host,
    private readonly reality: Reality,
  ) {}

  get isBusy(): boolean {
    return this.jobs.size > 0;
  }

  private get isAway(): boolean {
    return this.host.timeline.now < this.awayUntil;
  }

  powerOff(): void {
    this.host.crash();
  }

  reexecute(duration: number): void {
    this.awayUntil = this.host.timeline.now + duration;
    this.host.after(duration + 1, () => this.signal('NameOwnerChanged', '/', ['systemd', '', ':1.2']));
  }

  /** The service's process dies. */
  crash(resource: string): void {
    this.reality.set(this.node, resource, undefined);
    this.signal('PropertiesChanged', UNIT_PATH + resource, []);
  }

  connect(client: Host): Bus {
    return {
      call: async (object, method, ...texts) => {
        await new Promise<void>((next) => client.after(1, next));
        if (this.isAway) throw new BusError('org.freedesktop.DBus.Error.NoReply', 'systemd is away');
        return this.answer(object, method, texts);
      },
      onSignal: (listener) => void this.listeners.push((signal) => client.after(1, () => listener(signal))),
      onClosed() {},
      close() {},
    };
  }

  private signal(member: string, path: string, body: BusValue[]): void {
    if (!this.isAway)
      for (const listener of this.listeners) listener({ kind: 'signal', serial: 0, member, path, body });
  }

  private answer({ path }: BusObject, method: string, [first = '', property]: readonly string[]): BusValue[] {
    if (method === 'LoadUnit') return [UNIT_PATH + resourceOf(first)];
    if (method === 'StartUnit' || method === 'StopUnit') return [this.queue(resourceOf(first), method === 'StartUnit')];
    if (method !== 'Get') return [];
    return [
      path.startsWith(UNIT_PATH) ? this.unitProperty(path.slice(UNIT_PATH.length), property) : this.jobState(path),
    ];
  }

  private unitProperty(resource: string, property: string | undefined): string {
    const job = this.jobs.get(resource);
    if (property === 'Type') return 'simple';
    if (property === 'Job') return String(job?.id ?? 0);
    if (job?.isRunning) return job.isStart ? 'activating' : 'deactivating';
    return this.reality.of(this.node).has(resource) ? 'active' : 'inactive';
  }

  private jobState(path: string): string {
    const job = [...this.jobs.values()].find(({ id }) => path === `/job/${id}`);
    if (!job) throw new BusError('org.freedesktop.DBus.Error.UnknownObject', path);
    return job.isRunning ? 'running' : 'waiting';
  }

  /**
   * A new job replaces the unit's last one.
   * @returns its path
   */
  private queue(resource: string, isStart: boolean): string {
    const { host, reality, node, jobMs } = this;
    const job = { id: ++this.lastJob, isStart, isRunning: false };
    const path = `/job/${job.id}`;
    const later = (delay: number, act: () => void) => host.after(delay, () => this.jobs.get(resource) === job && act());
    this.jobs.set(resource, job);
    later(jobMs, () => {
      job.isRunning = true;
      if (isStart) reality.set(node, resource, 'started');
    });
    later(2 * jobMs, () => {
      this.jobs.delete(resource);
      if (!isStart) reality.set(node, resource, undefined);
      this.signal('JobRemoved', '/', [job.id, path, resource, 'done']);
      this.signal('PropertiesChanged', UNIT_PATH + resource, []);
    });
    return path;
  }
}
