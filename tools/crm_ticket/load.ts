import { CibError, fromSystemError } from '../../cib/result/error.js';
import { compareSchemas, firstOfLatestSeries } from '../../cib/schema/versions.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { findElements } from '../../lib/clients/cib/find.js';
import { type Ticket, ticketsOf } from './ticket.js';

/**
 * Read the tickets. Only their states and constraints are queried, unless the CIB needs a schema upgrade.
 * @throws CibError `cib_corrupt` or `transform_failed` if it cannot be upgraded
 */
export async function loadTickets(
  client: CibClient,
  warn: (line: string) => void,
): Promise<ReadonlyMap<string, Ticket>> {
  const { output: root } = await client.call({ operation: 'query', options: { noChildren: true } });
  const schema = root?.get('validate-with');
  if (schema === undefined || schema === 'none' || compareSchemas(schema, firstOfLatestSeries()) < 0) {
    const { output: cib } = await client.call({ operation: 'query' });
    return upgradedTickets(cib, warn);
  }
  const states = await findElements(client, '/cib/status/tickets/ticket_state');
  const constraints = await findElements(client, '/cib/configuration/constraints/rsc_ticket');
  return ticketsOf(states, constraints);
}

/** Upgrade a whole CIB, and read its tickets. */
async function upgradedTickets(
  cib: Element | undefined,
  warn: (line: string) => void,
): Promise<ReadonlyMap<string, Ticket>> {
  if (!cib) throw new CibError('cib_corrupt');
  const [{ upgradeConfigured }, { remarkText }] = await Promise.all([
    import('../../cib/upgrade/configured.js'),
    import('../../cib/upgrade/report.js'),
  ]);
  const { root } = await upgradeConfigured(cib, {
    onStep(step) {
      const text = remarkText(step).trimEnd();
      if (text !== '') warn(text);
    },
  });
  return ticketsOf(
    root.child('status')?.child('tickets')?.elements('ticket_state') ?? [],
    root.child('configuration')?.child('constraints')?.elements('rsc_ticket') ?? [],
  );
}

export async function ticketsInFile(file: string, warn: (line: string) => void): Promise<ReadonlyMap<string, Ticket>> {
  const { readText } = await import('../../lib/os/fs/text.js');
  const { parseDocument } = await import('../../cib/xml/parse.js');
  let text: string;
  try {
    text = await readText(file);
  } catch (error) {
    throw fromSystemError(error);
  }
  return upgradedTickets(parseDocument(text), warn);
}
