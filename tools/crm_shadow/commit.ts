import { isSameConfiguration } from '../../cib/merge/configuration.js';
import { writePatchset } from '../../cib/patch/patchset.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { CommandResult } from '../../lib/command/command.js';
import { overrideOf } from '../../lib/command/override.js';
import type { Verification } from '../../lib/editing/checks.js';
import { EXIT_CHANGES, hasImpact, impactText } from '../../lib/editing/impact.js';
import { Branch, mergeOf, replacementBy, type Shadow } from '../../lib/editing/shadow.js';
import type { Plan, Transaction, TransactionSettings } from '../../lib/editing/transaction.js';
import { replacing } from '../../lib/editing/workspace.js';
import { refuseFindings } from '../gated.js';

import { isForced } from './options.js';
import { failWith, forceRequired, type Run, type Value } from './run.js';

export async function commit(run: Run): Promise<CommandResult<Value>> {
  if (run.args.has('dry-run')) return plan(run);
  if (run.args.has('merge') || run.args.has('if-plan')) return commitVerified(run);
  if (!run.args.has('force')) {
    const result = forceRequired(run, 'The commit command overwrites the active cluster configuration', 'cluster');
    // A script that works on CIB files gets exactly Pacemaker's message.
    if (run.context.env['CIB_file'] && !run.context.terminal) return result;
    const advice = "To commit only the copy's edits and keep everyone else's changes, use --merge instead.";
    return { ...result, errors: [...(result.errors ?? []), advice] };
  }
  run.mustExist();
  const fail = failWith(`Could not commit shadow instance '${run.instance}' to the CIB`);
  const { Conflicting } = await import('../../lib/editing/workspace.js');
  const { warnings } = await run.withRealCib(async (client) => {
    const shadow = await run.readWithBase();
    const verified = async (verdict: Verification): Promise<void> => {
      await refuseFindings(verdict, run.context, undefined);
      // On files, it is as silent as Pacemaker's.
      if (client.backend === 'live')
        for (const { text } of verdict.findings) run.context.warn(`${run.context.program}: warning: ${text}\n`);
    };
    return replacement(run, client, shadow)
      .then((transaction) => transaction.commit({ verified }))
      .catch((error: unknown) => {
        if (error instanceof Conflicting) run.context.warn(error.details.map((line) => `${line}\n`).join(''));
        return fail(error);
      });
  });
  return committed(run, warnings);
}

const settingsFor = ({ context, args, instance }: Run, checks: TransactionSettings['checks']): TransactionSettings => ({
  now: () => context.now(),
  env: context.env,
  ifPlan: args.value('if-plan'),
  checks,
  acceptsErrors: isForced(args),
  removal: { waiter: context },
  advice: `Resolve the conflicts with: crm cib rebase ${instance}`,
});

/** Pacemaker's scripts have no other commit than with --force, so that does not mean to revert a colleague's change. */
async function mergedByForce(shadow: Shadow, client: CibClient): Promise<Branch | undefined> {
  const isUsable = client.backend === 'live' && !shadow.damage && shadow.cib.child('configuration');
  const branch = isUsable ? await Branch.open(shadow, client) : undefined;
  return branch?.isBackup ? undefined : branch;
}

async function replacement(run: Run, client: CibClient, shadow: Shadow): Promise<Transaction> {
  const { Transaction } = await import('../../lib/editing/transaction.js');
  const { toolChecks } = await import('../../lib/editing/checks.js');
  const checks = toolChecks(run.context.env, client.backend === 'live' ? 'push' : 'file');
  const isWhole = run.args.has('all');
  const branch = isWhole ? undefined : await mergedByForce(shadow, client);
  const change = branch ? mergeOf(branch) : await replacementBy(shadow, client, isWhole);
  return new Transaction(client, change, settingsFor(run, checks));
}

