import {
  delaysValue,
  describeWait,
  type PeerWait,
  REFUSALS_ATTRIBUTE,
  type RefusalNotice,
  refusalsValue,
  WAIT_ATTRIBUTE,
  waitValue,
} from '../../../cib/document/blocks.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import { earliest } from '../../../lib/os/machine.js';
import { type Delay, DelayTimes } from '../dc/delays.js';
import type { DcHost } from '../dc/host.js';
import { addHistory, statePath } from '../operations/cib-requests.js';

/** A wait is published after this delay. A normal election or join finishes much sooner. */
const WAIT_NOTICE_DELAY_MS = 5000;

/** Publishes this controller's long waits and interlock refusals in its `node_state`. */
export class Notices {
  /** When to publish the current wait. */
  deadline: number | undefined;
  private waitingSince: number | undefined;
  private readonly delayTimes = new DelayTimes(WAIT_NOTICE_DELAY_MS);
  private readonly values = { [WAIT_ATTRIBUTE]: '', [REFUSALS_ATTRIBUTE]: '' };

  constructor(private readonly host: Pick<DcHost, 'self' | 'now' | 'time' | 'emit' | 'log'>) {}

  /** Called after every event. */
  publish(wait: PeerWait | undefined, refusals: readonly RefusalNotice[], delays: readonly Delay[]): void {
    const { now, emit, log } = this.host;
    this.waitingSince = wait && (this.waitingSince ?? now);
    const dueAt = (this.waitingSince ?? Infinity) + WAIT_NOTICE_DELAY_MS;
    const lasting = this.delayTimes.update(delays, this.host);
    this.deadline = earliest(wait && now < dueAt ? dueAt : undefined, this.delayTimes.deadline);
    const awaiting = wait && now >= dueAt ? waitValue(wait) : delaysValue(lasting);
    const refused = refusalsValue(refusals);
    if (awaiting === this.values[WAIT_ATTRIBUTE] && refused === this.values[REFUSALS_ATTRIBUTE]) return;
    if (wait && now >= dueAt) log('warning', describeWait(wait));
    Object.assign(this.values, { [WAIT_ATTRIBUTE]: awaiting, [REFUSALS_ATTRIBUTE]: refused });
    emit({ kind: 'write', request: { operation: 'transaction', requests: this.requests() } });
  }

  /**
   * The CIB requests that publish the notices. They also replace any notices left by this node's previous controller.
   */
  requests(): Request[] {
    const { id, name } = this.host.self;
    return Object.entries(this.values).map(([attribute, value]) =>
      value === ''
        ? { operation: 'delete', xpath: `${statePath(String(id))}/@${attribute}`, options: { multiple: true } }
        : addHistory(new Element('node_state', { id: String(id), uname: name, [attribute]: value })),
    );
  }
}
