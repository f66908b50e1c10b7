import type { DeviceResult } from '../../lib/clients/fencer/fencer.js';
import type { LocalDevices, LocalOutput } from './local.js';
import type { Message, Operation, Order } from './messages.js';
import type { Readiness } from './readiness.js';
import { type DeviceQuery, findDevices } from './search.js';

export interface DelegateHost extends Pick<LocalOutput, 'log'> {
  readonly node: string;
  /** The time of the current step, for work that began in an earlier one. */
  now(): number;
  send(message: Message): void;
}

/** What a delegate needs to know of an order's operation. */
export interface OrderSource {
  readonly client: string;
  readonly isUnfencing: boolean;
}

/** Answers device queries and runs fencing actions on behalf of an operation's owner. */
export class Delegate {
  /** Orders that wait for the configuration or a device search. */
  private readonly waiting = new Set<Order>();

  constructor(
    private readonly local: LocalDevices,
    private readonly readiness: Readiness,
    private readonly host: DelegateHost,
  ) {}

  find(query: DeviceQuery, found: (ids: readonly string[]) => void): void {
    const { node, log, now } = this.host;
    this.readiness.whenCurrent(() => findDevices(this.local, node, query, log, now(), found));
  }

  private findForFencing({ target, action, timeout }: DeviceQuery, found: (ids: readonly string[]) => void): void {
    this.find({ target, action, timeout, isForFencing: true }, found);
  }

  answerQuery(operation: Operation): void {
    const { id, target, action } = operation;
    this.findForFencing(operation, (ids) => {
      const devices = ids.flatMap((device) => this.local.describe(device, action, target) ?? []);
      this.host.send({ kind: 'capable', id, devices });
    });
  }

  perform(order: Order, source: OrderSource): void {
    const { device, target } = order;
    this.waiting.add(order);
    if (device !== undefined) {
      this.readiness.whenCurrent(() => this.begin(order, source, this.local.devices.has(device) ? [device] : []));
      return;
    }
    this.findForFencing(order, (ids) => {
      this.host.log('info', `Found ${ids.length} matching device${ids.length === 1 ? '' : 's'} for target '${target}'`);
      this.begin(order, source, ids);
    });
  }

  private begin(order: Order, source: OrderSource, ids: readonly string[]): void {
    if (!this.waiting.delete(order)) return;
    const { id, target, action, device, timeout, delay } = order;
    const done = (result: DeviceResult, used?: string) =>
      this.host.send({ kind: 'performed', id, result, device: device ?? used });
    if (ids.length > 0) {
      this.local.start({ ...source, target, action, timeout, delay, operation: id }, ids, done, this.host.now());
      return;
    }
    const reason =
      device === undefined ? `No device configured for target '${target}'` : `Requested device '${device}' not found`;
    done({ status: 'noFenceDevice', exitStatus: 1, reason, output: '' });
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
