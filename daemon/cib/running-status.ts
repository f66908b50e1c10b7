/** Keeps the status of a running partition whose configuration has lost a round. */
import { adoptPartition } from '../../cib/document/partition.js';
import { Element } from '../../cib/xml/element.js';

/** Changes `winner` in place. All replicas must get the same result, so this is part of the protocol. */
export function adoptStatus(winner: Element, running: Element): void {
  adoptPartition(winner, running);
  winner.child('status')?.remove();
  winner.append(running.child('status')?.clone() ?? new Element('status'));
}
