/** Shared disks for simulated nodes, and the `sbd` commands that work on them. */
import type { Program } from '../fake.js';

interface Disk {
  readonly uuid: number;
  /** Watchdog, allocate, loop and msgwait. */
  readonly timeouts: readonly number[];
  readonly slots: Set<string>;
}

const DEFAULT_TIMEOUTS = [5, 2, 1, 10];

export class SharedDisks {
  readonly disks = new Map<string, Disk>();
  /** `node:path` where the path is a blank local disk. */
  readonly unshared = new Set<string>();
  /** These keep their contents, but no node can read or write them. */
  readonly failed = new Set<string>();
  /** By `node:path`, the multipath map of which it is one path. */
  readonly maps = new Map<string, string>();
  private created = 0;

  get working(): Map<string, Disk> {
    return new Map([...this.disks].filter(([path]) => !this.failed.has(path)));
  }

  create(path: string, timeouts = DEFAULT_TIMEOUTS, slots: readonly string[] = []): void {
    this.disks.set(path, { uuid: ++this.created, timeouts, slots: new Set(slots) });
  }

  link(path: string, alias: string): void {
    this.disks.set(alias, this.disks.get(path) as Disk);
  }

  readonly program: Program = (argv, { name }) => {
    if (argv[3] === 'sbd-multipath')
      return {
        stdout: argv
          .slice(5)
          .map((path) => `${this.maps.get(`${name}:${path}`) ?? ''}\n`)
          .join(''),
      };
    if (argv[0] !== 'sbd' || !argv.includes('-d')) return undefined;
    const after = (word: string): string => argv[argv.indexOf(word) + 1] as string;
    if (this.failed.has(after('-d'))) return { status: 1, stderr: 'Input/output error\n' };
    if (argv.includes('create'))
      this.create(
        after('-d'),
        DEFAULT_TIMEOUTS.map((usual, at) => Number(after(`-${at + 1}`)) || usual),
      );
    const disk = this.disks.get(after('-d'));
    if (!disk || this.unshared.has(`${name}:${after('-d')}`)) return { status: 1, stderr: 'no header\n' };
    if (argv.includes('allocate')) disk.slots.add(after('allocate'));
    const lines = ['watchdog', 'allocate', 'loop', 'msgwait'].map(
      (each, at) => `Timeout (${each}) : ${disk.timeouts[at]}\n`,
    );
    return { stdout: `UUID : ${disk.uuid}\n${lines.join('')}` };
  };
}
