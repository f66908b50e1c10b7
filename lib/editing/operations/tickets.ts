import { isTrue } from '../../../cib/options/boolean.js';
import { hashOrder } from '../../../cib/order/hash.js';
import { Element } from '../../../cib/xml/element.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import type { CibClient } from '../../clients/cib/client.js';
import { findElements } from '../../clients/cib/find.js';
import { rejectAsOutdated, retrying } from '../../clients/cib/retry.js';

const grantAdvice = (ticket: string): string =>
  `This command cannot help you verify whether '${ticket}' has been already granted elsewhere.
If you really want to grant '${ticket}' to this site now, and you know what you are doing,
please specify --force.`;

export const revokeAdvice = (ticket: string): string =>
  `Revoking '${ticket}' can trigger the specified 'loss-policy'(s) relating to '${ticket}'.

You can check that with:
crm_ticket --ticket ${ticket} --constraints

Otherwise before revoking '${ticket}', you may want to make '${ticket}'standby with:
crm_ticket --ticket ${ticket} --standby

If you really want to revoke '${ticket}' from this site now, and you know what you are doing,
please specify --force.`;

const statePath = (id: string): string => `/cib/status/tickets/ticket_state[@id=${xpathLiteral(id)}]`;

/** States of a ticket (more than one if the CIB is not valid). */
export const statesOf = (client: CibClient, id: string): Promise<Element[]> => findElements(client, statePath(id));

interface TicketChange {
  readonly ticket: string;
  readonly set: ReadonlyMap<string, string>;
  readonly unset: readonly string[];
  readonly force: boolean;
}

/** @returns the lines of the refusal, if the change needs force */
export async function changeTicket(
  client: CibClient,
  { ticket, set, unset, force }: TicketChange,
  now: Date,
): Promise<string[] | undefined> {
  if (!force && (set.has('granted') || unset.includes('granted'))) {
    const advice = isTrue(set.get('granted')) ? grantAdvice(ticket) : revokeAdvice(ticket);
    return [advice, 'crm_ticket: Ticket modification not allowed without --force'];
  }
  if (set.size > 0) await setTicket(client, ticket, set, Math.floor(now.getTime() / 1000));
  const deleted = unset.filter((name) => !set.has(name));
  if (deleted.length > 0) await unsetTicket(client, ticket, deleted);
  return undefined;
}

/**
 * Set attributes of a ticket's state, which is created if there is none. No other attribute is sent: a stale `granted`
 * would undo a concurrent revocation.
 * @param now seconds since 1970-01-01 UTC, recorded as the time of a grant
 */
async function setTicket(
  client: CibClient,
  id: string,
  attributes: ReadonlyMap<string, string>,
  now: number,
): Promise<void> {
  const stored = await statesOf(client, id);
  const isGranted = isTrue(stored.at(-1)?.get('granted'));
  const state = new Element('ticket_state', { id });
  for (const name of hashOrder(attributes.keys())) {
    const value = attributes.get(name) as string;
    state.set(name, value);
    if (name === 'granted' && !isGranted && isTrue(value)) state.set('last-granted', String(now));
  }
  const input = stored.length > 0 ? state : new Element('status', {}, [new Element('tickets', {}, [state])]);
  await client.call({ operation: 'modify', section: 'status', input });
}

/**
 * Delete attributes of a ticket's state. That replaces the element, so the request matches only the state that was read.
 * @throws CibError `ENXIO` if the ticket has no state
 */
async function unsetTicket(client: CibClient, id: string, names: readonly string[]): Promise<void> {
  await retrying(
    () => client.call({ operation: 'query', xpath: `${statePath(id)}[1]` }),
    async ({ output }) => {
      const input = (output as Element).clone();
      const terms = [...input.attributes()].map(([name, value]) => `[@${name}=${xpathLiteral(value)}]`);
      const xpath = `${statePath(id)}[count(@*)=${terms.length}]${terms.join('')}`;
      for (const name of names) input.unset(name);
      return () => client.call({ operation: 'replace', xpath, input }).catch(rejectAsOutdated);
    },
  );
}

/** Delete all state of a ticket. Returns whether it had any. */
export async function cleanUpTicket(client: CibClient, id: string): Promise<boolean> {
  const states = await statesOf(client, id);
  for (const input of states) await client.call({ operation: 'delete', section: 'status', input });
  return states.length > 0;
}
