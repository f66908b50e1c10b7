/**
 * Some agents and their helpers parse `node_state`. In Debian 12 they understand only the values that Pacemaker wrote
 * before 2.1.7, such as `online`. Given timestamps, DRBD's crm-fence-peer.sh keeps I/O frozen for its whole timeout of
 * 90 s.
 */
import type { Element } from '../../../cib/xml/element.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { findElements } from '../../../lib/clients/cib/find.js';

const LEGACY_AGENTS: readonly string[] = ['drbd', 'rabbitmq-cluster'];

export const mentionsLegacyAgent = (patch: Element): boolean =>
  patch.some((element) => LEGACY_AGENTS.includes(element.get('type') ?? ''));

/**
 * Searches primitives and templates.
 * @throws CibError
 */
export async function usesLegacyAgent(cib: LiveClient): Promise<boolean> {
  const isLegacy = LEGACY_AGENTS.map((type) => `@type='${type}'`).join(' or ');
  return (await findElements(cib, `/cib/configuration/resources//*[${isLegacy}]`, true)).length > 0;
}
