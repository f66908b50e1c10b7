/**
 * The tools send their own requests, as Pacemaker's do. Verifying one reads the whole configuration, so that happens only
 * for a user at a terminal, and while the cluster has an unfinished copy.
 */
import type { Request } from '../cib/operations/request.js';
import { isChange } from '../cib/operations/table.js';
import { CibError, ignoreCibError } from '../cib/result/error.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import { findElements } from '../lib/clients/cib/find.js';
import { withCall } from '../lib/clients/cib/forced.js';
import type { Context } from '../lib/command/context.js';
import type { FindingCode } from '../lib/editing/checks.js';

export interface WriteChecks {
  /** For a tool that edits resources or constraints: whether such an edit is refused, or only warned of. */
  readonly unfinishedCopy?: 'refuse' | 'warn';
  readonly warnsOfSideEffects: boolean;
}

const SIDE_EFFECTS: readonly FindingCode[] = ['side-effect', 'side-effect-restart', 'order-left-behind'];

async function hasUnfinishedCopy(client: CibClient): Promise<boolean> {
  if (client.backend !== 'live') return false;
  const xpath = "/cib/configuration/constraints/rsc_location[@resource-discovery='never']";
  const bans = (await findElements(client, xpath, true).catch(ignoreCibError)) ?? [];
  if (bans.length === 0) return false;
  const { isGuardId } = await import('../lib/editing/edits.js');
  return bans.some(({ id }) => isGuardId(id));
}

async function check(client: CibClient, request: Request, context: Context, checks: WriteChecks): Promise<void> {
  const codes = [
    ...(checks.warnsOfSideEffects && context.terminal ? SIDE_EFFECTS : []),
    ...(checks.unfinishedCopy && (await hasUnfinishedCopy(client)) ? ['copy-unfinished'] : []),
  ];
  if (codes.length === 0) return;
  const { findingsOfRequest } = await import('../lib/editing/transaction.js');
  const all = await findingsOfRequest(client, request, context.env, () => context.now());
  const findings = all.filter(({ code }) => codes.includes(code));
  const refusal = checks.unfinishedCopy === 'refuse' && findings.find(({ code }) => code === 'copy-unfinished');
  if (refusal) {
    context.warn(`${context.program}: ${refusal.text} (--force overrides this)\n`);
    throw new CibError('EPERM', refusal.text);
  }
  for (const { text } of findings) context.warn(`${context.program}: warning: ${text}\n`);
}

/** Inside crm or pcs, the client verifies each request already. */
export function withCheckedWrites(context: Context, checks: WriteChecks): Context {
  const cib = async (): Promise<CibClient> => {
    const client = await context.cib();
    if (client.verifies) return client;
    return withCall(client, async (request) => {
      if (isChange(request.operation) && request.section !== 'status') await check(client, request, context, checks);
      return client.call(request);
    });
  };
  return { ...context, cib };
}
