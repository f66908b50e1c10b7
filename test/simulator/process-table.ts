import type { LocalSystem, RunFiles } from '../../lib/os/processes/system.js';
import type { Host } from './host.js';

const MS_PER_TICK = 10;

interface Entry {
  readonly process: Host;
  readonly start: string;
  readonly onSignal: (signal: NodeJS.Signals) => void;
}

/** A run directory in memory. */
class MemoryFiles implements RunFiles {
  private readonly texts = new Map<string, string>();
  private readonly directories = new Set<string>();

  exists(path: string): boolean {
    return this.texts.has(path);
  }

  read(path: string): string {
    const text = this.texts.get(path);
    if (text === undefined) throw new Error(`ENOENT: ${path}`);
    return text;
  }

  write(path: string, text: string): void {
    this.texts.set(path, text);
  }

  append(path: string, text: string): void {
    this.write(path, (this.texts.get(path) ?? '') + text);
  }

  rename(from: string, to: string): void {
    this.write(to, this.read(from));
    this.remove(from);
  }

  remove(path: string): void {
    if (!this.texts.delete(path)) throw new Error(`ENOENT: ${path}`);
  }

  list(directory: string): string[] {
    if (!this.directories.has(directory)) throw new Error(`ENOENT: ${directory}`);
    const prefix = `${directory}/`;
    return [...this.texts.keys()].filter((path) => path.startsWith(prefix)).map((path) => path.slice(prefix.length));
  }

  makeDirectory(path: string): void {
    this.directories.add(path);
  }

  removeDirectory(path: string): void {
    if (this.list(path).length > 0) throw new Error(`ENOTEMPTY: ${path}`);
    this.directories.delete(path);
  }
}

/** The processes and the run directory of one boot of a host. */
export class ProcessTable {
  readonly files: RunFiles = new MemoryFiles();
  private readonly entries = new Map<number, Entry>();
  private lastPid = 0;

  /** @returns the host as that process sees it */
  add(process: Host, onSignal: Entry['onSignal'] = () => process.crash()): LocalSystem {
    const { timeline } = process;
    for (const [pid, entry] of this.entries) if (entry.process.hasCrashed) this.entries.delete(pid);
    const pid = ++this.lastPid;
    this.entries.set(pid, { process, onSignal, start: String(Math.floor(timeline.now / MS_PER_TICK)) });
    return {
      pid,
      files: this.files,
      startTimeOf: (other) => this.find(other)?.start,
      membersOf: (group) => (this.find(group) ? [group] : []),
      uptimeMs: () => timeline.now,
      kill: (other, signal) => this.kill(Math.abs(other), signal),
    };
  }

  private find(pid: number): Entry | undefined {
    const entry = this.entries.get(pid);
    return entry?.process.hasCrashed ? undefined : entry;
  }

  private kill(pid: number, signal: NodeJS.Signals): void {
    const entry = this.find(pid);
    if (!entry) throw new Error(`ESRCH: ${pid}`);
    entry.onSignal(signal);
  }
}
