import type { Fate } from '../daemon/cib/disk.js';
import type { Host } from './host.js';
import type { Random } from './random.js';

export const DISK_FAULTS = ['flaky', 'full', 'read-only', 'slow', 'hung'] as const;
export type DiskFault = (typeof DISK_FAULTS)[number];

const NORMAL_LATENCY_MS = 3;
/** On both sides of the CIB manager's timeouts, since a change takes several operations. */
const SLOW_LATENCY_MS = 4000;

/** The condition of a node's disk, which outlives the node's boots. Reads always work. */
export class DiskHealth {
  private fault: DiskFault | undefined;
  private readonly blocked: (() => void)[] = [];

  /** @param fault undefined repairs the disk */
  set(fault: DiskFault | undefined): void {
    this.fault = fault;
    if (fault !== 'hung') for (const resume of this.blocked.splice(0)) resume();
  }

  /** The disk as one process experiences it. */
  fate(host: Host, random: Random): Fate {
    return {
      turn: () =>
        new Promise((resolve) => {
          const longest = this.fault === 'slow' ? SLOW_LATENCY_MS : NORMAL_LATENCY_MS;
          const proceed = () => void host.after(random.between(0, longest), resolve);
          if (this.fault === 'hung') this.blocked.push(proceed);
          else proceed();
        }),
      failure: (operation) => {
        if (this.fault === 'read-only') return 'EROFS';
        if (this.fault === 'full' && operation === 'write') return 'ENOSPC';
        return this.fault === 'flaky' && random.chance(0.2) ? 'EIO' : undefined;
      },
    };
  }
}
