/** What one of two nodes does before it switches the other, which may be trying the same. See docs/design/fencing.md. */
import { type DeviceResult, FAILED_QUERY, type RaceWait } from '../../lib/clients/fencer/fencer.js';
import { agentAction, type Device, reportsOff, succeeded, supports, unfences } from '../../lib/fencing/device.js';
import { isolates } from '../../lib/fencing/effects.js';
import type { LogLevel } from '../../lib/os/logging/log.js';
import { SBD_AGENTS } from '../../lib/protection/sbd-devices.js';
import type { Gate, LocalDevices, Pass } from './local.js';
import type { Operation } from './messages.js';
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
  /** Those devices report this node as off. */
  cutOff(): void;
  /** The race has held up the operation for this many milliseconds. */
  postpone(duration: number): void;
  waitChanged(): void;
}

interface Answer {
  readonly device: Device;
  readonly result: DeviceResult;
}

/** SBD's `status` fails without any one of its disks, although a majority can fence. Its `list` reads all that are left. */
const queryOf = (device: Device): 'status' | 'list' => (SBD_AGENTS.includes(device.agent) ? 'list' : 'status');

/** The plugins of cluster-glue report their own state, and a mapped action means something else. */
function hasStatus(device: Device): boolean {
  const query = queryOf(device);
  const isMapped = ['status', query].some((action) => agentAction(device, action) !== action);
  return device.agent.startsWith('fence_') && supports(device, query) && !isMapped;
}

/** A `list` also succeeds if it reaches no disk. */
const hasAnswered = ({ device, result }: Answer): boolean =>
  queryOf(device) === 'list'
    ? succeeded(result) && result.output.trim() !== ''
    : succeeded(result) || reportsOff(result);

const cutsPower = (device: Device): boolean => !unfences(device) && queryOf(device) === 'status';

const refusal = (reason: string): DeviceResult => ({ status: 'error', exitStatus: 1, reason, output: '' });

function failedQuery(answers: readonly Answer[], target: string): DeviceResult | undefined {
  const failed = answers.find((answer) => !hasAnswered(answer));
  if (!failed) return undefined;
  const { status, exitStatus, reason, diagnostics } = failed.result;
  const exit = exitStatus === 0 ? 'no disk lists a node' : `exit status ${exitStatus}`;
  const cause = reason || (status === 'done' ? exit : statusText(status));
  const text = `${FAILED_QUERY} of ${target} using ${failed.device.id}: ${cause}`;
  return { ...refusal(text), ...(diagnostics !== undefined && { diagnostics }) };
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
  private held: { readonly since: number; readonly pass: Pass } | undefined;

  /** @param seconds the built-in wait */
  constructor(
    private readonly operation: Operation,
    private readonly seconds: () => number,
    private readonly host: RaceHost,
  ) {}

  /** Whether a device's action waits for this race. */
  get isHolding(): boolean {
    return this.held !== undefined;
  }

  beforeDelay(first: string, pass: Pass): void {
    const { host } = this;
    const { target, delay } = this.operation;
    const devices = (this.level ?? [first]).flatMap((id) => host.local.devices.get(id) ?? []).filter(isolates);
    const seconds = this.wasSplit && delay >= 0 && !host.hasTargetRebooted() ? this.seconds() : 0;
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
      const failure = off.length > 0 ? refusal(`${host.node} is itself fenced by ${off.join(', ')}`) : undefined;
      // Devices that disagree are no proof, and must not stop a node that may be healthy.
      if (off.length === own.length) host.cutOff();
      this.release(failure ?? failedQuery(answers, host.node));
    });
  }

  /** Called after every event. */
  review(now: number): void {
    this.wasSplit ||= !this.host.isTargetPresent();
    if (this.wait && this.host.hasTargetRebooted()) this.skipWait('it has rebooted');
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
