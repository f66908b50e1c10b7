import { join } from 'node:path';
import type { Execution, RunningOperation } from '../../lib/agents/execute.js';
import type { ResourceAction } from '../../lib/clients/executor/executor.js';
import type { Environment } from '../../lib/os/environment.js';
import type { Log } from '../../lib/os/logging/log.js';
import { nodeBootId } from '../../lib/os/processes/process.js';
import { type LocalSystem, localSystem, type RunFiles } from '../../lib/os/processes/system.js';
import { type AgentProcess, findAgentProcesses } from './agent-processes.js';
import type { SurvivingAgent } from './driver.js';
import { hasLastingEffect } from './survivors.js';

/** USER_HZ is 100 on every supported architecture. */
const MS_PER_TICK = 10;

type Process = Partial<Pick<AgentProcess, 'pid' | 'start'>>;

/**
 * A file has up to three lines of JSON: the action, written before its agent is spawned, then the process, and after a
 * timeout the killed processes.
 */
interface Entry extends Process {
  readonly boot: string;
  readonly action: ResourceAction;
  /** The agent's process group when it got SIGKILL. A member that is blocked in a system call still completes that. */
  readonly killed?: readonly Process[];
}

export interface JournalHost {
  readonly system: LocalSystem;
  /** Identifies this boot of the node. */
  readonly boot: string;
  /** Scans the process table for agents. */
  findAgents(): AgentProcess[];
}

/** @param env the agents' environment */
export const localJournalHost = (env: Environment): JournalHost => ({
  system: localSystem,
  boot: nodeBootId(env),
  findAgents: () => findAgentProcesses(env),
});

/**
 * Keeps a file for each running action, by which the next executor finds the agents that have outlived this one.
 * Monitors get none, and nothing is synced: a reboot ends all agents.
 */
export class ActionJournal {
  /** Called when an action has timed out but its agent, or a child of it, is still blocked in a system call, such as a mount. */
  onAbandoned = (_agent: SurvivingAgent): void => {};
  private readonly prefix: string;
  private lastEntry = 0;
  private hasWarned = false;

  constructor(
    private readonly directory: string,
    private readonly host: JournalHost,
    private readonly log: Log,
  ) {
    const { system } = host;
    this.prefix = `${system.pid}-${system.startTimeOf(system.pid)}`;
  }

  /** @returns the actions that previous executors did not see end */
  open(): SurvivingAgent[] {
    const { system, boot } = this.host;
    const { files } = system;
    const names = ignoreErrors(() => files.list(this.directory));
    const recorded: SurvivingAgent[] = [];
    const pids = new Set<number | undefined>();
    for (const name of names ?? []) {
      const file = join(this.directory, name);
      const entry = readEntry(files, file);
      pids.add(entry?.boot === boot ? entry.pid : undefined);
      if (entry?.boot === boot) recorded.push(this.survivorOf(entry, file));
      else ignoreErrors(() => files.remove(file));
    }
    // The previous executor kept no journal, or could not complete an entry.
    const unrecorded = !names || pids.has(undefined) ? this.host.findAgents() : [];
    ignoreErrors(() => files.makeDirectory(this.directory));
    const found = unrecorded.filter(({ pid }) => !pids.has(pid));
    // An empty entry makes the next executor scan the process table too.
    if (found.length > 0) this.append(this.nextFile(), {});
    return [...recorded, ...found.map((agent) => this.survivorOf(agent))];
  }

  /** Runs an action, and keeps a journal entry until it ends. */
  track(action: ResourceAction, start: (onSpawn?: (pid: number) => void) => RunningOperation): RunningOperation {
    if (!hasLastingEffect(action)) return start();
    const { system, boot } = this.host;
    const file = this.nextFile();
    this.append(file, { boot, action });
    let spawned: Process = {};
    const running = start((pid) => {
      spawned = { pid, start: system.startTimeOf(pid) };
      this.append(file, spawned);
    });
    const end = ({ status }: Partial<Execution> = {}): void => {
      // A stop that times out without its secret ends as `noSecrets`.
      const killed = (status === 'timeout' || status === 'noSecrets') && this.recordKilled(action, spawned, file);
      const agent = killed ? this.survivorOf({ ...spawned, action, killed }, file) : undefined;
      if (agent?.isRunning()) this.onAbandoned(agent);
      else ignoreErrors(() => system.files.remove(file));
    };
    running.ended.then(end, () => end());
    return running;
  }

  /** Removes the directory if it is empty, because the next executor may be Pacemaker's, which keeps no journal. */
  close(): void {
    ignoreErrors(() => this.host.system.files.removeDirectory(this.directory));
  }

  /** @param file its journal entry, if any */
  private survivorOf(entry: Omit<Entry, 'boot'>, file?: string): SurvivingAgent {
    const { system } = this.host;
    const { action, pid, start } = entry;
    let { killed = [] } = entry;
    const exists = ({ pid, start }: Process): boolean =>
      pid !== undefined && start !== undefined && system.startTimeOf(pid) === start;
    return {
      action,
      timeLeftMs: Number(start ?? 0) * MS_PER_TICK + action.timeout - system.uptimeMs(),
      isIdentified: file !== undefined,
      isRunning: () => exists(entry) || killed.some(exists),
      kill: () => {
        // Once the agent has exited, the rest of its process group is the service.
        if (pid === undefined || !exists(entry)) return;
        ignoreErrors(() => system.kill(sparesGroup(action) ? pid : -pid, 'SIGKILL'));
        killed = this.recordKilled(action, entry, file);
      },
      release() {
        if (file !== undefined) ignoreErrors(() => system.files.remove(file));
      },
    };
  }

  /** Records the processes that remain of an agent's group after its SIGKILL. */
  private recordKilled(action: ResourceAction, { pid: group }: Process, file: string | undefined): Process[] {
    const { system } = this.host;
    if (group === undefined || sparesGroup(action)) return [];
    const members = ignoreErrors(() => system.membersOf(group)) ?? [];
    const killed = members.map((pid) => ({ pid, start: system.startTimeOf(pid) }));
    if (file !== undefined && killed.length > 0) this.append(file, { killed });
    return killed;
  }

  private nextFile(): string {
    return join(this.directory, `${this.prefix}-${++this.lastEntry}`);
  }

  private append(file: string, part: Partial<Entry>): void {
    try {
      this.host.system.files.append(file, `${JSON.stringify(part)}\n`);
    } catch (error) {
      // A full /run must not fail a stop.
      if (!this.hasWarned) this.log('warning', `Could not record a running action: ${(error as Error).message}`);
      this.hasWarned = true;
      this.close();
    }
  }
}

const sparesGroup = ({ parameters }: ResourceAction): boolean => parameters['CRM_meta_on_fail'] === 'block';

function ignoreErrors<Result>(operation: () => Result): Result | undefined {
  try {
    return operation();
  } catch {
    return undefined;
  }
}

function readEntry(files: RunFiles, file: string): Entry | undefined {
  const lines = ignoreErrors(() => files.read(file).split('\n')) ?? [];
  const entry: Partial<Entry> = Object.assign({}, ...lines.map((line) => ignoreErrors(() => JSON.parse(line))));
  return entry.action && (entry as Entry);
}
