/** The simulated operator reads the status, and does what it or the manual advises. */
import { NO_DISK } from '../agents.js';
import { TICKET } from './configuration.js';
import type { Faults } from './faults.js';
import { cleanUp, refresh, ticket } from './operator.js';
import type { Site } from './site.js';
import { readStatus } from './status.js';

const ADVISED_REBOOT = /^Reboot (\w+),/gm;
const FAILED_FENCING = /(?:reboot|turning off) of (\w+) .* failed(?!.*a later attempt).*/g;
const FAILED_WITHOUT_DISK = new RegExp(` on (\\w+) returned .*${NO_DISK}.*`, 'g');
const GIVEN_UP = /UNCLEAN[\s\S]*Failed Fencing Actions|unfencing of .* failed(?!.*a later attempt)/;
const GRANTED = new RegExp(`\\* ${TICKET}\\W+granted`);

export class Remedies {
  /** Failures stay in the status after the reboot that has answered them. */
  private readonly answered = new Set<string>();

  constructor(
    private readonly site: Site,
    private readonly faults: Faults,
  ) {}

  /** For a cluster that has not recovered by itself. */
  async apply(): Promise<void> {
    const { site } = this;
    const { needsCleanup, lossPolicy } = site.configuration;
    const status = await readStatus(site);
    if (status === '') return;
    const hasGivenUp = GIVEN_UP.test(status);
    if (needsCleanup || hasGivenUp) void cleanUp(site);
    // Any transition makes the DC try to fence again.
    if (hasGivenUp) refresh(site, 'a');
    if (lossPolicy && !GRANTED.test(status)) void site.change(site.dc, ticket(true));
    this.rebootDisklessNodes(status);
  }

  /** @returns whether the status names a node that may be running without the shared disk */
  rebootDisklessNodes(status: string): boolean {
    if (this.site.configuration.fencing !== 'disk') return false;
    const failures = [...status.matchAll(FAILED_FENCING), ...status.matchAll(FAILED_WITHOUT_DISK)];
    const reasons = [...status.matchAll(ADVISED_REBOOT), ...failures.filter(([line]) => !this.answered.has(line))];
    for (const [line, node = ''] of reasons) {
      this.site.note(`*** the operator reboots ${node}: ${line}`);
      this.answered.add(line);
      this.faults.crash(node);
    }
    return reasons.length > 0;
  }
}
