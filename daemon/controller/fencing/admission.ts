/**
 * A successful fencing declares all of its target's resources stopped. The result can arrive after the target has
 * booted again, so two independent rules keep it from hitting resources that started later:
 *
 * - A result counts only for the boot that it names (`FencingLedger.isConclusive`).
 * - A node does not join while its fencing may be pending. This also covers results that name no boot, and keeps
 *   resources off a node that a device is about to switch off.
 */
import { type FencingAction, mayBeSameBoot } from '../../clients/fencer/fencer.js';
import type { Candidate } from '../election/election.js';
import type { ClusterNodes, NodeRecord } from '../nodes/nodes.js';
import type { FencingLedger } from './ledger.js';

/** A controller has sent its candidacy. */
export function noteBoot(node: NodeRecord, { boot, hasServed }: Candidate): void {
  const hasRebooted = node.expected === 'member' && !mayBeSameBoot(boot, node.servingBoot);
  node.boot = boot;
  // A node that has just booted may have joined itself before its first candidacy reached this one.
  if (node.controller === 'joined') node.servingBoot = boot;
  if (hasServed) return;
  node.fencedBoot = undefined;
  if (hasRebooted) node.hasStaleAttributes ??= true;
}

/**
 * A node that has not joined this partition has run resources elsewhere: it must be fenced if it is lost, unless that
 * boot is fenced already.
 */
export function noteServing(node: NodeRecord | undefined, ledger: FencingLedger): void {
  if (node?.controller !== 'joining' || hasMissedFencing(node)) return;
  expectMember(node, ledger);
  node.servingBoot = node.boot;
}

/**
 * A node has joined a DC, and takes its orders.
 * @param isOurDc false for the DC of another term, as when a booting node first joins itself
 */
export function admit(node: NodeRecord, ledger: FencingLedger, isOurDc: boolean): void {
  // Our DC has erased them, and the next must not erase the new ones.
  if (isOurDc) node.hasStaleAttributes = undefined;
  if (node.controller !== 'joining') return;
  expectMember(node, ledger);
  if (!isOurDc && ledger.mayBePending(node.name)) return;
  node.servingBoot = node.boot;
  node.controller = 'joined';
  node.hasStaleAttributes = undefined;
}

function expectMember(node: NodeRecord, ledger: FencingLedger): void {
  node.expected = 'member';
  ledger.clear(String(node.id));
}

/** Whether a node may stay up after its own fencing: the result is about an earlier boot, or this one has run nothing. */
export const survivesFencing = (action: FencingAction, boot: string | undefined, hasServed: boolean): boolean =>
  !mayBeSameBoot(action.boot, boot) || (action.action === 'reboot' && !hasServed);

/** A node that was fenced from its disk, and did not hear the result, joins with its resources still running. */
export const hasMissedFencing = ({ boot, fencedBoot }: NodeRecord): boolean =>
  boot !== undefined && boot === fencedBoot;

/**
 * Whether the DC must wait for a fencing result before it calculates a transition:
 *
 * - for its own, if no other node could take over, since it joined itself unchecked when it booted;
 * - for that of a node that is kept out, unless it is known to run nothing. To the scheduler it would be merely
 *   pending, which does not prevent the promotion of another instance.
 */
export const blocksScheduling = (self: NodeRecord, nodes: ClusterNodes, ledger: FencingLedger): boolean =>
  ledger.pendingFor(self.name).length > 0 ||
  nodes.all().some(({ controller, expected }) => controller === 'joining' && expected !== 'down');
