/** The result of a dry run: what its commands did to the copies, and what the cluster would do about it. */
import { isSameConfiguration } from '../../cib/merge/configuration.js';
import { diff } from '../../cib/patch/diff.js';
import { writePatchset } from '../../cib/patch/patchset.js';
import { CibError } from '../../cib/result/error.js';
import type { PreviewClient } from '../../lib/clients/cib/preview.js';
import { mayBeOutdated } from '../../lib/clients/cib/retry.js';
import { type Impact, predictEdits } from '../../lib/editing/impact.js';
import { readCurrent, writeOver } from '../../lib/editing/workspace.js';
import { impactOfCopy } from '../levels/cib/present.js';
import { exposureFinder, warnIfRestricted } from '../levels/schedule.js';
import { secretNames } from '../levels/secrets.js';
import { planOf } from '../plan/plan.js';
import { PREVIEW, type Preview } from '../plan/preview.js';
import { type LineResult, show } from '../run.js';
import type { Session } from '../session.js';
import { statusChanges } from './status-changes.js';

/** @param result of the commands @returns the same, or a failure if the original CIB would refuse the change */
export async function reportDryRun(session: Session, result: LineResult): Promise<LineResult> {
  const { previews } = session;
  if (!previews?.hasRun) return result;
  previews.hasRun = false;
  session.line = 0;
  if (session.answer) session.answer.ran = true;
  const changed = [...previews.copies].filter(
    ([, { base, cib }]) => base.get('epoch') !== cib.get('epoch') || statusChanges(base, cib).length > 0,
  );
  if (changed.length === 0 && !result.ok) return result;
  // If a copy was edited and then committed, the cluster's changes say it all.
  const [shadow = '', copy] = changed.find(([name]) => name === '') ?? changed[0] ?? [];
  const refusal = copy && (await refusalOf(copy));
  await show(session, PREVIEW, { value: copy ? await previewOf(session, copy, shadow) : { changes: [] } });
  if (refusal) session.say('error', `the change would be refused: ${refusal.located}`);
  session.narrate('Dry run: nothing was changed.\n');
  return refusal ? { ...result, ok: false, status: 1 } : result;
}

async function previewOf(session: Session, copy: PreviewClient, shadow: string): Promise<Preview> {
  const { base, cib } = copy;
  const secret = await secretNames(session);
  const status = statusChanges(base, cib, secret);
  await warnIfRestricted(session, copy);
  const schema = cib.get('validate-with');
  const impact: Impact =
    (shadow === '' ? undefined : await impactOfCopy(session, { cib }, shadow)) ??
    (await predictEdits({ base, cib }, copy, session.now().getTime(), exposureFinder(session)));
  return {
    changes: await planOf(base, cib, secret),
    ...(status.length > 0 && { status }),
    ...(schema !== undefined && schema !== base.get('validate-with') && { schema }),
    ...(shadow !== '' && { shadow }),
    impact,
  };
}

/** Only the original knows the user's rights. */
async function refusalOf({ original, base, cib, wasForced }: PreviewClient): Promise<CibError | undefined> {
  const options = { dryRun: true, withoutQuorum: wasForced };
  try {
    const current = await readCurrent(original);
    if (isSameConfiguration(base, current.cib))
      await writeOver(original, current, { cib, renames: [] }, { call: options });
    const changes = diff(base, cib, { ignoreVersion: true }).changes.filter(({ path }) =>
      path.startsWith('/cib/status'),
    );
    if (changes.length > 0) await original.call({ operation: 'patch', input: writePatchset({ changes }), options });
    return undefined;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return mayBeOutdated(error) ? undefined : error;
  }
}
