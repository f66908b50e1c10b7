import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Execution, RunningOperation } from '../../lib/agents/execute.js';
import { unitName } from '../../lib/agents/list.js';
import type { ResourceAction } from '../../lib/clients/executor/executor.js';
import { BUS, type Bus, BusError } from '../../lib/os/dbus/bus.js';
import type { Log } from '../../lib/os/logging/log.js';
import { loginSessions, unlessGone } from '../../lib/os/processes/login-sessions.js';
import type { Clock } from '../../lib/os/time/clock.js';
import type { UnitIdentity } from './diagnostics/unit-messages.js';
import { SessionWatch } from './session-watch.js';
import {
  isUnreachable,
  MANAGER,
  PROPERTIES,
  SERVICE,
  SystemdSession,
  subscribe,
  type UnitInterface,
} from './systemd-bus.js';

const ACTIVE: ReadonlySet<string> = new Set(['active', 'reloading', 'refreshing']);
/**
 * During host shutdown, how long a stop job may stay queued before it ignores its dependencies. Only the local systemd
 * is involved.
 */
const SHUTDOWN_ORDER_TIMEOUT_MS = 15_000;
/** systemd reports services of these types as started as soon as their process exists. */
const UNCONFIRMED_TYPES: ReadonlySet<string> = new Set(['simple', 'exec', 'idle']);
/** How long such a service must stay active for its start to count, at most; as in Pacemaker up to 3.0.0. */
const START_CONFIRMATION_MS = 2000;
const UNKNOWN_UNIT = new Set([
  ...['InvalidName', 'LoadFailed', 'NoSuchUnit'].map((name) => `${SERVICE}.${name}`),
  'org.freedesktop.DBus.Error.InvalidArgs',
]);

/** Runtime drop-ins, which last until the next boot. */
const DROP_INS = '/run/systemd/system';
const DROP_IN = '50-pacemaker.conf';
const RELOAD_TIMEOUT_MS = 60_000;
/** A failure's result waits for the journal only briefly, so a busy systemd must leave time to read it. */
const IDENTITY_TIMEOUT_MS = 200;
/** The interfaces of the units that run programs, by suffix. */
const EXEC_INTERFACES: ReadonlyMap<string | undefined, UnitInterface> = new Map([
  ['service', 'Service'],
  ['socket', 'Socket'],
  ['mount', 'Mount'],
  ['swap', 'Swap'],
]);

/** systemd must not restart a unit that the cluster manages, nor stop it at shutdown before the cluster does. */
const dropIn = (unit: string): string => `[Unit]
Description=Cluster Controlled ${unit}
Before=pacemaker.service pacemaker_remote.service
${unit.endsWith('.service') ? '\n[Service]\nRestart=no\n' : ''}`;

const OK: Execution = { status: 'done', exit: 0 };
const failed = (reason: string): Execution => ({ status: 'error', exit: 1, reason });

export interface UnitOptions {
  readonly clock: Clock;
  readonly log: Log;
  /** @throws BusError */
  readonly connect: () => Promise<Bus>;
  /** Called with the agent type when a unit's state changes, so that its monitors run at once. */
  readonly changed: (type: string) => void;
  /** The directory for drop-ins. */
  readonly directory?: string;
}

/** Runs systemd units as resources, through D-Bus (org.freedesktop.systemd1(5)). */
export class SystemdUnits {
  private bus: Promise<Bus> | undefined;
  private readonly sessions = new Set<SystemdSession>();
  /** The agent type of each watched unit, by object path. */
  private readonly watched = new Map<string, string>();

  readonly loginSessions: SessionWatch;

  constructor(private readonly options: UnitOptions) {
    const { clock, directory = DROP_INS } = options;
    const records = join(dirname(directory), 'sessions');
    this.loginSessions = new SessionWatch(
      {
        version: () => unlessGone(() => statSync(records, { throwIfNoEntry: false }))?.mtimeMs,
        unprotected: () =>
          loginSessions(dirname(directory)).filter(
            ({ scope, isOfService }) => isOfService && !existsSync(join(directory, `${scope}.d`, DROP_IN)),
          ),
        protect: (scopes) => void this.protectLoginSessions(scopes),
      },
      clock,
    );
  }

  start(action: ResourceAction): RunningOperation {
    const { clock } = this.options;
    const session = this.newSession();
    this.sessions.add(session);
    let end: (execution: Execution) => void = () => {};
    const cancel = clock.after(action.timeout, () => {
      const why = session.unreachableReason === undefined ? '' : ` (${session.unreachableReason})`;
      const reason = `${action.action} action for systemd unit ${action.agent.type} did not complete in time${why}`;
      end({ status: 'timeout', exit: 1, reason });
    });
    const ended = new Promise<Execution>((resolve) => {
      end = (execution) => {
        cancel();
        session.end();
        this.sessions.delete(session);
        resolve(execution);
      };
    });
    void this.perform(session, action).then(end);
    return { ended, kill: () => end({ status: 'cancelled', exit: 0 }) };
  }

