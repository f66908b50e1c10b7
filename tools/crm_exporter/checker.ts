/** Feeds the role checks with what the CIB manager, the controller and Corosync report. */
import type { Element } from '../../cib/xml/element.js';
import type { ClientEnvironment } from '../../lib/clients/cib/client.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import { openMembership } from '../../lib/clients/membership/open.js';
import type { Clock } from '../../lib/os/time/clock.js';
import { type Reading, type RoleAnswer, RoleMemory } from './continuity.js';
import { type ClusterReader, type ClusterReading, sharedReads } from './reader.js';
import type { CheckedRole } from './roles.js';

const changesProperties = (patch: Element): boolean =>
  patch.elements('change').some((change) => change.get('path')?.startsWith('/cib/configuration/crm_config'));

export class RoleChecker {
  private readonly memory = new RoleMemory();
  private readonly readMembership: () => Promise<boolean | undefined>;
  private membership: Membership | undefined;

  constructor(
    private readonly env: ClientEnvironment,
    private readonly clock: Clock,
    private readonly reader: ClusterReader,
    private readonly readCluster: () => Promise<ClusterReading | undefined>,
  ) {
    this.readMembership = sharedReads(clock, () => this.hasAllNodes());
    reader.watcher = {
      changed: (patch) => {
        this.memory.changed(patch, clock.monotonic());
        // Read now, because an upgrade may stop the daemons before the next check. That check reports any read error.
        if (changesProperties(patch)) this.read().catch(() => {});
      },
      disconnected: () => {
        if (!reader.isRestartPlanned) this.memory.disconnected(clock.monotonic());
      },
    };
  }

  async check(id: string, role: CheckedRole): Promise<{ answer: RoleAnswer; reading: Reading }> {
    const reading = await this.read();
    return { answer: this.memory.check(reading, id, role), reading };
  }

  private async read(): Promise<Reading> {
    const at = this.clock.monotonic();
    const snapshot = await this.readCluster();
    return { at, snapshot, isPlannedRestart: this.reader.isRestartPlanned && (await this.readMembership()) === true };
  }

  /**
   * Quorum is not enough: both halves of a two-node cluster keep it.
   * @throws CibError
   */
  private async hasAllNodes(): Promise<boolean> {
    if (!this.membership) {
      this.membership = await openMembership({ ...this.env }, this.clock);
      this.membership.onClosed(() => {
        this.membership = undefined;
      });
    }
    const { membership } = this;
    const configured = await membership.nodes();
    return membership.view.quorate && membership.view.members.length >= configured.length;
  }
}
