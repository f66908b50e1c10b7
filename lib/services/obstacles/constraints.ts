/** Locks, location constraints and tickets. The scores have the words of the first two. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Ticket } from '../../../cib/cluster/model/constraint.js';
import { primitivesOf, withAncestors } from '../../../cib/cluster/model/relations.js';
import { missingTickets } from '../../../cib/cluster/placement/services.js';
import { isBan, isRelocation, MOVE_PREFIX, UNFINISHED_SUFFIX } from '../../../cib/references/relocation.js';
import { sectionEntries, sectionIn } from '../../../cib/view/view.js';
import { bansOf } from '../bans.js';
import { absenceOf, afterRepair, byHand, type Edit, idOf, removeLocation } from './edits.js';
import { type Row, row, type Scopes } from './row.js';

const LOCK = row('resource', ({ resource: { lockNode } }) => (lockNode ? [{ lockNode }] : []), {
  kind: 'lock',
  settings: ['shutdown-lock'],
  label: ({ lockNode }) => ['lock', lockNode.name],
  excuse: ({ lockNode }) => ({ text: absenceOf(lockNode).text }),
  lift: (copy, { lockNode }) => absenceOf(lockNode).apply(copy),
});

/** A constraint of the configuration is a protection, so nothing ends it. */
const BAN = row('resource', ({ resource }) => resource.locations.flatMap(bansOf).map((ban) => ({ ban })), {
  kind: 'location',
  label: ({ ban }) => [ban.isOfPromotion ? 'ban-promoted' : 'ban', ban.node],
});

/** The location constraints whose id says which program has left them. */
const leftBy =
  (matches: (id: string) => boolean) =>
  ({ resource }: Scopes['resource']) =>
    resource.locations.flatMap(({ id, constraint = id, nodes }) =>
      matches(constraint) ? { id: constraint, nodes } : [],
    );

const ownerOf = ({ cib }: Cluster, id: string): string | undefined =>
  sectionIn(cib, 'constraints')?.child('rsc_location', id)?.get('rsc');

const leftover = (id: string, origin: string, resource: string) =>
  ({
    code: 'leftover-constraint',
    text: `${id}, left by ${origin}, still restricts ${resource}`,
    name: id,
    fix: { kind: 'delete-constraint', id },
  }) as const;

const clearRelocations = (resource: string): Edit => ({
  text: `clear the moves and bans of ${resource}`,
  corrections: [{ kind: 'clear', resource }],
  apply({ cib }) {
    for (const each of sectionEntries(cib, 'constraints'))
      if (isRelocation(each) && each.get('rsc') === resource) each.remove();
  },
});

/** An expired one applies to no node. */
const RELOCATION = row(
  'resource',
  leftBy((id) => isRelocation({ id })),
  {
    kind: 'location',
    label: ({ id, nodes: [first] }) =>
      id.startsWith(MOVE_PREFIX) && first && first.score > 0 && ['move', first.node.name],
    excuse: ({ id }) => isBan({ id }) && { text: `the ban ${id} exists` },
    finding: ({ id, nodes, resource }) => nodes.length > 0 && leftover(id, 'a move or ban', idOf(resource)),
    lift: (copy, { id }) => removeLocation(id).apply(copy),
    end: ({ cluster, id, resource }) => clearRelocations(ownerOf(cluster, id) ?? idOf(resource)),
  },
);

const PATCH_BAN = row(
  'resource',
  leftBy((id) => id.startsWith('cluster-patch-ban-')),
  {
    kind: 'location',
    finding: ({ id, nodes, resource }) => nodes.length > 0 && leftover(id, 'a patch run', idOf(resource)),
    end: ({ id }) => removeLocation(id),
  },
);

const UNFINISHED_COPY = row(
  'resource',
  leftBy((id) => id.endsWith(UNFINISHED_SUFFIX)),
  {
    kind: 'location',
    excuse: ({ id }) => ({ text: `the ban ${id} exists` }),
    end: ({ id, resource }) => afterRepair(`give the copy ${idOf(resource)} parameters of its own`, removeLocation(id)),
  },
);

/** It keeps an outdated replica from being promoted. */
const DRBD_FENCE = row(
  'resource',
  leftBy((id) => id.startsWith('drbd-fence-')),
  {
    kind: 'location',
    end: ({ id }) => byHand(`let DRBD resynchronise, after which its handler removes ${id}`, removeLocation(id).apply),
  },
);

const knownTickets = ({ cib }: Cluster): string[] =>
  (cib.child('status')?.child('tickets')?.elements('ticket_state') ?? []).flatMap(({ id }) => id ?? []);

const isKnown = (cluster: Cluster, { id }: Ticket): boolean => knownTickets(cluster).includes(id);

const ticketText = ({ id, granted }: Ticket): string => `ticket ${id} is ${granted ? 'in standby' : 'not granted'}`;

/** The booth instance that may manage a ticket. It would not learn of a grant by hand, and could grant it elsewhere. */
function boothOf(cluster: Cluster, { attributes }: Ticket): string | undefined {
  const isUsed = attributes.has('term') || primitivesOf(cluster).some(({ agent }) => agent.type === 'booth-site');
  return attributes.get('booth-cfg-name') ?? (isUsed ? 'booth' : undefined);
}

/** Granting a ticket does not end its standby. */
function enableTicket(cluster: Cluster, state: Ticket): Edit {
  const { id: ticket, granted, standby } = state;
  const others = isKnown(cluster, state) ? '' : knownTickets(cluster).join(' or ');
  const spelling = others && `that ${ticket} is not a misspelling of ${others}, and `;
  return afterRepair(!granted && `make sure ${spelling}that no other site has the ticket ${ticket}`, {
    text: `${[!granted && 'grant', standby && 'activate'].filter(Boolean).join(' and ')} the ticket ${ticket}`,
    corrections: [
      ...(granted ? [] : [{ kind: 'grant', ticket, booth: boothOf(cluster, state) } as const]),
      ...(standby ? [{ kind: 'activate', ticket } as const] : []),
    ],
    apply(copy) {
      copy.setTicket(ticket, 'granted', true);
      copy.setTicket(ticket, 'standby', false);
    },
  });
}

const TICKET = row(
  'resource',
  ({ resource }) => [...withAncestors(resource)].flatMap(missingTickets).map(({ id, ticket }) => ({ id, ticket })),
  {
    kind: 'ticket',
    setBy: ({ id }) => id,
    text: ({ cluster, id, ticket }) =>
      `${ticketText(ticket)} (constraint ${id})${isKnown(cluster, ticket) ? '' : ', and this cluster has never had it'}`,
    label: ({ ticket }) => ['ticket', ticket.id],
    // A name that the cluster has never had may be mistyped.
    excuse: ({ cluster, ticket }) => ({
      text: ticketText(ticket),
      defersStart: true,
      isForNew: !isKnown(cluster, ticket),
    }),
    end: ({ cluster, ticket }) => enableTicket(cluster, ticket),
  },
);

export const CONSTRAINTS: readonly Row[] = [LOCK, BAN, RELOCATION, PATCH_BAN, UNFINISHED_COPY, DRBD_FENCE, TICKET];
