/** Which resources a configuration wants running, although they are down. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { UNFINISHED_SUFFIX } from '../../cib/references/relocation.js';
import { configuredPrimitives, sectionEntries } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { scheduleConfigured } from '../editing/impact.js';
import { isStoppedOnPurpose, placesIn } from './placement.js';

/** The primitives that are neither disabled, nor held by a ticket or a disabled dependency, nor an unfinished copy. */
export function enabledAmong(cluster: Cluster, ids: readonly string[]): string[] {
  const constraints = new Set(sectionEntries(cluster.cib, 'constraints').map(({ id }) => id));
  const finished = new Set(
    configuredPrimitives(cluster.cib).flatMap(({ id, top }) => (constraints.has(top.id + UNFINISHED_SUFFIX) ? [] : id)),
  );
  return ids.filter((id) => finished.has(id) && !isStoppedOnPurpose(cluster, id));
}

/** The managed and enabled primitives that run nowhere. */
export function downAmong(cluster: Cluster, ids: readonly string[]): string[] {
  const places = placesIn(cluster);
  // The cluster stops managing a resource whose stop has failed.
  const managed = new Set(
    primitivesOf(cluster).flatMap(({ managed, blocked, failed, xml }) =>
      managed || (blocked && failed) ? xml.id : [],
    ),
  );
  return enabledAmong(
    cluster,
    ids.filter((id) => managed.has(id) && !places.has(id)),
  );
}

/** Leaves out the primitives that only standby, a node's maintenance or a time rule keeps from running. */
export async function withoutHeld({ cib, run, options }: Cluster, ids: readonly string[]): Promise<string[]> {
  if (ids.length === 0 || options.stopAll) return [];
  const copy = cib.clone();
  const placed = async (): Promise<Set<string | undefined>> =>
    new Set(primitivesOf(await scheduleConfigured(copy, run.now)).map(({ assigned, xml }) => assigned && xml.id));
  // A resource that has failed on all other nodes is not held by one in standby.
  forgetFailures(copy);
  const asConfigured = await placed();
  liftHolds(copy);
  const unheld = await placed();
  return ids.filter((id) => asConfigured.has(id) || !unheld.has(id));
}

function forgetFailures(cib: Element): void {
  for (const element of [...(cib.child('status')?.walk() ?? [])]) {
    const hasFailed = element.name === 'lrm_resource' && element.some(({ id = '' }) => id.endsWith('_last_failure_0'));
    if (hasFailed || element.get('name')?.startsWith('fail-count-')) element.remove();
  }
}

function liftHolds(cib: Element): void {
  const states = cib.child('status')?.elements('node_state') ?? [];
  for (const node of [...sectionEntries(cib, 'nodes', 'node'), ...states])
    for (const element of [...node.walk()])
      if (/^(?:standby|maintenance)$/.test(element.get('name') ?? '')) element.remove();
  for (const location of sectionEntries(cib, 'constraints', 'rsc_location'))
    for (const rule of location.elements('rule')) liftDates(rule);
}

/** A ban with a date never applies, and any other rule applies at all times. */
function liftDates(rule: Element): void {
  const dates = [...rule.walk()].filter(({ name }) => name === 'date_expression');
  if (dates.length > 0 && rule.get('score')?.startsWith('-')) rule.set('score', '0');
  for (const date of dates) {
    date.parent?.append(new Element('expression', { id: date.id ?? '', attribute: '#uname', operation: 'defined' }));
    date.remove();
  }
}
