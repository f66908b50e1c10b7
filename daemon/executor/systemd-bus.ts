import { BUS, type Bus, BusError, type BusObject } from '../../lib/os/dbus/bus.js';
import type { BusMessage, BusValue } from '../../lib/os/dbus/message.js';
import type { Clock } from '../../lib/os/time/clock.js';

export const SERVICE = 'org.freedesktop.systemd1';
export const MANAGER: BusObject = {
  destination: SERVICE,
  path: '/org/freedesktop/systemd1',
  interface: `${SERVICE}.Manager`,
};
export const PROPERTIES = 'org.freedesktop.DBus.Properties';

/** systemd is re-executing itself, or the bus is restarting. */
const UNREACHABLE =
  /^org\.freedesktop\.DBus\.Error\.(?:NoReply|Disconnected|NoServer|ServiceUnknown|NameHasNoOwner|TimedOut|Timeout|NoMemory|Spawn\..*)$/;
const RETRY_INTERVAL_MS = 100;
/** Signals are lost while systemd is off the bus, so units and jobs are also polled. */
const POLL_INTERVAL_MS = 500;

export const isUnreachable = (error: unknown): boolean => error instanceof BusError && UNREACHABLE.test(error.code);

export type UnitInterface = 'Unit' | 'Service' | 'Socket' | 'Mount' | 'Swap';

export interface SystemdLink {
  readonly clock: Clock;
  /** @throws BusError */
  connection(): Promise<Bus>;
  /** Whether this host runs systemd at all. */
  isBooted(): boolean;
}

/** The calls of one action to systemd. They are repeated while systemd is unreachable, until the action is over. */
export class SystemdSession {
  /** The last connection error; undefined while systemd is reachable. */
  unreachableReason: string | undefined;
  /** Results of the jobs that have finished, by path. */
  readonly jobs = new Map<string, string>();
  private isOver = false;
  private awaited: { readonly path: string; readonly wake: () => void } | undefined;

  constructor(private readonly link: SystemdLink) {}

  end(): void {
    this.isOver = true;
    this.awaited?.wake();
  }

  receive({ member, path, body }: BusMessage): void {
    const job = member === 'JobRemoved' ? String(body[1]) : undefined;
    if (job !== undefined) this.jobs.set(job, String(body[3]));
    if ((job ?? path) === this.awaited?.path) this.awaited?.wake();
  }

  /** @throws BusError; an Error once the action is over, so that a late start cannot follow the next stop */
  async call(object: BusObject, method: string, ...texts: readonly string[]): Promise<readonly BusValue[]> {
    while (!this.isOver) {
      try {
        const bus = await this.link.connection();
        if (this.isOver) break;
        const reply = await bus.call(object, method, ...texts);
        this.unreachableReason = undefined;
        return reply;
      } catch (error) {
        if (!isUnreachable(error) || !this.link.isBooted()) throw error;
        this.unreachableReason = (error as BusError).message;
      }
      await new Promise<void>((resolve) => this.link.clock.after(RETRY_INTERVAL_MS, resolve));
    }
    throw new Error('Action is no longer in progress');
  }

  async property(path: string, kind: UnitInterface | 'Job' | 'Manager', name: string): Promise<string> {
    return String(await this.value(path, kind, name));
  }

  async value(path: string, kind: UnitInterface | 'Job' | 'Manager', name: string): Promise<BusValue | undefined> {
    const [value] = await this.call(
      { destination: SERVICE, path, interface: PROPERTIES },
      'Get',
      `${SERVICE}.${kind}`,
      name,
    );
    return value;
  }

  /** Resolves at the next signal about a unit or job, or when it is time to poll. */
  change(path: string, within = POLL_INTERVAL_MS): Promise<void> {
    return new Promise((resolve) => {
      const cancel = this.link.clock.after(Math.min(within, POLL_INTERVAL_MS), resolve);
      const wake = () => {
        cancel();
        resolve();
      };
      this.awaited = { path, wake };
    });
  }
}

/**
 * Subscribes to systemd's signals, and again whenever it returns to the bus.
 * @throws BusError
 */
export async function subscribe(bus: Bus): Promise<void> {
  bus.onSignal(({ member, body }) => {
    // Ignore errors: Subscribe fails if the old subscription is still active.
    if (member === 'NameOwnerChanged' && body[2] !== '') bus.call(MANAGER, 'Subscribe').catch(() => {});
  });
  await bus.call(BUS, 'AddMatch', `type='signal',sender='${SERVICE}',member='JobRemoved'`);
  await bus.call(MANAGER, 'Subscribe');
  await bus.call(
    BUS,
    'AddMatch',
    `type='signal',sender='${BUS.destination}',member='NameOwnerChanged',arg0='${SERVICE}'`,
  );
}
