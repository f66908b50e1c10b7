import { removeExitMarker } from '../../lib/os/processes/exit-marker.js';
import { PANIC, panicRequest } from '../../lib/os/processes/panic.js';
import type { ProcessId } from '../../lib/os/processes/process.js';
import type { ProcessEnd } from '../../lib/os/processes/subdaemon.js';
import type { LocalSystem } from '../../lib/os/processes/system.js';
import type { Clock } from '../../lib/os/time/clock.js';
import type { LauncherEvent } from './core.js';

/** The start time guards against the reuse of a process id. */
/** The saved process list, from which the next launcher adopts the daemons if this launcher is killed. */
interface Roster {
  readonly boot: string;
  readonly run: string;
  readonly daemons: readonly (readonly [name: string, ProcessId])[];
}

export interface ProcessHost {
  readonly env: NodeJS.ProcessEnv;
  readonly clock: Clock;
  readonly system: LocalSystem;
  /** Only the launcher that has the socket there may use it. */
  readonly runDirectory: string;
  /** Identifies this boot of the host. */
  readonly boot: string;
  uuid(): string;
  /**
   * @returns the process id; undefined if `ended` is about to report a failure
   * @throws system errors
   */
  spawn(name: string, env: NodeJS.ProcessEnv, ended: (end: ProcessEnd) => void): number | undefined;
}

/** An adopted process is not our child, so its exit has to be polled. */
const POLL_INTERVAL_MS = 100;
const NOT_EXECUTED = 127;

const isAlive = ({ system }: ProcessHost, { pid, start }: ProcessId): boolean =>
  start !== undefined && system.startTimeOf(pid) === start;
const wantsPanic = ({ system }: ProcessHost, { pid }: ProcessId): boolean => system.files.exists(panicRequest(pid));
const rosterPath = ({ runDirectory }: ProcessHost): string => `${runDirectory}/daemons.json`;

/**
 * The processes of a node's daemons. They and the node's resources outlive a launcher that is killed. The next launcher
 * finds them in the roster, and adopts them.
 */
export class DaemonProcesses {
  private readonly running: Map<string, ProcessId>;
  /** Identifies this run. The CIB's status stays valid while any of its daemons or their launcher is running. */
  private readonly run: string;

  /** @param post receives an `ended` event for each exit */
  constructor(
    private readonly host: ProcessHost,
    private readonly post: (event: LauncherEvent) => void,
  ) {
    const roster = readRoster(host);
    this.running = new Map(roster?.daemons.filter(([, known]) => isAlive(host, known) || wantsPanic(host, known)));
    this.run = roster && this.running.size > 0 ? roster.run : host.uuid();
    for (const [name, known] of this.running) this.watch(name, known);
  }

  /** Process ids, by name. */
  get pids(): ReadonlyMap<string, number> {
    return new Map([...this.running].map(([name, { pid }]) => [name, pid]));
  }

  /**
   * @param isRespawn the state that peers have for this node is still valid
   * @param isStopping the controller is to shut the node down
   * @returns undefined if the process could not be created; an `ended` event is then posted too
   */
  start(name: string, { isRespawn = false, isStopping = false }): number | undefined {
    const { host } = this;
    const environment = {
      ...host.env,
      METRONOME_RUN: this.run,
      ...(isRespawn && { PCMK_respawned: 'true' }),
      ...(isStopping && { METRONOME_STOPPING: 'true' }),
    };
    const pid = this.spawn(name, environment);
    if (pid === undefined) return undefined;
    this.running.set(name, { pid, start: host.system.startTimeOf(pid) });
    writeRoster(host, { boot: host.boot, run: this.run, daemons: [...this.running] });
    return pid;
  }

  private spawn(name: string, environment: NodeJS.ProcessEnv): number | undefined {
    try {
      return this.host.spawn(name, environment, (end) => this.exited(name, end));
    } catch {
      // Out of memory or processes, or the executable is being replaced: it is respawned like any other failure.
      this.exited(name, { kind: 'exited', status: NOT_EXECUTED });
      return undefined;
    }
  }

  signal(name: string, signal: NodeJS.Signals): void {
    const known = this.running.get(name);
    try {
      if (known && isAlive(this.host, known)) this.host.system.kill(known.pid, signal);
    } catch {
      // It has just exited.
    }
  }

  private watch(name: string, known: ProcessId): void {
    const { host } = this;
    host.clock.after(POLL_INTERVAL_MS, () => {
      if (isAlive(host, known)) return this.watch(name, known);
      if (!wantsPanic(host, known)) return this.exited(name, undefined);
      host.system.files.remove(panicRequest(known.pid));
      this.exited(name, { kind: 'exited', status: PANIC });
    });
  }

  private exited(name: string, end: ProcessEnd | undefined): void {
    const { runDirectory, system } = this.host;
    const pid = this.running.get(name)?.pid;
    this.running.delete(name);
    const hasFailed = pid !== undefined && removeExitMarker(runDirectory, pid, system.files);
    this.post({ kind: 'ended', name, end, hasFailed });
  }
}

/** Whether daemons have outlived an earlier launcher. */
export const hasSurvivors = (host: ProcessHost): boolean =>
  readRoster(host)?.daemons.some(([, known]) => isAlive(host, known)) ?? false;

function readRoster(host: ProcessHost): Roster | undefined {
  try {
    const roster = JSON.parse(host.system.files.read(rosterPath(host))) as Roster;
    return roster.boot === host.boot ? roster : undefined;
  } catch {
    // This is the first launcher since the host has started.
    return undefined;
  }
}

/** Atomic, but not synced: the roster is obsolete after a crash of the host. */
function writeRoster(host: ProcessHost, roster: Roster): void {
  const { files } = host.system;
  const file = rosterPath(host);
  try {
    files.write(`${file}.new`, JSON.stringify(roster));
    files.rename(`${file}.new`, file);
  } catch {
    // The cluster must start even if /run is full.
  }
}
