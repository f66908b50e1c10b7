import type { Element } from '../../../cib/xml/element.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { joinOutputs } from '../output/text.js';
import { localRunner, localServices } from '../system/services.js';
import { restartOptions, runCrmResource, runTool } from '../system/tool.js';
import { requireBoothResources, siteAddress } from './cluster.js';
import { hasTicket } from './config.js';
import { installedName } from './configure.js';
import { boothFiles, readBooth } from './files.js';

/** Commands that control the booth service and its tickets. */

/** `pcs booth start`, `stop`, `enable` and `disable` */
export const service =
  (verb: 'start' | 'stop' | 'enable' | 'disable') =>
  async (context: PcsContext): Promise<void> => {
    const unit = `booth@${installedName(context)}`;
    await localServices(context)[verb](undefined, unit);
    const done = { start: 'started', stop: 'stopped', enable: 'enabled', disable: 'disabled' }[verb];
    context.reports.info(`${unit} ${done}`);
  };

/** The exit status of `booth status` on a node that does not run booth. */
const NOT_RUNNING = 7;

/** `pcs booth status` */
export async function status(context: PcsContext): Promise<PcsResult> {
  const name = installedName(context);
  const runner = localRunner(context);
  const querySection = async (title: string, args: readonly string[], problem: string): Promise<string[]> => {
    const { status: code, stdout, stderr } = await runner.run(undefined, ['booth', ...args, '-c', name]);
    if (code !== 0 && code !== NOT_RUNNING) throw new Refused(`${problem}: ${joinOutputs(stderr, stdout)}`);
    return stdout === '' ? [] : [title, stdout];
  };
  const daemon = await querySection('DAEMON STATUS:', ['status'], 'unable to get status of booth daemon');
  const tickets = await querySection('TICKETS:', ['list'], 'unable to get status of booth tickets');
  const peers = await querySection('PEERS:', ['peers'], 'unable to get status of booth peers');
  return { text: () => [...tickets, ...peers, ...daemon] };
}

/** `pcs booth ticket grant` and `revoke`. They go through booth, so that all sites agree. */
export const grantOrRevoke =
  (operation: 'grant' | 'revoke') =>
  async (words: readonly string[], context: PcsContext): Promise<void> => {
    const [ticket, named] = words;
    if (ticket === undefined || words.length > 2) throw new CommandLineError();
    const name = installedName(context);
    // By default booth picks the address closest to this host's, which may be another site's.
    const site = named ?? (await siteAddress(context));
    const argv = ['booth', operation, '-s', site, '-c', name, ticket];
    const { status: code, stdout, stderr } = await localRunner(context).run(undefined, argv);
    if (code === 0) return;
    throw new Refused(
      `unable to ${operation} booth ticket '${ticket}' for site '${site}', reason: ${joinOutputs(stderr, stdout)}`,
    );
  };

/** `pcs booth ticket standby` and `unstandby` */
export const setStandby =
  (operation: 'standby' | 'unstandby') =>
  async (words: readonly string[], context: PcsContext): Promise<void> => {
    const [ticket] = words;
    if (ticket === undefined || words.length > 1) throw new CommandLineError();
    await checkTicketExists(context, ticket);
    await changeState(context, ticket, operation);
  };

async function ticketStates(context: PcsContext): Promise<readonly Element[]> {
  const cib = (await (await context.cib()).call({ operation: 'query' })).output;
  return cib?.child('status')?.child('tickets')?.elements('ticket_state') ?? [];
}

async function checkTicketExists(context: PcsContext, ticket: string): Promise<void> {
  if ((await ticketStates(context)).some(({ id }) => id === ticket)) return;
  context.reports.fatal(`Unable to find ticket '${ticket}' in CIB`);
}

async function changeState(context: PcsContext, ticket: string, operation: 'standby' | 'unstandby'): Promise<void> {
  const state = operation === 'standby' ? 'standby' : 'active';
  context.reports.info(`Changing state of ticket '${ticket}' to ${state}`);
  await runCrmTicket(context, ticket, operation, operation === 'standby' ? '--standby' : '--activate');
}

async function runCrmTicket(context: PcsContext, ticket: string, operation: string, option: string): Promise<void> {
  const { status: code, output, errorOutput } = await runTool(context, 'crm_ticket', [option, '--ticket', ticket]);
  if (code === 0) return;
  throw new Refused(`unable to ${operation} booth ticket '${ticket}', reason: ${joinOutputs(errorOutput, output)}`);
}

/** `pcs booth ticket cleanup`. The ticket is put in standby first, so that its loss does not fence nodes. */
export async function cleanup([named, ...others]: readonly string[], context: PcsContext): Promise<void> {
  if (others.length > 0) throw new CommandLineError();
  if (named !== undefined) await checkTicketExists(context, named);
  for (const ticket of named === undefined ? await removedTickets(context) : [named]) {
    await changeState(context, ticket, 'standby');
    context.reports.info(`Cleaning up ticket '${ticket}' from CIB`);
    await runCrmTicket(context, ticket, 'cleanup', '--cleanup');
  }
}

/** The instance's tickets that are in the CIB, but no longer in its configuration. */
async function removedTickets(context: PcsContext): Promise<string[]> {
  const files = boothFiles(context);
  const lines = readBooth(files);
  const own = (await ticketStates(context)).filter((state) => state.get('booth-cfg-name') === files.name);
  return own.map(({ id = '' }) => id).filter((ticket) => !hasTicket(lines, ticket));
}

/** `pcs booth restart` */
export async function restart(context: PcsContext): Promise<void> {
  installedName(context);
  const { cib } = await context.workspace();
  for (const { id = '' } of requireBoothResources(context, cib)) {
    await runCrmResource(
      context,
      [...restartOptions(context), '--resource', id],
      `Unable to restart resource '${id}':`,
    );
  }
}
