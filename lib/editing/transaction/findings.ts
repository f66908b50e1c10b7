import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { type Verification, verifyChange } from '../checks/verify.js';
import { withStatus } from '../impact/edits.js';
import type { Edits } from '../workspace/merge.js';
import type { TransactionSettings } from './settings.js';

export const NO_FINDINGS: Verification = { violations: [], findings: [], refusals: [], accepted: true };

export const verificationFailed = (): CibError => new CibError('schema_validation', 'verification failed');

export async function verdictOn(client: CibClient, edits: Edits, settings: TransactionSettings): Promise<Verification> {
  if (settings.checks === 'none') return NO_FINDINGS;
  const isDraft = (client.original ?? client).backend === 'shadow';
  return verifyChange(withoutStatus(edits), client, { ...settings.checks, isDraft }, settings.now());
}

/** Some commands edit a CIB with its status. That must not change the findings; a check that needs it asks the client. */
function withoutStatus(edits: Edits): Edits {
  const { base, cib, renames } = edits;
  if ([base, cib].every((root) => !root.child('status')?.children.length)) return edits;
  const emptied = (root: Element): Element => withStatus(root, new Element('status'));
  return { ...edits, base: emptied(base), cib: emptied(cib), renames };
}
