import { startTimeOf } from '../../lib/os/processes/process.js';

/** The first process of a host. A host can reset itself, and its process id may then be reused within minutes. */
export class InitProcess {
  private readonly startTime: string | undefined;

  constructor(readonly pid: number) {
    this.startTime = startTimeOf(pid);
  }

  get isAlive(): boolean {
    return this.startTime !== undefined && startTimeOf(this.pid) === this.startTime;
  }

  kill(): void {
    if (this.isAlive) process.kill(this.pid, 'SIGKILL');
  }
}