  /** How the journal knows a unit. Only the given name is known if systemd does not answer in time. */
  identify(unit: string): Promise<UnitIdentity> {
    const session = this.newSession();
    return new Promise<UnitIdentity>((resolve) => {
      const giveUp = (): void => resolve({ id: unit });
      const cancel = this.options.clock.after(IDENTITY_TIMEOUT_MS, giveUp);
      void readIdentity(session, unit).then(resolve, giveUp).finally(cancel);
    }).finally(() => session.end());
  }

  /**
   * Gives the drop-in to the login sessions that agents have opened with `su`. Their services then live until the
   * cluster stops them. This may include another program's session, which only ends later at shutdown.
   */
  private async protectLoginSessions(scopes: readonly string[]): Promise<void> {
    const { clock, directory = DROP_INS } = this.options;
    if (scopes.length === 0) return;
    removeEndedSessions(directory);
    const session = this.newSession();
    const cancel = clock.after(RELOAD_TIMEOUT_MS, () => session.end());
    await Promise.all(scopes.map((scope) => this.setDropIn(session, scope, true)));
    cancel();
  }

  close(): void {
    this.loginSessions.close();
    void this.bus?.then((bus) => bus.close()).catch(() => {});
  }

  private newSession(): SystemdSession {
    const { clock, directory = DROP_INS } = this.options;
    return new SystemdSession({ clock, connection: () => this.connection(), isBooted: () => existsSync(directory) });
  }

  private async perform(session: SystemdSession, request: ResourceAction): Promise<Execution> {
    const { action, agent } = request;
    const begunAt = this.options.clock.monotonic();
    try {
      // The name becomes part of a path.
      if (agent.type.includes('/')) throw new BusError(`${SERVICE}.InvalidName`, agent.type);
      switch (action) {
        case 'start':
        case 'stop':
          await this.setDropIn(session, unitName(agent.type), action === 'start');
          return await this.runJob(session, request).then((result) =>
            action === 'start' && result === OK ? this.confirmStart(session, request, begunAt) : result,
          );
        case 'monitor':
        case 'status': {
          const state = await this.settledState(session, agent.type, request.interval === 0);
          return ACTIVE.has(state) ? OK : { status: 'done', exit: 7, reason: state };
        }
        default:
          return { status: 'error', exit: 3, reason: `Action ${action} not implemented for systemd resources` };
      }
    } catch (error) {
      if (!(error instanceof BusError)) return failed((error as Error).message);
      // Unreachable here means that this host does not run systemd.
      if (!UNKNOWN_UNIT.has(error.code) && !isUnreachable(error))
        return failed(`Unable to invoke systemd DBus method: ${error.message}`);
      if (action === 'stop') return OK;
      return { status: 'notInstalled', exit: 5, reason: `systemd unit ${agent.type} not found` };
    }
  }

  private connection(): Promise<Bus> {
    this.bus ??= this.open().catch((error) => {
      this.bus = undefined;
      throw error;
    });
    return this.bus;
  }

  private async open(): Promise<Bus> {
    const bus = await this.options.connect();
    try {
      await subscribe(bus);
    } catch (error) {
      bus.close();
      throw error;
    }
    bus.onClosed(() => {
      this.bus = undefined;
      this.watched.clear();
    });
    bus.onSignal((signal) => {
      for (const session of this.sessions) session.receive(signal);
      const type = signal.member === 'PropertiesChanged' ? this.watched.get(signal.path ?? '') : undefined;
      if (type !== undefined) this.options.changed(type);
    });
    return bus;
  }

  /** Adds or removes the drop-in. A failure, such as a full /run or a refused reload, is only logged. */
  private async setDropIn(session: SystemdSession, unit: string, isWanted: boolean): Promise<void> {
    const { directory: parent = DROP_INS, log } = this.options;
    const directory = join(parent, `${unit}.d`);
    try {
      // Never create the parent directory: its presence indicates that systemd is running.
      if (isWanted && !existsSync(directory)) mkdirSync(directory, { mode: 0o755 });
      if (isWanted) writeFileSync(join(directory, DROP_IN), dropIn(unit), { mode: 0o644 });
      else rmSync(join(directory, DROP_IN), { force: true });
      await session.call(MANAGER, 'Reload');
    } catch (error) {
      log(
        'warning',
        `Could not ${isWanted ? 'add' : 'remove'} the systemd override of ${unit}: ${(error as Error).message}`,
      );
    }
  }

