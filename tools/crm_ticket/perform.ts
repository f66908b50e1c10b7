import type { ExitName } from '../../cib/result/codes.js';
import { CibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { sanitizeId } from '../../cib/xml/name.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';
import { Failure } from '../../lib/attributes/client.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { findElements } from '../../lib/clients/cib/find.js';
import type { CommandResult } from '../../lib/command/command.js';
import type { Context } from '../../lib/command/context.js';
import { changeTicket, cleanUpTicket, revokeAdvice, statesOf } from '../../lib/editing/operations.js';
import { loadTickets, ticketsInFile } from './load.js';
import type { TicketStyle } from './render.js';
import type { Ticket } from './ticket.js';

export interface TicketRequest {
  /** Absent for a change of ticket attributes. */
  readonly command?: 'info' | 'details' | 'raw' | 'query-xml' | 'constraints' | 'get-attr' | 'cleanup' | undefined;
  readonly ticket?: string | undefined;
  /** The attribute for --get-attr, and its default value. */
  readonly attribute?: string | undefined;
  readonly default?: string | undefined;
  /** Read the tickets from this CIB. */
  readonly file?: string | undefined;
  readonly force: boolean;
  readonly set: ReadonlyMap<string, string>;
  readonly unset: readonly string[];
  /** An unpaired -S or -v. */
  readonly unpaired: { readonly name: string | undefined; readonly value: string | undefined };
}

export type TicketOutput =
  | { readonly shows: 'tickets'; readonly style: TicketStyle; readonly tickets: readonly Ticket[] }
  | { readonly shows: 'states'; readonly note?: string; readonly state: Element }
  | { readonly shows: 'constraints'; readonly constraints: readonly Element[] }
  | { readonly shows: 'attribute'; readonly ticket: string; readonly name: string; readonly value: string }
  | { readonly shows: 'note'; readonly note: string };

interface Job {
  readonly request: TicketRequest;
  readonly client: CibClient;
  readonly context: Context;
  readonly tickets: ReadonlyMap<string, Ticket>;
  fail(exit: ExitName, message: string): Failure;
}

/** @throws Failure, or CibError for errors without a specific message */
export async function performTicket(
  request: TicketRequest,
  client: CibClient,
  context: Context,
): Promise<CommandResult<TicketOutput>> {
  const fail = (exit: ExitName, message: string) => new Failure({ exit, errors: [`${context.program}: ${message}`] });
  const job: Job = { request, client, context, fail, tickets: await load(request, client, context, fail) };
  switch (request.command) {
    case 'info':
    case 'details':
    case 'raw':
      return list(job, request.command);
    case 'query-xml':
      return showStates(job);
    case 'constraints':
      return showConstraints(job);
    case 'get-attr':
      return showAttribute(job);
    case 'cleanup':
      return cleanUp(job);
    default:
      return change(job);
  }
}

async function load(
  { file }: TicketRequest,
  client: CibClient,
  { warn }: Context,
  fail: Job['fail'],
): Promise<ReadonlyMap<string, Ticket>> {
  const warnLine = (line: string) => warn(`${line}\n`);
  try {
    return file === undefined ? await loadTickets(client, warnLine) : await ticketsInFile(file, warnLine);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    if (error.code === 'transform_failed') warnLine(error.message);
    throw fail('CONFIG', 'Could not update local CIB to latest schema version');
  }
}

function list({ request, tickets, fail }: Job, style: TicketStyle): CommandResult<TicketOutput> {
  if (request.ticket === undefined) return { value: { shows: 'tickets', style, tickets: [...tickets.values()] } };
  const ticket = tickets.get(request.ticket);
  if (!ticket) throw fail('NOSUCH', `No such ticket '${request.ticket}'`);
  return { value: { shows: 'tickets', style, tickets: [ticket] } };
}

async function showStates({ request: { ticket }, client, fail }: Job): Promise<CommandResult<TicketOutput>> {
  const found =
    ticket === undefined ? await findElements(client, '/cib/status/tickets') : await statesOf(client, ticket);
  const [state, ...more] = found;
  if (!state) throw fail('NOSUCH', 'Could not query ticket XML: No such device or address');
  if (more.length === 0) return { value: { shows: 'states', state } };
  const note = `Multiple ticket_states match ticket=${ticket}`;
  return { value: { shows: 'states', note, state: new Element('xpath-query', {}, found) } };
}

async function showConstraints({ request: { ticket }, client, fail }: Job): Promise<CommandResult<TicketOutput>> {
  const which = ticket === undefined ? '' : `[@ticket=${xpathLiteral(ticket)}]`;
  const constraints = await findElements(client, `/cib/configuration/constraints/rsc_ticket${which}`);
  if (constraints.length > 0) return { value: { shows: 'constraints', constraints } };
  throw fail('NOSUCH', 'Could not show ticket constraints: No such device or address');
}

function showAttribute({ request, tickets, fail }: Job): CommandResult<TicketOutput> {
  const { ticket, attribute: name = '' } = request;
  if (ticket === undefined) throw fail('NOSUCH', 'Must supply ticket ID with -t');
  const value = tickets.get(ticket)?.state.get(name) ?? request.default;
  return value === undefined ? { exit: 'NOSUCH' } : { value: { shows: 'attribute', ticket, name, value } };
}

async function cleanUp(job: Job): Promise<CommandResult<TicketOutput>> {
  const { client, tickets, fail } = job;
  const { ticket, force } = job.request;
  if (ticket === undefined) throw fail('USAGE', 'Must supply ticket ID with -t');
  const known = tickets.get(ticket);
  if (!force && known?.granted) return { exit: 'INSUFFICIENT_PRIV', errors: [revokeAdvice(ticket)] };
  try {
    if (!force && !known) throw new CibError('ENXIO');
    return (await cleanUpTicket(client, ticket)) ? { value: { shows: 'note', note: `Cleaned up ${ticket}` } } : {};
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const message =
      error.code === 'ENXIO' ? `No such ticket '${ticket}'` : `Could not clean up ticket: ${error.message}`;
    throw fail(error.rc.exit, message);
  }
}

async function change(job: Job): Promise<CommandResult<TicketOutput>> {
  const { request, client, context, fail } = job;
  const { set, unset, unpaired } = request;
  if (set.size === 0 && unset.length === 0) throw usageFailure(job);
  const { ticket } = request;
  if (ticket === undefined) throw fail('USAGE', 'Must supply ticket ID with -t');
  if (unpaired.value !== undefined) throw fail('USAGE', `Must supply attribute name with -S for -v ${unpaired.value}`);
  if (unpaired.name !== undefined) throw fail('USAGE', 'Must supply attribute value with -v for -S (null)');
  const names = [...set.keys(), ...unset];
  const invalid = names.find((name) => name === 'id' || name === '' || name.includes(':') || sanitizeId(name) !== name);
  if (invalid !== undefined)
    throw fail('USAGE', `Invalid attribute name '${invalid}': expected an XML name other than 'id'`);
  const refusal = await changeTicket(client, { ...request, ticket }, context.now()).catch((error: unknown) => {
    throw error instanceof CibError ? fail(error.rc.exit, `Could not modify ticket: ${error.rc.description}`) : error;
  });
  return refusal ? { exit: 'UNSAFE', errors: refusal } : {};
}

/** The usage error for a command line without a complete command. */
function usageFailure({ request: { ticket, unpaired }, fail }: Job): Failure {
  if (!unpaired.name) return fail('USAGE', 'Must supply a command');
  if (ticket === undefined) return fail('USAGE', 'Must supply ticket ID with -t');
  return fail('USAGE', `Must supply value with -v for -S ${unpaired.name}`);
}
