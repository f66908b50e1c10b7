/** Keeps the status of a running partition whose configuration has lost a round. */
import { adoptPartition } from '../../cib/document/partition.js';
import type { Request } from '../../cib/operations/request.js';
import { Element } from '../../cib/xml/element.js';

/** Changes `winner` in place. All replicas must get the same result, so this is part of the protocol. */
export function adoptStatus(winner: Element, running: Element): void {
  adoptPartition(winner, running);
  winner.child('status')?.remove();
  winner.append(statusOf(running));
}

/**
 * Writes a status back, in a form that every release performs. It fails if a ticket has been written since, so a late
 * delivery cannot undo a revocation.
 */
export const restoreStatusRequest = (running: Element): Request => ({
  operation: 'replace',
  xpath: '/cib/status[not(tickets)]',
  input: statusOf(running),
  origin: { user: 'root', client: 'cluster', command: 'keep the status of the running partition' },
});

const statusOf = (cib: Element): Element => cib.child('status')?.clone() ?? new Element('status');
