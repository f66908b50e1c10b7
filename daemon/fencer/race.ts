/**
 * The steps before one of two nodes fences the other, which may be trying the same: it queries the devices, waits for its
 * delay, and checks that it has not been fenced from its storage itself. See docs/design/fencing.md.
 */
import type { DeviceResult, RaceWait } from '../../lib/clients/fencer/fencer.js';
import { type Device, reportsOff, unfences } from '../../lib/fencing/device.js';
import { isolates } from '../../lib/fencing/effects.js';
import type { LogLevel } from '../../lib/os/logging/log.js';
import type { Gate, LocalDevices, Pass } from './local.js';
import type { Operation } from './messages.js';
import { type Answer, hasAnswered, hasStatus, queryOf } from './status.js';
import { statusText } from './texts.js';

export interface RaceHost {
  readonly node: string;
  readonly local: LocalDevices;
  log(level: LogLevel, text: string): void;
  /** Monotonic milliseconds. */
  now(): number;
  /** Milliseconds since 1970. */
  time(): number;
  isTargetPresent(): boolean;
  /** The target is a member again, with another boot than the one to be fenced. */
  hasTargetRebooted(): boolean;
  /** The devices that can cut this node off its storage, if it has had access through them. */
  ownStorage(): readonly Device[];
  /** Those devices report this node as off, and its peer is on. */
  cutOff(): void;
  /**
   * The target is a member again during the wait, with the same boot.
   * @returns whether that has ended the operation
   */
  targetReturned(): boolean;
  /** The race has held up the operation for this many milliseconds. */
  postpone(duration: number): void;
  waitChanged(): void;
}

const cutsPower = (device: Device): boolean => !unfences(device) && queryOf(device) === 'status';

const refusal = (reason: string): DeviceResult => ({ status: 'error', exitStatus: 1, reason, output: '' });

function failedQuery(answers: readonly Answer[], target: string): DeviceResult | undefined {
  const failed = answers.find((answer) => !hasAnswered(answer));
  if (!failed) return undefined;
  const { status, exitStatus, reason, diagnostics } = failed.result;
  const exit = exitStatus === 0 ? 'no disk lists a node' : `exit status ${exitStatus}`;
  const cause = reason || (status === 'done' ? exit : statusText(status));
  const text = `Could not query the status of ${target} using ${failed.device.id}: ${cause}`;
  return { ...refusal(text), ...(diagnostics !== undefined && { diagnostics }) };
}

export interface RaceDelay {
  readonly seconds: number;
  /** No other delay is added. */
  readonly isWhole: boolean;
}

/** One operation's side of a race. Its owner also runs the devices, because no other fencer is left. */
export class Race implements Gate {
  /** For the status displays. */
  wait: RaceWait | undefined;
  /** When the wait ends; undefined until the devices have answered. */
  deadline: number | undefined;
  /** The target has been away since the request, so it may be fencing this node. */
  wasSplit = false;
  /** Operations that come after this one in the message order. */
  readonly successors = new Set<string>();
  /** The devices of the level that the next order begins: none within a level, and undefined without levels. */
  level: readonly string[] | undefined;
  /** The device action that waits. `pass` lets it run, or fails it. */
  private held: { readonly since: number; readonly pass: Pass } | undefined;

  constructor(
    private readonly operation: Operation,
    private readonly delay: () => RaceDelay | undefined,
    private readonly host: RaceHost,
  ) {}

  /** Whether a device's action waits for this race. */
  get isDelaying(): boolean {
    return this.held !== undefined;
  }

  private get delayInEffect(): RaceDelay | undefined {
    return this.wasSplit && this.operation.delay >= 0 ? this.delay() : undefined;
  }

  get replacesDelays(): boolean {
    return this.delayInEffect?.isWhole === true;
  }

