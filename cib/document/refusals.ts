/** The interlock's last refusal on each node, kept in a transient node attribute for the status displays. */
import type { Element } from '../xml/element.js';

export const REFUSAL_ATTRIBUTE = '#interlock-refusal';
export const REFUSAL_PATH = `/cib/status/node_state/transient_attributes/instance_attributes/nvpair[@name='${REFUSAL_ATTRIBUTE}']`;

export interface Refusal {
  /** An operation of the resource, or `unfencing` of the target. */
  readonly action: string;
  readonly resource: string;
  /** Node names. */
  readonly target: string;
  readonly holders: readonly string[];
}

export interface RefusalNotice extends Refusal {
  /** ISO 8601. */
  readonly time: string;
  /** The node that has the attribute: the target, the host of its remote connection, or for an unfencing the DC. */
  readonly node: string;
}

export function describeRefusal({ action, resource, target, holders }: Refusal): string {
  if (action === 'unfencing') return `unfencing of ${target}: ${resource} may still be running there`;
  const role = action === 'promote' ? 'promoted' : 'active';
  return `${action} of ${resource} on ${target}: the resource may still be ${role} on ${holders.join(', ')}`;
}

export const refusalValue = ({ time, node, action, resource, target, holders }: RefusalNotice): string =>
  [time, node, action, resource, target, ...holders].join(' ');

/** @param pairs `nvpair` elements; other attributes are ignored */
export function readRefusals(pairs: Iterable<Element>): RefusalNotice[] {
  return [...pairs].flatMap((pair) => {
    const words = pair.get('name') === REFUSAL_ATTRIBUTE ? (pair.get('value')?.split(' ') ?? []) : [];
    const [time = '', node = '', action = '', resource = '', target = '', ...holders] = words;
    return holders.length > 0 ? [{ time, node, action, resource, target, holders }] : [];
  });
}

export const refusalsIn = (cib: Element): RefusalNotice[] =>
  (cib.child('status')?.elements('node_state') ?? []).flatMap((state) =>
    readRefusals(state.child('transient_attributes')?.walk() ?? []),
  );

export const refusalWarnings = (notices: readonly RefusalNotice[]): string[] =>
  notices.flatMap((notice) => [
    `At ${notice.time} the interlock refused the ${describeRefusal(notice)}`,
    `To clear this notice, run: attrd_updater --node ${notice.node} --name '${REFUSAL_ATTRIBUTE}' --delete`,
  ]);
