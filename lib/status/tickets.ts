import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Ticket } from '../../cib/cluster/model/constraint.js';
import { hashOrder } from '../../cib/order/hash.js';

/** All tickets, in Pacemaker's order. */
export const shownTickets = ({ tickets }: Cluster): Ticket[] =>
  hashOrder(tickets.keys()).flatMap((id) => tickets.get(id) ?? []);
