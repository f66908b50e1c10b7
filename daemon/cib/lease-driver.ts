/** Stores the leases, and reverts those whose owner is gone or whose time is up. */

import type { LeaseRequest } from '../../cib/operations/request.js';
import type { Lease } from '../../lib/store/leases.js';
import type { Core } from './core.js';
import { LeaseFile } from './lease-file.js';
import { LeaseWatch } from './lease-watch.js';
import type { DriverParts } from './parts.js';
import type { WriterOptions } from './writer.js';

export interface LeaseHost extends Omit<WriterOptions, 'historyBytes'> {
  /** Runs the process that reverts a lease, until it exits. */
  runRollback(revision: string): Promise<void>;
}

export class LeaseDriver {
  private readonly watch: LeaseWatch;
  private readonly file: LeaseFile;

  constructor(
    private readonly host: LeaseHost,
    private readonly core: Core,
    stored: readonly Lease[],
    private readonly parts: () => DriverParts,
  ) {
    this.watch = new LeaseWatch(host.now());
    this.file = new LeaseFile(host.files, host.directory, stored);
  }

  /** The name under which a local client owns leases. */
  nameOf(client: number): string {
    return this.watch.nameOf(client, this.parts().ordering.node);
  }

  marked(lease: Lease): Lease {
    return this.watch.marked(lease, this.parts().ordering.node);
  }

  tick(): void {
    const { host, watch } = this;
    for (const effect of watch.tick(this.core, this.parts().ordering, host.now())) {
      if (effect.kind === 'step') this.submit(effect.lease);
      else
        void host
          .runRollback(effect.revision)
          .catch((error: Error) => host.log('error', `Could not start the rollback: ${error.message}`))
          .then(() => watch.ended(effect.revision));
    }
  }

  /** @param reportsNow otherwise the next tick reports the leases that have lost their owner */
  gone(client: number, reportsNow: boolean): void {
    const losses = this.watch.gone(client, this.core);
    if (reportsNow) for (const loss of losses) this.submit(loss);
  }

  store(leases: readonly Lease[]): void {
    const { document, writer } = this.parts();
    const { version } = document;
    const isCurrent = this.core.storageFailure === undefined;
    writer.append({ run: () => this.file.write(version, leases, isCurrent) });
  }

  storeAfterFailure(): Promise<void> {
    return this.file.write(this.parts().document.version, this.core.leases, false);
  }

  private submit(lease: LeaseRequest): void {
    this.parts().submit({ operation: 'rollback', lease });
  }
}
