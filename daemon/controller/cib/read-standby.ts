import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { findElements } from '../../../lib/clients/cib/find.js';
import { attributePath } from '../../../lib/clients/cib/start-state.js';
import type { StandbyReading } from '../nodes/start-state.js';

export async function readStandby(cib: LiveClient, node: number): Promise<StandbyReading> {
  const pairs = await findElements(cib, attributePath(node, 'standby'), true);
  const { output } = await cib.call({ operation: 'ping' });
  return { values: pairs.map((pair) => pair.get('value') ?? ''), isProvisional: output?.has('provisional') === true };
}