/** The commit that the options select; without --force, a merge. */
async function verifiedCommit(run: Run, client: CibClient): Promise<Transaction> {
  const [{ Transaction }, { defaultChecks }] = await Promise.all([
    import('../../lib/editing/transaction.js'),
    import('../../lib/editing/checks.js'),
  ]);
  const shadow = await run.readWithBase();
  const { env } = run.context;
  if (run.args.has('force') && !run.args.has('merge')) return replacement(run, client, shadow);
  return new Transaction(client, mergeOf(await Branch.require(shadow, client)), settingsFor(run, defaultChecks(env)));
}

async function commitVerified(run: Run): Promise<CommandResult<Value>> {
  run.mustExist();
  const { isRefused, PlanRefused } = await import('../../lib/editing/transaction.js');
  let lines: string[] = [];
  try {
    const { warnings } = await run.withRealCib(async (client) =>
      (await verifiedCommit(run, client)).commit({
        verified(verdict) {
          const { violations, findings, refusals } = verdict;
          lines = [...violations, ...findings].map(({ text }) => text);
          if (!isRefused(verdict, isForced(run.args))) return;
          const advice = refusals.length > 0 ? `; ${overrideOf(refusals)} commits anyway` : '';
          throw new CibError('schema_validation', `Verification failed${advice}`, {}, lines);
        },
        planned(impact) {
          if (hasImpact(impact)) run.context.warn(impactText(impact));
        },
      }),
    );
    return committed(run, [...lines, ...warnings]);
  } catch (error) {
    if (!(error instanceof PlanRefused)) throw error;
    return {
      value: await planValue(run, error.plan),
      exit: 'ERROR',
      errors: [`${run.context.program}: ${error.message}`],
    };
  }
}

async function planValue({ instance }: Run, { diff, impact, id }: Plan): Promise<Value> {
  const { diffLines } = await import('../../lib/editing/transaction.js');
  const lines = diffLines(diff);
  const identified = { shows: 'diff', instance, ...(id && { plan_id: id }) } as const;
  if (!diff || lines.length === 0) return { ...identified, diff: ['Nothing to change.'] };
  return {
    ...identified,
    diff: lines,
    patchset: serializePretty(writePatchset(diff.patch())),
    ...(impact && { actions: impactText(impact).trimEnd(), impact }),
  };
}

async function plan(run: Run): Promise<CommandResult<Value>> {
  run.mustExist();
  const { context } = run;
  const { errorOf, planIdText } = await import('../../lib/editing/transaction.js');
  const planned = await run.withRealCib(async (client) => (await verifiedCommit(run, client)).plan());
  const { verdict, warnings, id } = planned;
  committed(run, [...warnings, ...[...verdict.violations, ...verdict.findings].map(({ text }) => text)]);
  const refusal = planned.refusal ?? planned.objection;
  const error = refusal && errorOf(refusal);
  const errors = error && [`${context.program}: the commit would be refused: ${error.message}`, ...error.details];
  const value = await planValue(run, planned);
  if (value.patchset === undefined) return errors ? { exit: 'ERROR', errors } : { value };
  if (id && context.format === 'text') context.warn(planIdText(id, '--if-plan'));
  return errors ? { value, exit: 'ERROR', errors } : { value, exit: EXIT_CHANGES };
}

function committed({ context }: Run, warnings: readonly string[]): CommandResult<Value> {
  for (const warning of warnings) context.warn(`${context.program}: warning: ${warning}\n`);
  return { value: { shows: 'nothing' } };
}

/** The CIB after a commit of the copy, if that is merged. The copy wins a conflict, which the commit would refuse. */
export async function afterMerge(run: Run, client: CibClient, current: Element): Promise<Element | undefined> {
  const branch = client.backend === 'live' ? await mergedByForce(await run.readWithBase(), client) : undefined;
  if (!branch) return undefined;
  for (const line of await branch.reconciler({}).conflicts(current))
    run.context.warn(`${run.context.program}: warning: conflict in ${line}\n`);
  const { cib } = await branch.reconciler({ prefer: 'mine' }).merge(current);
  if (isSameConfiguration(current, cib)) return current;
  const root = replacing(current, cib).cib.set('epoch', String(Number(current.get('epoch')) + 1));
  const schema = cib.get('validate-with');
  return (schema === undefined ? root : root.set('validate-with', schema)).set('num_updates', '0');
}
