/** Leads the requests of the low-level tools through the gate. See docs/design/transaction.md. */
import type { Request } from '../cib/operations/request.js';
import { isChange } from '../cib/operations/table.js';
import { CibError, ignoreCibError } from '../cib/result/error.js';
import type { CibClient, Reply } from '../lib/clients/cib/client.js';
import { findElements } from '../lib/clients/cib/find.js';
import { withCall } from '../lib/clients/cib/forced.js';
import type { Context } from '../lib/command/context.js';
import type { Verification, WriterKind } from '../lib/editing/checks.js';
import { isRoutine } from './routine-requests.js';

export interface GateOptions {
  readonly force: boolean;
  /** The tool knows that its request is routine, which the request's form may not show. */
  readonly isRoutine?: boolean;
  /** The tool reports them itself. */
  readonly omitsSideEffects?: boolean;
  /** The tool writes no resources or constraints. */
  readonly keepsResources?: boolean;
}

async function writerOf(
  client: CibClient,
  request: Request,
  { env }: Context,
  options: GateOptions,
): Promise<WriterKind> {
  if (client.backend !== 'live') return 'file';
  // The cluster waits for an agent or a handler of DRBD, so they must never wait for the cluster.
  const isAgent = Boolean(env['OCF_RESOURCE_INSTANCE'] || env['DRBD_RESOURCE']);
  return isAgent || options.isRoutine || (await isRoutine(request)) ? 'routine' : 'tool';
}

async function hasUnfinishedCopy(client: CibClient): Promise<boolean> {
  const xpath = "/cib/configuration/constraints/rsc_location[@resource-discovery='never']";
  const bans = (await findElements(client, xpath, true).catch(ignoreCibError)) ?? [];
  if (bans.length === 0) return false;
  const { isGuardId } = await import('../lib/editing/edits.js');
  return bans.some(({ id }) => isGuardId(id));
}

/** @throws CibError if the findings refuse the request */
function report(
  { violations, findings, refusals }: Verification,
  writer: WriterKind,
  context: Context,
  options: GateOptions,
): void {
  const { program } = context;
  if (refusals[0] && !options.force) {
    for (const { text } of refusals) context.warn(`${program}: ${text} (--force overrides this)\n`);
    throw new CibError('EPERM', refusals[0].text);
  }
  // The request will fail, so it has none of these effects.
  for (const { code, text } of violations.length > 0 ? [] : findings) {
    // The tools warn of a value themselves, also where nothing is verified. A file may get its fence devices later.
    if (code === 'value-invalid' || (code === 'fence-device-missing' && writer === 'file')) continue;
    if (!options.omitsSideEffects || !code.startsWith('side-effect')) context.warn(`${program}: warning: ${text}\n`);
  }
}

async function send(client: CibClient, request: Request, context: Context, options: GateOptions): Promise<Reply> {
  if (!isChange(request.operation) || request.section === 'status') return client.call(request);
  const writer = await writerOf(client, request, context, options);
  const isVerified =
    writer === 'tool' ||
    context.terminal ||
    (writer === 'routine' && !options.keepsResources && (await hasUnfinishedCopy(client)));
  if (!isVerified) return client.call(request);
  const [{ commitRequest }, { toolChecks }] = await Promise.all([
    import('../lib/editing/transaction.js'),
    import('../lib/editing/checks.js'),
  ]);
  const { env } = context;
  const settings = {
    now: () => context.now(),
    env,
    checks: toolChecks(env, writer),
    acceptsErrors: options.force,
    // As in Pacemaker, a resource that does not stop is no reason to refuse.
    removal: writer === 'tool' ? { waiter: context, force: true, sparesRemaining: true } : undefined,
  };
  return commitRequest(client, request, settings, { verified: (verdict) => report(verdict, writer, context, options) });
}

/** Inside crm or pcs, the client has their gate already. */
export const gatedClient = (client: CibClient, context: Context, options: GateOptions): CibClient =>
  client.verifies ? client : withCall(client, (request) => send(client, request, context, options), { verifies: true });

export const gated = (context: Context, options: GateOptions): Context => ({
  ...context,
  cib: async () => gatedClient(await context.cib(), context, options),
});
