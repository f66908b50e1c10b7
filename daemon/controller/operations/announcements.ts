import { isSameName } from '../../../lib/clients/membership/registry.js';
import type { Emit } from '../effects.js';
import type { ClusterNodes, NodeRecord } from '../nodes/nodes.js';
import type { MigrationObsolete } from './effects.js';

interface AnnouncementHost {
  readonly self: NodeRecord;
  readonly nodes: ClusterNodes;
  readonly emit: Emit;
}

/**
 * Ensures that a migration's target is notified of it. A target that was cut off at that moment would otherwise rejoin
 * with a history that says "not running", and nothing would contradict that once the source is lost.
 */
export class MigrationAnnouncements {
  /** By resource, the announcements that their targets have not confirmed. */
  private readonly unconfirmed = new Map<string, MigrationObsolete>();

  constructor(private readonly host: AnnouncementHost) {}

  receive(message: MigrationObsolete): void {
    const { self, nodes, emit } = this.host;
    const { kind, resource, target, source, isConfirmation } = message;
    if (isConfirmation && this.unconfirmed.get(resource)?.target === target) this.unconfirmed.delete(resource);
    if (source === undefined) return;
    if (isSameName(target, self.name))
      emit({ kind: 'send', message: { kind, resource, target, isConfirmation: true } });
    // Expect no confirmation from remote nodes, which are probed on reconnection.
    else if (nodes.byName(target)) this.unconfirmed.set(resource, message);
  }

  /** Called before the election, so that a target gets the announcement before it writes its history. */
  controllersArrived(arrivals: readonly NodeRecord[]): void {
    for (const message of this.unconfirmed.values())
      if (arrivals.some(({ name }) => isSameName(name, message.target))) this.host.emit({ kind: 'send', message });
  }
}
