/** Prepares the verdict of `cluster start --follow`. A start has no plan, because its probes decide what follows. */

import { findNode } from '../../../cib/cluster/nodes.js';
import { isReachable } from '../../../cib/cluster/placement/instances.js';
import { FENCED_BOOT } from '../../../cib/document/boots.js';
import { FENCING_RECORD, readFencingRecord } from '../../../cib/document/fencings.js';
import { Element } from '../../../cib/xml/element.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import { withStatus } from '../../../lib/editing/impact.js';
import type { Setup } from '../../../lib/hosts/setup.js';
import { ResultLog } from '../../../lib/outcome/result-log.js';
import { ClusterAccess } from '../../../lib/patching/cluster.js';
import { waitForJoin } from '../../../lib/waiting/waiting.js';
import { openLog } from '../../change/log.js';
import { changed } from '../../change/steps.js';
import type { Session } from '../../session.js';
import { waiterOf } from '../../wait.js';
import { commandOnHosts, localNode } from './stop-plan.js';

/** Of the status, a stopped cluster keeps the fenced boots, but not the records that count its fencings. */
function beforeColdStart(cib: Element): Element {
  const entries = (name: string): Element[] => cib.child('status')?.elements(name) ?? [];
  const fencedSince = new Set(entries(FENCING_RECORD).map((record) => readFencingRecord(record).node));
  const kept = entries(FENCED_BOOT).flatMap((boot) => (fencedSince.has(boot.id ?? '') ? [] : boot.clone()));
  return withStatus(cib, new Element('status', {}, kept));
}

/** @param start returns whether the services have started on all hosts */
export async function followingStart(
  session: Session,
  setup: Setup,
  hosts: readonly string[],
  start: () => Promise<boolean>,
): Promise<void> {
  const access = new ClusterAccess(setup);
  const before = await access.read();
  const { change } = session;
  const { nodes } = commandOnHosts(session, 'restart', hosts);
  // Only a subscription sees a result that the status keeps briefly, such as the start that ends a shutdown lock.
  if (before && isReachable(findNode(before, localNode(session)))) await openLog(session);
  if (!(await start())) return;
  const client = change.watch?.log.client ?? access.client();
  await waitForJoin(client, await waiterOf(session), nodes);
  change.watch ??= { log: await ResultLog.open(client, before?.cib ?? beforeColdStart(await queryCib(client))) };
  change.add(changed({ joining: nodes }));
}
