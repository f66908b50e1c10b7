import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { PANIC, panicRequest } from '../../lib/os/processes/panic.js';
import { bootId, startOf } from '../../lib/os/processes/process.js';
import { type ProcessEnd, startDaemon } from '../../lib/os/processes/subdaemon.js';
import type { Clock } from '../../lib/os/time/clock.js';

/** A process: its id alone may be another's later. */
interface Known {
  readonly pid: number;
  readonly start: string | undefined;
}

/** What a launcher leaves for the next one, should it be killed. */
interface Roster {
  readonly boot: string;
  readonly run: string;
  readonly daemons: readonly (readonly [name: string, Known])[];
}

/** Milliseconds between two looks at a process that is not our child: nobody tells us of its end. */
const LOOK = 100;
const NOT_EXECUTED = 127;

const isAlive = ({ pid, start }: Known): boolean => start !== undefined && startOf(pid) === start;
const wantsPanic = ({ pid }: Known): boolean => existsSync(panicRequest(pid));

/**
 * The processes of a node's daemons. They outlive a launcher that is killed, and so do the node's
 * resources: the next launcher finds them by a roster, and goes on with them.
 */
export class DaemonProcesses {
  private readonly running: Map<string, Known>;
  /** What the CIB says of a node's state lasts as long as one of these daemons, or their launcher. */
  private readonly run: string;

  /**
   * @param file of the roster, in the run directory; only the launcher that has the socket there may use it
   * @param ended how is not known of those that were taken over
   */
  constructor(
    private readonly file: string,
    private readonly clock: Clock,
    private readonly ended: (name: string, end: ProcessEnd | undefined) => void,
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
   * @param isRespawn it need not take what others know of its node for void
   * @returns undefined if no process could be made; its end is told all the same
   */
  start(name: string, isRespawn: boolean): number | undefined {
    const environment = { ...process.env, METRONOME_RUN: this.run, ...(isRespawn && { PCMK_respawned: 'true' }) };
    const pid = this.spawn(name, environment);
    if (pid === undefined) return undefined;
    this.running.set(name, { pid, start: startOf(pid) });
    writeRoster(this.file, { boot: bootId(), run: this.run, daemons: [...this.running] });
    return pid;
  }

  private spawn(name: string, environment: NodeJS.ProcessEnv): number | undefined {
    try {
      return startDaemon(name, (end) => this.bury(name, end), { environment }).pid;
    } catch {
      // Out of memory or processes, or the executable is being replaced: it is respawned like any other failure.
      this.bury(name, { kind: 'exited', status: NOT_EXECUTED });
      return undefined;
    }
  }

  signal(name: string, signal: NodeJS.Signals): void {
    const known = this.running.get(name);
    try {
      if (known && isAlive(known)) process.kill(known.pid, signal);
    } catch {
      // It has ended this very moment.
    }
  }

  private watch(name: string, known: Known): void {
    this.clock.after(LOOK, () => {
      if (isAlive(known)) return this.watch(name, known);
      if (!wantsPanic(known)) return this.bury(name, undefined);
      rmSync(panicRequest(known.pid));
      this.bury(name, { kind: 'exited', status: PANIC });
    });
  }

  private bury(name: string, end: ProcessEnd | undefined): void {
    this.running.delete(name);
    this.ended(name, end);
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

/** Whole or not at all, but without waiting for a disk: it means nothing after a crash of the host. */
function writeRoster(file: string, roster: Roster): void {
  try {
    writeFileSync(`${file}.new`, JSON.stringify(roster), { mode: 0o600 });
    renameSync(`${file}.new`, file);
  } catch {
    // A full /run is no reason not to serve.
  }
}
