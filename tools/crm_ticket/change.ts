import { isTrue } from '../../cib/options/boolean.js';
import { hashOrder } from '../../cib/order/hash.js';
import { CibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { findElements } from '../../lib/clients/cib/find.js';
import { rejectAsOutdated, retrying } from '../../lib/clients/cib/retry.js';
import type { Ticket } from './ticket.js';

/** The change needs --force. */
export class Unsafe extends Error {}

const statePath = (id: string): string => `/cib/status/tickets/ticket_state[@id=${xpathLiteral(id)}]`;

/** States of a ticket (more than one if the CIB is not valid). */
export const statesOf = (client: CibClient, id: string): Promise<Element[]> => findElements(client, statePath(id));

/**
 * Set attributes of a ticket's state, which is created if there is none. No other attribute is sent: a stale `granted`
 * would undo a concurrent revocation.
 * @param now seconds since 1970-01-01 UTC, recorded as the time of a grant
 */
export async function setTicket(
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
export async function unsetTicket(client: CibClient, id: string, names: readonly string[]): Promise<void> {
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

/**
 * Delete all state of a ticket. Returns whether it had any.
 * @throws Unsafe if it is granted, without force; CibError `ENXIO` if it is not known, without force
 */
export async function cleanUpTicket(
  client: CibClient,
  id: string,
  ticket: Ticket | undefined,
  force: boolean,
): Promise<boolean> {
  if (!force && !ticket) throw new CibError('ENXIO');
  if (!force && ticket?.granted) throw new Unsafe();
  const states = await statesOf(client, id);
  for (const input of states) await client.call({ operation: 'delete', section: 'status', input });
  return states.length > 0;
}
