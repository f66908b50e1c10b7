import { setNodeAttribute } from '../../../lib/clients/cib/start-state.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { DISK_FAULTS, type DiskFault, DiskHealth } from '../disk-health.js';
import type { Site } from './site.js';

/** Faults of the disks under the CIB. None of them justifies a fencing or an outage. */
export class DiskFaults {
  private readonly disks = new Map<string, DiskHealth>();

  constructor(private readonly site: Site) {}

  of(name: string): DiskHealth {
    const health = this.disks.get(name) ?? new DiskHealth();
    this.disks.set(name, health);
    return health;
  }

  choices(node: Member): Record<string, () => unknown> {
    const fault = this.site.random.pick(DISK_FAULTS);
    return { [`its disk is ${fault}`]: () => this.damage([node], fault) };
  }

  /** Sometimes damages one disk or all of them, with no repair to follow. */
  maybeDamageForGood(): void {
    const { random, nodelist, configuration } = this.site;
    // The revocation of a ticket is not acknowledged without working disks.
    if (configuration.lossPolicy || !random.chance(0.3)) return;
    const nodes = random.chance(0.3) ? nodelist : [random.pick(nodelist)];
    const fault = random.pick(DISK_FAULTS);
    this.site.note(`*** ${nodes.map(({ name }) => name).join(', ')}: the disk is ${fault} for good`);
    this.damage(nodes, fault);
  }

  repair(): void {
    for (const health of this.disks.values()) health.set(undefined);
  }

  /** Each node then writes a permanent attribute, as database agents do, perhaps during the next fault. */
  damage(nodes: readonly Member[], fault: DiskFault): void {
    const { site } = this;
    for (const { name } of nodes) this.of(name).set(fault);
    for (const { id, name } of site.nodelist) {
      const request = setNodeAttribute({ id: String(id), name }, 'data-status', site.timeline.now.toFixed(0));
      site.timeline.after(site.random.between(0, 25_000), () => void site.change(site.machines.get(id), request));
    }
  }
}
