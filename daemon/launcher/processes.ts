import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { removeExitMarker } from '../../lib/os/processes/exit-marker.js';
import { PANIC, panicRequest } from '../../lib/os/processes/panic.js';
import { bootId, startTimeOf } from '../../lib/os/processes/process.js';
import { type ProcessEnd, startDaemon } from '../../lib/os/processes/subdaemon.js';
import type { Clock } from '../../lib/os/time/clock.js';
import type { LauncherEvent } from './core.js';

/** The start time guards against the reuse of a process id. */
interface ProcessIdentity {
  readonly pid: number;
  readonly start: string | undefined;
}

/** The saved process list, from which the next launcher adopts the daemons if this launcher is killed. */
interface Roster {
  readonly boot: string;
  readonly run: string;
  readonly daemons: readonly (readonly [name: string, ProcessIdentity])[];
}

/** An adopted process is not our child, so its exit has to be polled. */
const POLL_INTERVAL_MS = 100;
const NOT_EXECUTED = 127;

const isAlive = ({ pid, start }: ProcessIdentity): boolean => start !== undefined && startTimeOf(pid) === start;
const wantsPanic = ({ pid }: ProcessIdentity): boolean => existsSync(panicRequest(pid));

/**
 * The processes of a node's daemons. They and the node's resources outlive a launcher that is killed. The next launcher
 * finds them in the roster, and adopts them.
 */
export class DaemonProcesses {
  private readonly running: Map<string, ProcessIdentity>;
  /** Identifies this run. The CIB's status stays valid while any of its daemons or their launcher is running. */
  private readonly run: string;

  /**
   * @param file of the roster, in the run directory; only the launcher that has the socket there may use it
   * @param post receives an `ended` event for each exit
   */
  constructor(
    private readonly file: string,
    private readonly clock: Clock,
    private readonly post: (event: LauncherEvent) => void,
  ) {
    const roster = readRoster(file);
    this.running = new Map(roster?.daemons.filter(([, known]) => isAlive(known) || wantsPanic(known)));
    this.run = roster && this.running.size > 0 ? roster.run : crypto.randomUUID();
    for (const [name, known] of this.running) this.watch(name, known);
  }

  /** Process ids, by name. */
  get pids(): ReadonlyMap<string, number> {
    return new Map([...this.running].map(([name, { pid }]) => [name, pid]));
  }

  /**
   * @param isRespawn the state that peers have for this node is still valid
   * @returns undefined if the process could not be created; an `ended` event is then posted too
   */
  start(name: string, isRespawn: boolean): number | undefined {
    const environment = { ...process.env, METRONOME_RUN: this.run, ...(isRespawn && { PCMK_respawned: 'true' }) };
    const pid = this.spawn(name, environment);
    if (pid === undefined) return undefined;
    this.running.set(name, { pid, start: startTimeOf(pid) });
    writeRoster(this.file, { boot: bootId(), run: this.run, daemons: [...this.running] });
    return pid;
  }

  private spawn(name: string, environment: NodeJS.ProcessEnv): number | undefined {
    try {
      return startDaemon(name, (end) => this.exited(name, end), { environment }).pid;
    } catch {
      // Out of memory or processes, or the executable is being replaced: it is respawned like any other failure.
      this.exited(name, { kind: 'exited', status: NOT_EXECUTED });
      return undefined;
    }
  }

  signal(name: string, signal: NodeJS.Signals): void {
    const known = this.running.get(name);
    try {
      if (known && isAlive(known)) process.kill(known.pid, signal);
    } catch {
      // It has just exited.
    }
  }

  private watch(name: string, known: ProcessIdentity): void {
    this.clock.after(POLL_INTERVAL_MS, () => {
      if (isAlive(known)) return this.watch(name, known);
      if (!wantsPanic(known)) return this.exited(name, undefined);
      rmSync(panicRequest(known.pid));
      this.exited(name, { kind: 'exited', status: PANIC });
    });
  }

  private exited(name: string, end: ProcessEnd | undefined): void {
    const pid = this.running.get(name)?.pid;
    this.running.delete(name);
    const hasFailed = pid !== undefined && removeExitMarker(dirname(this.file), pid);
    this.post({ kind: 'ended', name, end, hasFailed });
  }
}

/** Whether daemons have outlived an earlier launcher. */
export const hasSurvivors = (file: string): boolean =>
  readRoster(file)?.daemons.some(([, known]) => isAlive(known)) ?? false;

function readRoster(file: string): Roster | undefined {
  try {
    const roster = JSON.parse(readFileSync(file, 'utf8')) as Roster;
    return roster.boot === bootId() ? roster : undefined;
  } catch {
    // This is the first launcher since the host has started.
    return undefined;
  }
}

/** Atomic, but not synced: the roster is obsolete after a crash of the host. */
function writeRoster(file: string, roster: Roster): void {
  try {
    writeFileSync(`${file}.new`, JSON.stringify(roster), { mode: 0o600 });
    renameSync(`${file}.new`, file);
  } catch {
    // The cluster must start even if /run is full.
  }
}
