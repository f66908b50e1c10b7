import { configurationOf } from '../../../cib/merge/configuration.js';
import { restartOf, withoutHolds } from '../../../cib/merge/holds.js';
import { diff } from '../../../cib/patch/diff.js';
import { guardedPatch } from '../../../cib/patch/guarded.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import type { Log } from '../../../lib/os/logging/log.js';

/**
 * Releases the holds of restarts that are still in force.
 * @throws CibError without quorum, or if the configuration changes meanwhile
 */
export async function releaseHolds(cib: LiveClient, tokens: readonly string[], log: Log): Promise<void> {
  const held = configurationOf(parseXml(await cib.queryText({ operation: 'query' })));
  const released = withoutHolds(held, (pair) => tokens.includes(restartOf(pair) ?? ''));
  if (released === held) return;
  const { changes } = diff(held, released, { exact: true });
  const request = guardedPatch(held.get('admin_epoch') ?? 0, held.get('epoch') ?? 0, changes);
  await cib.call({ ...request, note: { comment: 'end of an abandoned restart' } });
  log('warning', 'Ended a restart whose command has not let its resources start again');
}
