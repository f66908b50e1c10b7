/** Checks that Corosync reaches every peer on every link. */
import { isLoopback } from '../../hosts/corosync/loopback.js';
import { onNode } from '../../protection/fixes.js';
import { membersOf } from '../../protection/protection.js';
import { finding, type HealthFinding } from '../codes.js';
import type { Survey } from '../survey.js';

export function* checkLinks({ cluster, facts }: Survey): Iterable<HealthFinding> {
  // With quorum, `node-offline` already covers a node that was stopped or fenced.
  const stopped = membersOf(cluster).filter(({ online, unclean }) => cluster.quorate && !online && !unclean);
  for (const [node, { membership }] of facts) {
    for (const { peer, number, source, destination } of membership?.disconnected ?? []) {
      if (stopped.some(({ name }) => name === peer)) continue;
      const loopback = [source, destination].find(isLoopback);
      const advice = loopback
        ? `${loopback} is a loopback address; correct /etc/hosts or corosync.conf`
        : `check that Corosync runs there with the same key, and that no firewall drops its UDP packets`;
      const text = `Corosync link ${number} to ${peer} (${destination}) is disconnected: ${advice}`;
      yield finding('link-disconnected', text, { node, inspect: onNode(node, 'corosync-cfgtool', '-s') });
    }
  }
}
