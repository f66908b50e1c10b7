import { CibError, fromSystemError, isUnreadableInput } from '../../cib/result/error.js';
import { remarkText } from '../../cib/upgrade/report.js';
import type { UpgradeStep } from '../../cib/upgrade/step.js';
import { Element } from '../../cib/xml/element.js';
import { parseDocument } from '../../cib/xml/parse.js';
import type { Context } from '../../lib/command/context.js';
import { readText } from '../../lib/os/fs/text.js';

/** Where the CIB to simulate comes from. */
export type InputSource = { readonly kind: 'live' | 'pipe' } | { readonly kind: 'file'; readonly file: string };

/**
 * The CIB of a source, ready for the scheduler: upgraded, valid, with a status.
 * @throws CibError if it is unreadable or invalid
 */
export async function readInput(source: InputSource, context: Context): Promise<Element> {
  const root = await read(source, context);
  if (!root.child('status')) root.append(new Element('status'));
  return prepare(root, context);
}

async function read(source: InputSource, context: Context): Promise<Element> {
  if (source.kind === 'live') {
    const client = await context.cib();
    const { output } = await client.call({ operation: 'query' });
    if (!output) throw new CibError('bad_input', undefined);
    // A cluster that was restored from a scheduler input keeps that input's date.
    if (client.backend === 'live') output.unset('execution-date');
    return output;
  }
  try {
    return parseDocument(source.kind === 'file' ? await readText(source.file) : await context.stdin());
  } catch (error) {
    const fault = fromSystemError(error);
    if (isUnreadableInput(fault)) throw fault;
    throw new CibError('bad_input', `Could not read input XML: ${new CibError('bad_input').message}`, fault.place);
  }
}

/** Upgrades a CIB to the latest major schema version, and validates it. */
export async function prepare(root: Element, context: Context): Promise<Element> {
  const { upgradeConfigured } = await import('../../cib/upgrade/configured.js');
  const steps: UpgradeStep[] = [];
  let upgraded: Element;
  try {
    ({ root: upgraded } = await upgradeConfigured(root, { forOurDaemons: true, onStep: (step) => steps.push(step) }));
  } finally {
    if (steps.length > 0) {
      const { reportUpgrade } = await import('../../lib/command/upgrade-report.js');
      for (const step of steps) {
        if (step.kind === 'notice' || step.kind === 'change') context.warn(remarkText(step));
        else if (step.kind === 'invalid') context.warn(`${step.finding.message}\n`);
        else reportUpgrade([step], context);
      }
    }
  }
  const { validateConfigured } = await import('../../cib/schema/validate.js');
  const findings = await validateConfigured(upgraded);
  for (const { message } of findings) context.warn(`${message}\n`);
  if (findings.length > 0) throw new CibError('schema_validation');
  return upgraded;
}
