import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Log } from '../os/logging/log.js';
import { bootId, startTimeOf } from '../os/processes/process.js';

/**
 * Keeps an empty file for each running fence agent. Without its fencer, an agent has no timeout and its operation is no
 * longer pending, so it could switch off a target that has rejoined.
 */
export class AgentRecords {
  private readonly boot = bootId();

  constructor(
    private readonly directory: string,
    private readonly log: Log,
  ) {}

  /** @returns a function that removes the record */
  add(pid: number): () => void {
    const file = join(
      this.directory,
      [this.boot, process.pid, startTimeOf(process.pid), pid, startTimeOf(pid)].join('_'),
    );
    this.attempt('record a running fence agent', () => {
      mkdirSync(this.directory, { recursive: true, mode: 0o755 });
      writeFileSync(file, '');
    });
    return () => this.attempt('remove the record of a fence agent', () => rmSync(file, { force: true }));
  }

  /** Kills the agents of this process, and of fencers that have exited. */
  killOrphans(): void {
    if (!existsSync(this.directory)) return;
    this.attempt('list the running fence agents', () => {
      for (const name of readdirSync(this.directory)) this.attempt('kill a fence agent', () => this.killOrphan(name));
    });
  }

  private killOrphan(name: string): void {
    const [boot, fencer = '', fencerStart = '', agent = '', agentStart = ''] = name.split('_');
    const isRunning = (pid: string, start: string): boolean => boot === this.boot && startTimeOf(pid) === start;
    if (Number(fencer) !== process.pid && isRunning(fencer, fencerStart)) return;
    if (Number(agent) > 1 && isRunning(agent, agentStart)) {
      this.log('warning', `Killing fence agent (PID ${agent}): no fencer waits for its result`);
      process.kill(-Number(agent), 'SIGKILL');
    }
    rmSync(join(this.directory, name), { force: true });
  }

  /** A full /run must not prevent fencing. */
  private attempt(what: string, operation: () => void): void {
    try {
      operation();
    } catch (error) {
      this.log('warning', `Could not ${what}: ${(error as Error).message}`);
    }
  }
}
