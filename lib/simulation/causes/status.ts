/** The differences between the status sections of two CIBs. */
import { isControllerOnline, isMember } from '../../../cib/cluster/node-state.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { groupBy } from '../../../cib/order/lists.js';
import { Element } from '../../../cib/xml/element.js';
import type { Difference, Presence, RecordedOperation } from './difference.js';
import { historyDifferences, isFailureAttribute, type Progress, startedResources } from './history.js';
import { attributesOf, historiesOf, nodeStatesOf, restoreAttribute } from './node-state.js';

export function statusDifferences(before: Element, after: Element): Difference[] {
  const found = [...quorumDifference(before, after), ...ticketDifferences(before, after)];
  const progress: Progress[] = [];
  const earlier = nodeStatesOf(before);
  const later = nodeStatesOf(after);
  const started = new Set([...later].flatMap(([node, state]) => startedResources(earlier.get(node), state)));
  for (const node of new Set([...earlier.keys(), ...later.keys()])) {
    const previous = earlier.get(node);
    const current = later.get(node);
    const presence = presenceOf(current);
    if (!previous || !current || presenceOf(previous) !== presence) {
      const undo: Difference['undo'] = ({ cib }) => restoreNode(cib, node, previous, presence);
      // The state of a remote node is a result of its connection's actions.
      if (isRemote(current ?? previous)) progress.push({ resource: node, operations: [], undo });
      else found.push({ kind: 'membership', node, presence, undo });
      continue;
    }
    found.push(...attributeDifferences(node, previous, current));
    const history = historyDifferences(node, previous, current, started);
    found.push(...history.differences);
    progress.push(...history.progress);
  }
  return [...found, ...byResource(progress)];
}

function restore(parent: Element | undefined, present: Element | undefined, earlier: Element | undefined): void {
  present?.remove();
  if (earlier) parent?.append(earlier.clone());
}

/**
 * Restores a node's earlier state. A node that has left but is not yet fenced keeps its current history, which has
 * newer results.
 */
function restoreNode(cib: Element, node: string, earlier: Element | undefined, presence: Presence): void {
  const present = nodeStatesOf(cib).get(node);
  const state = earlier?.clone();
  const hasLeft = presence === 'lost' || presence === 'down';
  if (hasLeft && historiesOf(present).size > 0) restore(state, state?.child('lrm'), present?.child('lrm'));
  // Pacemaker may save no input between a loss and the node's return. Had the node not returned, it would be fenced by
  // now.
  if (!hasLeft && state && !isRemote(state) && presenceOf(state) === 'lost') {
    state.set('in_ccm', 'false').set('crmd', 'offline').set('join', 'down').set('expected', 'down');
    state.child('lrm')?.remove();
  }
  restore(cib.child('status'), present, state);
}

const isRemote = (state: Element | undefined): boolean => isTrue(state?.get('remote_node'));

/** Each DC writes different timestamps for the same membership, so only the meaning is compared. */
function presenceOf(state: Element | undefined): Presence {
  if (isRemote(state)) return isMember(state) ? 'online' : Number(state?.get('node_fenced')) > 0 ? 'down' : 'lost';
  if (isMember(state) && isControllerOnline(state)) return state?.get('join') === 'member' ? 'online' : 'pending';
  return state?.get('expected') === 'member' ? 'lost' : 'down';
}

function quorumDifference(before: Element, after: Element): Difference[] {
  const previous = isTrue(before.get('have-quorum'));
  const quorate = isTrue(after.get('have-quorum'));
  if (previous === quorate) return [];
  return [{ kind: 'quorum', quorate, undo: ({ cib }) => cib.set('have-quorum', previous ? '1' : '0') }];
}

function ticketDifferences(before: Element, after: Element): Difference[] {
  const ticketsOf = (cib: Element): Map<string, Element> =>
    new Map(
      cib
        .child('status')
        ?.child('tickets')
        ?.elements('ticket_state')
        .map((each) => [each.id ?? '', each]),
    );
  const stateOf = (ticket: Element | undefined) => {
    if (!isTrue(ticket?.get('granted'))) return 'revoked';
    return isTrue(ticket?.get('standby')) ? 'standby' : 'granted';
  };
  const earlier = ticketsOf(before);
  const later = ticketsOf(after);
  return [...new Set([...earlier.keys(), ...later.keys()])].flatMap((ticket): Difference[] => {
    const state = stateOf(later.get(ticket));
    if (state === stateOf(earlier.get(ticket))) return [];
    const undo: Difference['undo'] = ({ cib }) => {
      const status = cib.child('status');
      restore(
        status?.child('tickets') ?? status?.append(new Element('tickets')),
        ticketsOf(cib).get(ticket),
        earlier.get(ticket),
      );
    };
    return [{ kind: 'ticket', ticket, state, undo }];
  });
}

function attributeDifferences(node: string, before: Element, after: Element): Difference[] {
  const earlier = attributesOf(before);
  const later = attributesOf(after);
  return [...new Set([...earlier.keys(), ...later.keys()])].flatMap((name): Difference[] => {
    const value = later.get(name)?.get('value');
    if (isFailureAttribute(name) || value === earlier.get(name)?.get('value')) return [];
    return [{ kind: 'attribute', node, name, value, undo: ({ cib }) => restoreAttribute(cib, node, name, before) }];
  });
}

/** Groups results by resource, because undoing half of a move would leave a resource on two nodes, or on none. */
function byResource(progress: readonly Progress[]): Difference[] {
  return [...groupBy(progress, ({ resource }) => resource)].map(([resource, parts]) => ({
    kind: 'progress',
    resource,
    operations: parts.flatMap(({ operations }): readonly RecordedOperation[] => operations),
    undo(copy) {
      for (const { undo } of parts) undo(copy);
    },
  }));
}
