import { readFileSync } from 'node:fs';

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

/** Field 22 of /proc/PID/stat, counted here from the field after the command name. */
function startTimeOf(pid: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19];
  } catch {
    return undefined;
  }
}
