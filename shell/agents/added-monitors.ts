/** Gives the primitive of a typed statement the monitor without which the cluster would not notice its crash. */

import { millisecondsOf, resourceView } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { advisedMonitors } from '../../lib/agents/advise.js';
import { currentRole } from '../../lib/agents/metadata.js';
import { findAgent } from '../../lib/agents/read.js';
import { makeId } from '../../lib/editing/objects.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import type { Session } from '../session.js';
import type { Monitor } from '../syntax/monitor.js';
import { roleName, vocabularyOf } from '../syntax/vocabulary.js';

/** The id of an added monitor ends in this, after its interval. */
const MARK = '-advised';

/** A monitor whose interval was edited since has become the user's. */
const isAdded = (op: Element): boolean => op.id?.endsWith(`-monitor-${op.get('interval')}${MARK}`) === true;

const isForPrimary = (role: string | undefined): boolean => currentRole(role ?? '') === 'Promoted';

/** The added monitors that a new one replaces: that of its role, and one with its interval. */
export const replacedMonitors = (primitive: Element, { role, interval }: Monitor): Element[] =>
  resourceView(primitive)
    .operations.filter((op) => op.isOwn && isAdded(op.element))
    .filter(
      (op) =>
        op.intervalMs === millisecondsOf(interval) ||
        (role !== 'Stopped' && isForPrimary(op.role) === isForPrimary(role)),
    )
    .map(({ element }) => element);

export const monitorsText = (monitors: readonly Element[]): string =>
  monitors
    .map((op) => `op monitor interval=${op.get('interval')}${op.has('role') ? ` role=${op.get('role')}` : ''}`)
    .join(' ');

/**
 * Adds the advised monitors to a parsed primitive that has none. A disabled one says that the user wants none, and a
 * list of operations that other resources share stays as it is.
 * @returns the added operations
 */
export async function addMonitors(primitive: Element, session: Session, workspace: Workspace): Promise<Element[]> {
  const preferences = await session.preferences();
  if (!preferences.isOn('core.safe_operations') || preferences.isOn('core.has_ra_advised_op')) return [];
  const { agent, isFenceDevice, operations, template } = resourceView(primitive, workspace.cib);
  const hasOwn = operations.some(
    ({ name, intervalMs, isEnabled }) => name === 'monitor' && (intervalMs > 0 || !isEnabled),
  );
  const isShared = [primitive, template].some((owner) => owner?.child('operations')?.has('id-ref'));
  const metadata = agent && !hasOwn && !isShared && !isFenceDevice ? await findAgent(agent, session.env) : undefined;
  const vocabulary = vocabularyOf(workspace.cib.get('validate-with'));
  return (metadata ? advisedMonitors(metadata) : []).map(({ interval, role }) => {
    const op = new Element('op', { name: 'monitor', interval, ...(role && { role: roleName(role, vocabulary) }) });
    const marked = `${makeId(op, primitive.id ?? '', new Set())}${MARK}`;
    const isTaken = workspace.cib.some(({ id, parent }) => id === marked && parent?.parent?.id !== primitive.id);
    if (!isTaken) op.set('id', marked);
    return (primitive.child('operations') ?? primitive.append(new Element('operations'))).append(op);
  });
}
