import { readFileSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';

/**
 * The local corosync.conf from before a command first reads it. A command needs that file to know which nodes to lock,
 * so the driver compares it again under the lock: no plan can then rest on an outdated file.
 */
export class Baseline {
  private text: string;

  constructor(private readonly path: string) {
    this.text = this.read();
  }

  /** @throws CibError `EBUSY` */
  check(): void {
    if (this.read() !== this.text)
      throw new CibError('EBUSY', 'Another command changed corosync.conf before this one got the lock: run it again');
  }

  /** Accepts the changes that the lock's owner has made. */
  renew(): void {
    this.text = this.read();
  }

  private read(): string {
    try {
      return readFileSync(this.path, 'utf8');
    } catch (error) {
      // A file that appears or disappears has changed, too.
      return String((error as NodeJS.ErrnoException).code);
    }
  }
}
