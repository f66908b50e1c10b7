import { readFileSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';

/**
 * A copy of the local corosync.conf. A command reads that file before locking, to learn which nodes to lock,
 * so the driver compares the file with the copy under the lock. This prevents planning from a stale file.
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
