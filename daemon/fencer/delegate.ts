import type { DeviceResult } from '../../lib/clients/fencer/fencer.js';
import { type CapableDevice, succeeded } from '../../lib/fencing/device.js';
import type { Levels } from '../../lib/fencing/topology.js';
import type { Gate, LocalDevices, LocalOutput } from './local.js';
import type { Message, Operation, Order } from './messages.js';
import { QUERY_GRACE_MS } from './precedence.js';
import type { Readiness } from './readiness.js';
import { type DeviceQuery, findDevices, type SearchState } from './search.js';
import { SearchLimits } from './search-limits.js';

export interface DelegateHost extends Pick<LocalOutput, 'log'> {
  readonly node: string;
  /** The time of the current step, for work that began in an earlier one. */
  now(): number;
  send(message: Message): void;
  levels(target: string): Levels | undefined;
}

/** What a delegate needs to know of an order's operation. */
export interface OrderSource {
  readonly client: string;
  readonly isUnfencing: boolean;
  readonly gate?: Gate | undefined;
}

/** The progress of an order. */
interface Attempt {
  readonly order: Order;
  readonly source: OrderSource;
  readonly tried: Set<string>;
  search: SearchState;
  isRunning?: boolean;
  last?: { readonly result: DeviceResult; readonly used: string | undefined };
}

function withMoreTime(device: CapableDevice, { action, timeout }: Operation, seconds: number): CapableDevice {
  const settings = device.actions[action];
  if (!settings) return device;
  const longer = { ...settings, timeout: (settings.timeout ?? timeout) + seconds };
  return { ...device, actions: { ...device.actions, [action]: longer } };
}

/** Answers device queries and runs fencing actions on behalf of an operation's owner. */
export class Delegate {
  readonly searches = new SearchLimits();
  /** Orders that have no result yet, and are not cancelled. */
  private readonly waiting = new Set<Order>();

  constructor(
    private readonly local: LocalDevices,
    private readonly readiness: Readiness,
    private readonly host: DelegateHost,
  ) {}

  find(query: DeviceQuery, found: (ids: readonly string[]) => void): void {
    const { node, log, now } = this.host;
    this.readiness.whenCurrent(() =>
      findDevices(this.local, node, query, log, now(), ({ capable, undecided }) => {
        if (undecided.length === 0) found(capable);
      }),
    );
  }

  /**
   * A hung query must not hold up the capable devices. But a level's device must not lose its turn for being slow, and
   * an unfencing needs every device that provides it.
   */
  private findForFencing({ target, action, timeout }: DeviceQuery, onResult: (state: SearchState) => void): void {
    const { node, log, now } = this.host;
    this.readiness.whenCurrent(() => {
      const startedAt = now();
      const inLevels = [...(this.host.levels(target)?.values() ?? [])].flat();
      const deadlineOf = (id: string): number => {
        if (action === 'on') return Infinity;
        return startedAt + (inLevels.includes(id) ? timeout * 1000 : QUERY_GRACE_MS);
      };
      const query = { target, action, timeout, isForFencing: true };
      findDevices(this.local, node, query, log, startedAt, this.searches.watch(deadlineOf, onResult));
    });
  }

  answerQuery(operation: Operation): void {
    const { id, target, action, timeout } = operation;
    let hasAnswered = false;
    this.findForFencing(operation, ({ capable, undecided }) => {
      if (hasAnswered) return;
      hasAnswered = true;
      const devices = capable.flatMap((device) => this.local.describe(device, action, target) ?? []);
      // Without levels, the undecided devices are fallbacks of the order, so the owner must allow time for them.
      // The order's search needs one timeout more, because its queries wait for those that are still running.
      const last = undecided.length > 0 && !this.host.levels(target) ? devices.pop() : undefined;
      if (last) devices.push(withMoreTime(last, operation, (undecided.length + 1) * timeout));
      this.host.send({ kind: 'capable', id, devices });
    });
  }

  perform(order: Order, source: OrderSource): void {
    const { device, target } = order;
    const attempt: Attempt = { order, source, tried: new Set(), search: { capable: [], undecided: [] } };
    const proceedWith = (search: SearchState): void => {
      attempt.search = search;
      this.proceed(attempt);
    };
    this.waiting.add(order);
    if (device !== undefined) {
      this.readiness.whenCurrent(() => proceedWith({ capable: [device], undecided: [] }));
      return;
    }
    this.findForFencing(order, (search) => {
      const count = search.capable.length;
      this.host.log('info', `Found ${count} matching device${count === 1 ? '' : 's'} for target '${target}'`);
      proceedWith(search);
    });
  }

  /** Runs the capable devices that have not been tried. If all have failed, it waits for the undecided ones. */
  private proceed(attempt: Attempt): void {
    const { order, source, tried, search } = attempt;
    if (attempt.isRunning || !this.waiting.has(order)) return;
    const { id, target, action, device, timeout } = order;
    const report = (result: DeviceResult, used?: string): void => {
      this.waiting.delete(order);
      this.host.send({ kind: 'performed', id, result, device: device ?? used });
    };
    const ids = search.capable.filter((each) => !tried.has(each) && this.local.devices.has(each));
    if (ids.length > 0) {
      // The requested delay is for the first device only.
      const delay = tried.size === 0 ? order.delay : Math.min(0, order.delay);
      for (const each of ids) tried.add(each);
      attempt.isRunning = true;
      const done = (result: DeviceResult, used?: string): void => {
        attempt.isRunning = false;
        attempt.last = { result, used };
        if (succeeded(result) || !this.waiting.has(order)) report(result, used);
        else this.proceed(attempt);
      };
      this.local.start({ ...source, target, action, timeout, delay, operation: id }, ids, done, this.host.now());
    } else if (search.undecided.length === 0) {
      const reason =
        device === undefined ? `No device configured for target '${target}'` : `Requested device '${device}' not found`;
      report(
        attempt.last?.result ?? { status: 'noFenceDevice', exitStatus: 1, reason, output: '' },
        attempt.last?.used,
      );
    }
  }

  /**
   * Drops an operation's actions that have not begun: the target may have rejoined, or been fenced, by then.
   * @param keepsOn spares `on` actions, without which a remapped reboot would leave its target off
   */
  cancel(operation: string, keepsOn = true): void {
    for (const order of this.waiting)
      if (order.id === operation && !(keepsOn && order.action === 'on')) this.waiting.delete(order);
    this.local.cancel(operation, keepsOn, this.host.now());
  }
}
