/** Turns a request into edits of the configuration. */
import { MASK } from '../../cib/options/secrets.js';
import { isKnown } from '../../cib/schema/versions.js';
import type { Element } from '../../cib/xml/element.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { validate } from '../../lib/editing/checks.js';
import { restoreSecrets } from '../../lib/editing/edits.js';
import { editedCopy } from '../../lib/editing/impact.js';
import { maskedLine } from '../../lib/editing/objects.js';
import { Configuration } from '../../lib/editing/workspace.js';
import { runOn, wordsOf } from './commands.js';

/**
 * A CIB after pcs has run these lines on it, and their output and warnings.
 * @throws CibError if one fails
 */
export async function editedBy(
  lines: readonly string[],
  base: Element,
  now: () => number,
): Promise<{ cib: Element; remarks: string[] }> {
  const remarks: string[] = [];
  if (lines.length === 0) return { cib: base, remarks };
  const secret = configuredSecrets();
  const cib = await editedView(base, async (file) => {
    for (const line of lines) {
      const printed = await runOn(file, wordsOf(line), now);
      const output = printed.output.split('\n').filter(Boolean);
      remarks.push(...printed.remarks, ...output.map((each) => maskedLine(each, secret)));
    }
  });
  // Forms send secrets back masked, possibly inside a longer value, so restore the originals.
  if (lines.some((line) => MASK.test(line))) restoreSecrets(new Configuration(base), cib.child('configuration') ?? cib);
  return { cib, remarks };
}

/** ACLs can hide an element that a visible one names. Such a view is invalid, so only the daemon can validate edits. */
async function editedView(base: Element, edit: (file: string) => Promise<void>): Promise<Element> {
  const schema = base.get('validate-with');
  if (!isKnown(schema) || (await validate({ cib: base })).length === 0) return editedCopy(base, edit);
  return (await editedCopy(base.clone().set('validate-with', 'none'), edit)).set('validate-with', schema);
}