  /** Starting and stopping is a job: the call returns when it is queued, and a signal reports its result. */
  private async runJob(session: SystemdSession, { action, agent, timeout }: ResourceAction): Promise<Execution> {
    const { clock } = this.options;
    const unit = unitName(agent.type);
    const isStop = action === 'stop';
    const queue = async (mode: string) =>
      String((await session.call(MANAGER, isStop ? 'StopUnit' : 'StartUnit', unit, mode))[0]);
    const overdueAt = isStop ? clock.monotonic() + Math.min(timeout / 2, SHUTDOWN_ORDER_TIMEOUT_MS) : Infinity;
    let job = await queue('replace');
    while (!session.jobs.has(job)) {
      await session.change(job);
      const state = session.jobs.has(job) ? undefined : await jobState(session, job);
      if (state === undefined) break;
      if (state !== 'waiting' || clock.monotonic() < overdueAt) continue;
      // At shutdown systemd stops mounts and sockets only after pacemaker.service, which waits for this stop.
      if ((await session.property(MANAGER.path, 'Manager', 'SystemState')) === 'stopping')
        job = await queue('ignore-dependencies');
    }
    const result = session.jobs.get(job);
    if (result === 'done') return OK;
    if (result === 'timeout')
      return { status: 'timeout', exit: 1, reason: `systemd ${action} job for ${unit} timed out` };
    if (result !== undefined) return failed(`systemd ${action} job for ${unit} failed with result '${result}'`);
    // The signal was lost.
    const state = await this.settledState(session, agent.type);
    return ACTIVE.has(state) === isStop ? failed(`systemd ${action} job left ${unit} ${state}`) : OK;
  }

  /**
   * Checks that a started unit stays active. systemd also reports `done` if a `Condition…=` skipped the unit, or if its
   * process exits at once. If only the monitor failed, the cluster would restart the unit on this node for ever.
   */
  private async confirmStart(session: SystemdSession, request: ResourceAction, begunAt: number): Promise<Execution> {
    const { clock } = this.options;
    const { type } = request.agent;
    const unit = unitName(type);
    const path = await this.load(session, type);
    const kind = unit.endsWith('.service') ? await session.property(path, 'Service', 'Type') : undefined;
    const timeLeft = begunAt + request.timeout - clock.monotonic();
    const wait = UNCONFIRMED_TYPES.has(kind ?? '') ? Math.min(START_CONFIRMATION_MS, timeLeft / 10) : 0;
    const confirmedAt = clock.monotonic() + wait;
    for (;;) {
      const state = await this.settledState(session, type);
      if (!ACTIVE.has(state)) return { status: 'done', exit: 1, reason: `${unit} is ${state} after its start` };
      if (clock.monotonic() >= confirmedAt) return OK;
      await session.change(path, confirmedAt - clock.monotonic());
    }
  }

  /**
   * Returns a unit's state once it is neither starting nor stopping.
   * @param awaitsJob also wait while it is inactive with a queued job, such as a start that waits for a dependency
   */
  private async settledState(session: SystemdSession, type: string, awaitsJob = false): Promise<string> {
    const path = await this.load(session, type);
    for (;;) {
      const change = session.change(path);
      // The property is a job's id, or 0, and its path. It is read first, so that no job can finish unnoticed.
      const hasJob = awaitsJob && Number.parseInt(await session.property(path, 'Unit', 'Job'), 10) > 0;
      const state = await session.property(path, 'Unit', 'ActiveState');
      if (ACTIVE.has(state) || (!hasJob && state !== 'activating' && state !== 'deactivating')) return state;
      await change;
    }
  }

  /**
   * Load a unit and watch its state.
   * @returns its object path
   */
  private async load(session: SystemdSession, type: string): Promise<string> {
    const [path] = (await session.call(MANAGER, 'LoadUnit', unitName(type))) as [string];
    if (!this.watched.has(path)) {
      this.watched.set(path, type);
      const rule = `type='signal',interface='${PROPERTIES}',path='${path}',arg0='${SERVICE}.Unit'`;
      // D-Bus limits the match rules per connection. If this rule is refused, the next monitor detects any change.
      await session.call(BUS, 'AddMatch', rule).catch(() => {});
    }
    return path;
  }
}

async function readIdentity(session: SystemdSession, unit: string): Promise<UnitIdentity> {
  const [path] = (await session.call(MANAGER, 'LoadUnit', unit)) as [string];
  const kind = EXEC_INTERFACES.get(unit.split('.').at(-1));
  const [id, invocation, namespace] = await Promise.all([
    session.property(path, 'Unit', 'Id'),
    session.value(path, 'Unit', 'InvocationID'),
    // systemd before 245 has no namespaces.
    kind && session.property(path, kind, 'LogNamespace').catch(() => undefined),
  ]);
  return { id, invocation: Buffer.from(invocation as number[]).toString('hex'), namespace };
}

function removeEndedSessions(directory: string): void {
  const open = new Set(loginSessions(dirname(directory)).map(({ scope }) => `${scope}.d`));
  for (const name of unlessGone(() => readdirSync(directory)) ?? []) {
    if (!/^session-\w+\.scope\.d$/.test(name) || open.has(name)) continue;
    unlessGone(() => rmSync(join(directory, name), { recursive: true }));
  }
}

/** `waiting` or `running`; undefined if the job has finished. */
async function jobState(session: SystemdSession, job: string): Promise<string | undefined> {
  try {
    return await session.property(job, 'Job', 'State');
  } catch (error) {
    if (error instanceof BusError && /\.(?:UnknownObject|UnknownInterface|NoSuchJob)$/.test(error.code))
      return undefined;
    throw error;
  }
}
