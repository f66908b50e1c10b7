import { CibError } from '../../cib/result/error.js';
import { formatInterval } from '../../cib/time/interval.js';
import { alreadyEnded, type Execution, failureOf, type RunningOperation } from '../../lib/agents/execute.js';
import type { ResourceAction } from '../../lib/clients/executor/executor.js';
import type { DeviceResult, Fencer, FencingDevice } from '../../lib/clients/fencer/fencer.js';
import { AGENT_EXIT_TIMEOUT_MS } from '../../lib/fencing/device.js';
import type { Cancel, Clock } from '../../lib/os/time/clock.js';

const OK: Execution = { status: 'done', exit: 0 };
const NOT_RUNNING: Execution = { status: 'done', exit: 7 };
const KILLED: Execution = { status: 'cancelled', exit: 0 };
const NO_FENCER: Execution = { status: 'error', exit: 1, reason: 'No connection to fencer' };

const RETRY_INTERVAL_MS = 200;
/** Only a start retries beyond this timeout. Other actions need not wait: without a fencer, no device is registered. */
const CONNECT_TIMEOUT_MS = 5000;
/** How long a one-time action may wait for its turn. The DC gives up after `cluster-delay`, by default 60 s. */
const MAX_QUEUE_TIME_MS = 50_000;

/**
 * Fence devices as resources. A start registers the device with the fencer and monitors it once. The fencer can use any
 * configured device, whether or not it is started.
 */
export class FenceDevices {
  private fencer: Promise<Fencer | undefined> | undefined;
  /** The devices started on this node. They become `unconfirmed` when the connection to the fencer is lost. */
  private readonly started = new Map<string, 'confirmed' | 'unconfirmed'>();

  constructor(
    private readonly clock: Clock,
    /** @throws CibError */
    private readonly connect: () => Promise<Fencer>,
    /** Called when the connection to the fencer is lost, so that the monitors run at once. */
    private readonly onDisconnect: () => void,
  ) {}

  start(action: ResourceAction): RunningOperation {
    const { resource, interval, timeout } = action;
    const known = this.started.get(resource);
    if (action.action === 'monitor' && interval === 0 && known !== 'unconfirmed')
      return alreadyEnded(known ? OK : NOT_RUNNING);
    let kill = () => {};
    let cancel = () => {};
    const ended = new Promise<Execution>((resolve) => {
      const reason = `Fence agent did not complete within ${formatInterval(timeout)}`;
      cancel = this.startTimeout(action, () => resolve({ status: 'timeout', exit: 1, reason }));
      kill = () => resolve(KILLED);
      void this.perform(action).catch(failureOf).then(resolve);
    });
    void ended.then(({ status, exit }) => {
      cancel();
      // Only the reported result counts: the agent of a cancelled monitor may succeed after the stop.
      if (status !== 'done' || exit !== 0) return;
      if (action.action === 'stop') this.started.delete(resource);
      else this.started.set(resource, 'confirmed');
    });
    return { ended, kill };
  }

  /**
   * The fencer enforces the timeout from when the agent runs, which may be after a long fencing by the same device.
   * So a recurring monitor times out here only if the fencer stops responding.
   */
  private startTimeout({ action, interval, timeout }: ResourceAction, timedOut: () => void): Cancel {
    if (interval === 0) return this.clock.after(timeout + (action === 'stop' ? 0 : MAX_QUEUE_TIME_MS), timedOut);
    let hasResponded = true;
    const ping = (): void => {
      hasResponded = false;
      // Ignore errors: if the connection is lost, the monitor's own request fails.
      void this.fencer
        ?.then((fencer) => fencer?.devices())
        .then(
          () => {
            hasResponded = true;
          },
          () => {},
        );
      cancel = this.clock.after(timeout, () => (hasResponded ? ping() : timedOut()));
    };
    let cancel = this.clock.after(timeout, ping);
    return () => cancel();
  }

  close(): void {
    void this.fencer?.then((fencer) => fencer?.close());
  }

