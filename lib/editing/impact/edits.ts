import { adoptPartition } from '../../../cib/document/partition.js';
import { configurationOf } from '../../../cib/merge/configuration.js';
import type { Version } from '../../../cib/operations/request.js';
import { ignoreCode } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient, Reply } from '../../clients/cib/client.js';
import type { Edits } from '../workspace/merge.js';
import { removedIds } from '../workspace/removed-ids.js';
import { cachedImpact } from './cache.js';
import { type ExposureFinder, HIDDEN_STATUS, type Impact } from './impact.js';
import type { OrderedStop } from './predict.js';

/** Gives the current status section. */
export type StatusReader = () => Promise<Reply>;

const queryStatus = (client: CibClient): Promise<Reply> => client.call({ operation: 'query', section: 'status' });

/** Request the status now, so that the daemon serialises it while the caller does other work. */
export function prefetchStatus(client: CibClient): StatusReader {
  const prefetched = queryStatus(client).catch(() => undefined);
  return async () => {
    const [reply, { version }] = await Promise.all([
      prefetched,
      client.call({ operation: 'query', options: { noChildren: true } }),
    ]);
    return reply && isSameVersion(reply.version, version) ? reply : queryStatus(client);
  };
}

/**
 * The actions that edits would cause, given the current status.
 * @param at milliseconds since 1970-01-01 UTC
 */
export async function impactOfEdits(
  { base, cib, renames, stops, revision = cib }: Edits,
  client: CibClient,
  at: number,
  readStatus: StatusReader = () => queryStatus(client),
  findExposures?: ExposureFinder,
): Promise<Impact> {
  const reply = await readStatus().catch(ignoreCode('EACCES', 'ENXIO'));
  if (!reply) return { effects: [], interrupts: false, unknown: HIDDEN_STATUS };
  const status = reply.output;
  const edits = { base: withStatus(base, status), cib: withStatus(cib, status), renames, stops };
  // Staged edits keep the root of the CIB that they began with.
  adoptPartition(edits.cib, base);
  const inputs = { edits, at, findsExposures: findExposures !== undefined };
  return cachedImpact(revision, inputs, () => predictEdits(edits, client, at, findExposures));
}

/** As `impactOfEdits`, for CIBs that have their status. */
export async function predictEdits(
  edits: Edits,
  client: CibClient,
  at: number,
  findExposures?: ExposureFinder,
): Promise<Impact> {
  const { predict, withInterruptions } = await import('./predict.js');
  const { base: before, cib: after, restarted: ids = [] } = edits;
  const installed = await client.installedScheduler?.();
  const restart =
    ids.length > 0 &&
    (await (await import('../holds/restart-plan.js')).restartImpact(client, after, ids, new Date(at)));
  if (restart && before === after) return restart;
  const impact = await predict(before, after, at, installed, findExposures, await orderedStop(edits, at), edits);
  if (restart && impact.effects.length === 0) return { ...impact, ...restart };
  return restart ? withInterruptions(impact, restart.effects) : impact;
}

/** A commit first stops the running resources that it deletes or renames. */
async function orderedStop(edits: Edits, at: number): Promise<OrderedStop | undefined> {
  const removed = edits.stops === 'none' ? [] : removedIds(edits);
  if (removed.length === 0) return undefined;
  const after = edits.stops === 'all' ? undefined : edits.cib;
  const ids = await (await import('../holds/removed.js')).resourcesToStop(removed, edits.base, after, at);
  if (ids.length === 0) return undefined;
  const { stopBefore } = await import('../holds/stop.js');
  const { cib } = await stopBefore(ids, edits.base, edits.cib, edits.stops === 'sparing', at);
  return { ids, cib, cause: `${ids.join(', ')} must stop before the change` };
}

export const isSameVersion = (a: Version, b: Version): boolean =>
  a.adminEpoch === b.adminEpoch && a.epoch === b.epoch && a.numUpdates === b.numUpdates;

/** A read-only view of a configuration with a status. Both are shared, and keep their parents. */
export function withStatus(cib: Element, status: Element | undefined): Element {
  const whole = configurationOf(cib);
  if (status) whole.children.push(status);
  return whole;
}
