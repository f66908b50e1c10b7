import { emptyCib } from '../../../cib/document/empty.js';
import { describePatchset } from '../../../cib/patch/describe.js';
import { diff } from '../../../cib/patch/diff.js';
import { documentClient } from '../../../lib/clients/cib/document.js';
import { PreviewClient } from '../../../lib/clients/cib/preview.js';
import { restrictionWarning } from '../../../lib/clients/cib/restricted.js';
import { configuredSecrets } from '../../../lib/command/crm-conf.js';
import { argumentMask } from '../../../lib/command/input-secrets.js';
import { impactText } from '../../../lib/editing/impact.js';
import { maskedPatch } from '../../../lib/editing/objects.js';
import { Transaction } from '../../../lib/editing/transaction.js';
import type { Edits } from '../../../lib/editing/workspace.js';
import { exposureFinder } from '../../../lib/prediction/exposure.js';
import type { Answer, PcsCommand } from './command.js';
import type { PcsContext } from './context.js';

function describe({ base, cib }: Edits): string[] {
  const { changes } = diff(base, cib, { ignoreVersion: true });
  return describePatchset(maskedPatch({ changes }, configuredSecrets()));
}

/** Run a command on a copy of the CIB, then show what it changed there and what the cluster would do. */
export async function dryRun(command: PcsCommand, words: readonly string[], context: PcsContext): Promise<Answer> {
  const now = (): Date => context.world.now();
  const original = context.isFileMissing ? documentClient(emptyCib(), now().getTime()) : await context.cib();
  const copy = await PreviewClient.of(original, now);
  const answer = (await command.run(words, context.onCopy(copy))) ?? undefined;
  const settings = { now, findExposures: exposureFinder({ env: context.env, now, cib: async () => original }) };
  const { diff: lines = [], impact, warnings, refusal } = await Transaction.planPreview(copy, settings, describe);
  const partial = impact && (await restrictionWarning(original, context.env));
  for (const text of warnings.concat(partial ?? [])) context.reports.warning(text);
  if (refusal) context.reports.error(`The change would be refused: ${refusal.message}`);
  else if (lines.length === 0) return answer ?? { text: () => ['Nothing would be changed.'] };
  const plan = impact ? ['Planned changes:', ...lines.map((line) => `  ${line}`), impactText(impact).trimEnd()] : [];
  // A mistyped command can store a password where no name marks it as one.
  return { text: () => plan.map(argumentMask(context.world.argv)), exit: refusal ? 1 : 0 };
}
