/**
 * Some agents and their helpers parse `node_state`, and in Debian 12 understand only the words that Pacemaker wrote
 * before 2.1.7. Given timestamps, DRBD's crm-fence-peer.sh keeps I/O frozen for its whole timeout of 90 s.
 */
import type { Element } from '../../cib/xml/element.js';

const LEGACY_AGENTS: readonly string[] = ['drbd', 'rabbitmq-cluster'];

/** @param tree the CIB's `configuration`, or a patchset */
export const hasLegacyAgent = (tree: Element): boolean =>
  tree.some((element) => element.name === 'primitive' && LEGACY_AGENTS.includes(element.get('type') ?? ''));