  beforeDelay(first: string, pass: Pass): void {
    const { host } = this;
    const { target } = this.operation;
    const devices = (this.level ?? [first]).flatMap((id) => host.local.devices.get(id) ?? []).filter(isolates);
    const seconds = host.hasTargetRebooted() ? 0 : (this.delayInEffect?.seconds ?? 0);
    if (seconds === 0 || devices.length === 0) {
      pass(host.now());
      return;
    }
    this.hold(pass, { seconds });
    this.query(devices.filter(hasStatus), target, (answers) => {
      const failure = failedQuery(answers, target);
      const off = answers.filter(({ device, result }) => cutsPower(device) && reportsOff(result));
      if (failure) this.release(failure);
      else if (off.length === devices.length) this.skipWait('it is powered off');
      else this.beginWait(seconds);
    });
  }

  beforeRun(device: Device, pass: Pass): void {
    const { host } = this;
    const own = unfences(device) ? host.ownStorage().filter(hasStatus) : [];
    if (own.length === 0) {
      pass(host.now());
      return;
    }
    this.hold(pass, undefined);
    this.query(own, host.node, (answers) => {
      const off = answers.filter(({ result }) => reportsOff(result)).map((answer) => answer.device.id);
      if (off.length === 0) this.release(failedQuery(answers, host.node));
      // Devices that disagree are no proof, and must not stop a node that may be healthy.
      else if (off.length < own.length) this.release(refusal(`${host.node} is itself fenced by ${off.join(', ')}`));
      else this.checkPeerAccess(device, off.join(', '));
    });
  }

  /** This node has no key on its disk. A peer that has removed it still has its own. */
  private checkPeerAccess(device: Device, own: string): void {
    const { host } = this;
    const { target } = this.operation;
    const fenced = refusal(`${host.node} is itself fenced by ${own}`);
    this.query([device].filter(hasStatus), target, ([answer]) => {
      if (answer && reportsOff(answer.result)) {
        const cause = `${device.id} reports both ${host.node} and ${target} as off`;
        this.release(refusal(`${cause}: the disk has lost its keys, so nothing protects it`));
        return;
      }
      if (answer && hasAnswered(answer)) host.cutOff();
      this.release(fenced);
    });
  }

  /** Called after every event. */
  review(now: number): void {
    this.wasSplit ||= !this.host.isTargetPresent();
    if (this.wait && this.host.hasTargetRebooted()) this.skipWait('it has rebooted');
    else if (this.wait && this.host.isTargetPresent() && this.host.targetReturned()) return;
    else if (now >= (this.deadline ?? Infinity)) this.release();
  }

  private hold(pass: Pass, wait: RaceWait | undefined): void {
    this.held = { since: this.host.now(), pass };
    this.deadline = undefined;
    this.show(wait);
  }

  private show(wait: RaceWait | undefined): void {
    if (wait === this.wait) return;
    this.wait = wait;
    this.host.waitChanged();
  }

  private query(devices: readonly Device[], target: string, done: (answers: readonly Answer[]) => void): void {
    const { held, host } = this;
    const { id: operation, timeout, client } = this.operation;
    const answers: Answer[] = [];
    const request = { target, timeout, delay: 0, client, operation, isForFencing: true };
    if (devices.length === 0) done(answers);
    for (const device of devices) {
      const onResult = (result: DeviceResult): void => {
        answers.push({ device, result });
        if (answers.length === devices.length && this.held === held) done(answers);
      };
      host.local.start({ ...request, action: queryOf(device) }, [device.id], onResult, host.now());
    }
  }

  private beginWait(seconds: number): void {
    const { host } = this;
    const { target } = this.operation;
    host.log('notice', `Delaying the fencing of ${target} by ${seconds}s, so that only one of the two nodes is fenced`);
    this.deadline = host.now() + seconds * 1000;
    this.show({ seconds, until: host.time() + seconds * 1000 });
  }

  private skipWait(reason: string): void {
    this.host.log('notice', `Not delaying the fencing of ${this.operation.target}, because ${reason}`);
    this.release();
  }

  private release(failure?: DeviceResult): void {
    const { held, host } = this;
    this.held = undefined;
    this.deadline = undefined;
    this.show(undefined);
    if (!held) return;
    host.postpone(host.now() - held.since);
    held.pass(host.now(), failure);
  }
}