  private async perform({ resource: id, agent, action, parameters, timeout }: ResourceAction): Promise<Execution> {
    if (action === 'stop') return this.stop(id);
    const lastAnswerAt = this.clock.monotonic() + timeout + MAX_QUEUE_TIME_MS - CONNECT_TIMEOUT_MS;
    const lastAttemptAt = lastAnswerAt - CONNECT_TIMEOUT_MS;
    let fencer = await this.connection();
    // A respawned fencer listens only once it has joined its peers, which a stall of the cluster layer delays.
    while (!fencer && action === 'start' && this.clock.monotonic() < lastAttemptAt) fencer = await this.connection();
    if (!fencer) return NO_FENCER;
    try {
      switch (action) {
        case 'start':
          await fencer.register(deviceOf(id, agent.type, parameters));
          return await this.firstMonitor(fencer, id, timeout, lastAnswerAt);
        case 'monitor':
          return toExecution(await fencer.run(id, 'monitor', timeout), action);
        default:
          return { status: 'error', exit: 3, reason: `Action '${action}' is not supported for fencing devices` };
      }
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return { status: 'error', exit: 1, reason: error.message };
    }
  }

  /**
   * A start must end before the DC gives up, and a failure would ban the device from this node. So it succeeds unchecked
   * if a working fencer has not answered by then, although the agent's timeout has passed: the device was busy.
   */
  private firstMonitor(fencer: Fencer, id: string, timeout: number, lastAnswerAt: number): Promise<Execution> {
    const checked = fencer.run(id, 'monitor', timeout).then((result) => toExecution(result, 'start'));
    const left = lastAnswerAt - this.clock.monotonic();
    if (left < timeout + AGENT_EXIT_TIMEOUT_MS) return checked;
    return new Promise((resolve, reject) => {
      const cancel = this.clock.after(left, () => void fencer.devices().then(() => resolve(OK), reject));
      void checked.then(resolve, reject).finally(cancel);
    });
  }

  /**
   * Succeeds even if the fencer has exited, since its registrations are gone too. A failed stop would cause fencing.
   */
  private async stop(id: string): Promise<Execution> {
    try {
      await (await this.connection())?.deregister(id);
    } catch (error) {
      if (!(error instanceof CibError && error.code === 'ENOTCONN')) throw error;
    }
    return OK;
  }

  /** All devices share one connection, which is opened on first use. */
  private connection(): Promise<Fencer | undefined> {
    this.fencer ??= this.tryToConnect();
    return this.fencer;
  }

  private async tryToConnect(): Promise<Fencer | undefined> {
    for (const end = this.clock.monotonic() + CONNECT_TIMEOUT_MS; ; ) {
      try {
        const fencer = await this.connect();
        fencer.onClosed(() => {
          this.fencer = undefined;
          for (const id of this.started.keys()) this.started.set(id, 'unconfirmed');
          this.onDisconnect();
        });
        return fencer;
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
      }
      if (this.clock.monotonic() >= end) break;
      await new Promise<void>((resolve) => this.clock.after(RETRY_INTERVAL_MS, resolve));
    }
    this.fencer = undefined;
    return undefined;
  }
}

function deviceOf(id: string, agent: string, parameters: ResourceAction['parameters']): FencingDevice {
  const own = Object.entries(parameters).filter(([name]) => !/^(?:CRM_meta_|crm_feature_set$)/.test(name));
  return { id, agent, parameters: Object.fromEntries(own) };
}

/** Maps the fencer's result to an OCF result. */
function toExecution({ status, exitStatus, reason, output, diagnostics }: DeviceResult, action: string): Execution {
  const rest = {
    ...(reason === '' ? {} : { reason }),
    ...(output === '' ? {} : { stdout: output }),
    ...(diagnostics && { diagnostics }),
  };
  switch (status) {
    case 'notConnected':
    case 'invalid':
      return { status: 'error', exit: 1, ...rest };
    case 'noFenceDevice':
      return { status: 'error', exit: action === 'monitor' ? 7 : 5, ...rest };
    case 'notSupported':
      return { status, exit: 3, ...rest };
    default:
      return { status, exit: exitStatus === 0 ? 0 : 1, ...rest };
  }
}
