/**
 * Checks the changes of the low-level tools before they are sent. The checks that can refuse a change are "the gate".
 * See docs/design/transaction.md.
 */

import type { Request } from '../cib/operations/request.js';
import { isChange } from '../cib/operations/table.js';
import { CibError, ignoreCibError } from '../cib/result/error.js';
import type { Attributes } from '../lib/clients/attributes/attributes.js';
import type { CibClient, Reply } from '../lib/clients/cib/client.js';
import { findElements } from '../lib/clients/cib/find.js';
import { withCall } from '../lib/clients/cib/forced.js';
import { isAtStake } from '../lib/clients/cib/stake.js';
import type { Context } from '../lib/command/context.js';
import type { Verification, WriterKind } from '../lib/editing/checks.js';
import { UsageError } from '../lib/os/arguments/parse.js';
import { isPlain } from './plain-requests.js';

export interface GateOptions {
  /** Whether `--force` was given. Undefined if the command requires it, or gives it another meaning. */
  readonly force: boolean | undefined;
  /** The tool reports them itself. */
  readonly omitsSideEffects?: boolean;
  /** The tool writes no resources or constraints. */
  readonly keepsResources?: boolean;
}

/** The cluster waits for an agent or a handler of DRBD, so they must never wait for the cluster. */
export const isAgent = ({ env }: Context): boolean => Boolean(env['OCF_RESOURCE_INSTANCE'] || env['DRBD_RESOURCE']);

/** The tools would report the gate's error as a bug. */
async function checkOverridesOf(context: Context): Promise<void> {
  if (!context.env['CIB_override'] || isAgent(context)) return;
  const problem = (await import('../lib/editing/checks.js')).overrideProblem(context.env);
  if (problem !== undefined) throw new UsageError(problem);
}

/** A `push` is always verified. A `routine` write comes from an agent, or is simple and can do no harm at present. */
async function writerOf(client: CibClient, request: Request, context: Context): Promise<WriterKind> {
  if (client.backend !== 'live') return 'file';
  if (isAgent(context)) return 'routine';
  return (await isPlain(request)) && !(await isAtStake(client)) ? 'routine' : 'push';
}

/** Whether a copied resource still has the ban that keeps it from being probed and started. */
async function hasUnfinishedCopy(client: CibClient): Promise<boolean> {
  const xpath = "/cib/configuration/constraints/rsc_location[@resource-discovery='never']";
  const bans = (await findElements(client, xpath, true).catch(ignoreCibError)) ?? [];
  if (bans.length === 0) return false;
  const { isGuardId } = await import('../lib/editing/edits.js');
  return bans.some(({ id }) => isGuardId(id));
}

/** @throws CibError if the findings refuse the request */
export async function refuseFindings({ refusals }: Verification, context: Context, force: boolean | undefined) {
  const { acceptanceOf, standing } = await import('../lib/editing/checks.js');
  const [first, ...others] = standing(refusals, force);
  if (!first) return;
  for (const each of [first, ...others]) context.warn(`${context.program}: ${each.text} (${acceptanceOf([each])})\n`);
  throw new CibError('EPERM', first.text);
}

function warnOf({ violations, findings }: Verification, writer: WriterKind, context: Context, options: GateOptions) {
  // The request will fail, so it has none of these effects.
  for (const { code, text } of violations.length > 0 ? [] : findings) {
    // The tools warn of a value themselves, also where nothing is verified. A file may get its fence devices later.
    if (code === 'value-invalid' || (code === 'fence-device-missing' && writer === 'file')) continue;
    if (!options.omitsSideEffects || !code.startsWith('side-effect'))
      context.warn(`${context.program}: warning: ${text}\n`);
  }
}

async function send(client: CibClient, request: Request, context: Context, options: GateOptions): Promise<Reply> {
  if (!isChange(request.operation)) return client.call(request);
  await checkOverridesOf(context);
  const writer = await writerOf(client, request, context);
  const isVerified =
    writer === 'push' ||
    (request.section !== 'status' &&
      (context.terminal || (writer === 'routine' && !options.keepsResources && (await hasUnfinishedCopy(client)))));
  if (!isVerified) return client.call(request);
  const [{ commitRequest }, { toolChecks }] = await Promise.all([
    import('../lib/editing/transaction.js'),
    import('../lib/editing/checks.js'),
  ]);
  const { env } = context;
  const { force } = options;
  const removal = { waiter: context, force: force === true, sparesRemaining: true };
  const settings = {
    now: () => context.now(),
    env,
    checks: { ...toolChecks(env, writer), erases: request.operation === 'erase' },
    acceptsErrors: force,
    removal: writer === 'push' ? removal : undefined,
  };
  return commitRequest(client, request, settings, {
    async verified(verdict) {
      await refuseFindings(verdict, context, force);
      warnOf(verdict, writer, context, options);
    },
  }).catch((error: unknown) => {
    // The tools print only the description of a code.
    if (error instanceof CibError && error.code === 'EBUSY') context.warn(`${context.program}: ${error.message}\n`);
    throw error;
  });
}

/** Inside crm or pcs, the client has their gate already. */
export const gatedClient = (client: CibClient, context: Context, options: GateOptions): CibClient =>
  client.verifies ? client : withCall(client, (request) => send(client, request, context, options), { verifies: true });

/** The attribute manager writes the status, so its updates count too. */
async function gatedAttributes(context: Context): Promise<Attributes> {
  const attributes = await context.attributes();
  if (isAgent(context)) return attributes;
  const update: Attributes['update'] = async (updates, wait) => {
    const client = await context.cib().catch(ignoreCibError);
    if (client?.backend === 'live' && (await isAtStake(client)))
      await (await import('./gated-updates.js')).refuseUpdates(client, updates, context);
    return attributes.update(updates, wait);
  };
  return Object.assign(Object.create(attributes), { update });
}

export const gated = (context: Context, options: GateOptions): Context => ({
  ...context,
  async cib() {
    await checkOverridesOf(context);
    return gatedClient(await context.cib(), context, options);
  },
  attributes: () => gatedAttributes(context),
});
