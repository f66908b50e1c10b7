/** Keeps `cib-push` from reverting the changes that were made after the file's export. */

import { resolve } from 'node:path';
import { configurationOf, isSameConfiguration } from '../../../cib/merge/configuration.js';
import { withoutStaleHolds } from '../../../cib/merge/holds.js';
import { mergeThreeWay } from '../../../cib/merge/merge.js';
import { versionOf } from '../../../cib/patch/patchset.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { sectionIn } from '../../../cib/view/view.js';
import { Element, equal } from '../../../cib/xml/element.js';
import { liveSource } from '../../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../../lib/command/crm-conf.js';
import { baseOfExport, readJournal, revisionIn } from '../../../lib/editing/journal.js';
import { conflictText, readCurrent } from '../../../lib/editing/workspace.js';
import { hostNameOf } from '../../../lib/os/lab.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { pushRemovalPolicy } from '../resource/removal.js';

/** The journal records a push under this name. */
export const pushedName = ({ env }: PcsContext, file: string): string => `${hostNameOf(env)}:${resolve(file)}`;

/** The base with the file's version of the scope. */
function editedBy(base: Element, file: Element, scope = 'configuration'): Element {
  const cib = configurationOf(base).clone();
  const configuration = cib.child('configuration') as Element;
  if (scope === 'configuration') {
    configuration.remove();
    cib.append((file.child('configuration') ?? file).clone());
  } else {
    const old = sectionIn(cib, scope);
    const position = old && configuration.children.indexOf(old);
    old?.remove();
    const section = sectionIn(file, scope);
    if (section) configuration.insert(section.clone(), position ?? configuration.children.length);
  }
  cib.append(new Element('status'));
  return cib;
}

/**
 * Merges a file's edits with the cluster's later changes.
 * @param exported the CIB of which the file is an edited section, or only its root
 * @returns false if the file can replace the configuration: nothing has changed since its export, or that is unknown
 * @throws Refused
 */
export async function mergePushed(
  context: PcsContext,
  file: Element,
  name: string,
  scope: string | undefined,
  exported?: Element,
): Promise<boolean> {
  const client = await context.cib().catch(ignoreCibError);
  if (!client || !liveSource(client) || !(exported ?? file.child('configuration'))) return false;
  const journal = await readJournal(client, { configuration: true }).catch(ignoreCibError);
  const base = exported?.child('configuration')
    ? exported
    : journal && (await baseOfExport(journal, exported ?? file, name).catch(ignoreCibError));
  if (!journal || !base || isSameConfiguration(base, editedBy(base, journal.cib, scope))) return false;
  const [fileAdmin, fileEpoch] = versionOf(file, [0, 0, 0]);
  const [admin, epoch] = versionOf(journal.cib, [0, 0, 0]);
  // Pacemaker's rules refuse an older CIB, and let one with a higher admin_epoch win.
  if (scope === undefined && (fileAdmin !== admin || fileEpoch < epoch)) return false;
  const cib = withoutStaleHolds(editedBy(base, file, scope), journal.cib);
  if (scope === undefined && file.has('validate-with')) cib.set('validate-with', file.get('validate-with') as string);
  if (isSameConfiguration(withoutStaleHolds(base, journal.cib), cib)) {
    context.reports.forceableError(
      `The file has no new edits, so pushing it would only revert the changes since revision ${revisionIn(base)}`,
    );
    context.reports.check();
    return false;
  }
  try {
    await context.write({ base, cib, shadow: name }, pushRemovalPolicy(context));
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new Refused(['unable to push cib', error.located, ...error.details].join('\n'));
  }
  context.reports.info(`Merged with the changes since revision ${revisionIn(base)}`);
  return true;
}

/**
 * A patch from an outdated original can overwrite a later change of the same value, or add an element a second time.
 * @param original the file of `diff-against`
 * @returns the cluster's configuration, and that with the file's edits; undefined if the file's own patch must do
 * @throws Refused for a conflict, unless forced
 */
export async function rebased(
  context: PcsContext,
  original: Element,
  file: Element,
): Promise<Record<'before' | 'after', Element> | undefined> {
  const client = await context.cib().catch(ignoreCibError);
  if (!client || !liveSource(client) || ![original, file].every((each) => each.child('configuration')))
    return undefined;
  const current = await readCurrent(client).catch(ignoreCibError);
  if (!current) return undefined;
  const base = editedBy(original, original);
  const versions = { base, mine: editedBy(original, file), theirs: editedBy(original, current.cib) };
  const { cib, conflicts } = mergeThreeWay(versions, { resolve: () => 'mine' });
  if (conflicts.length > 0) {
    const lines = conflicts.map((conflict) => `\n  ${conflictText(conflict, configuredSecrets())}`);
    context.reports.forceableError(`The file conflicts with later changes:${lines.join('')}\nNothing was pushed`);
    context.reports.check();
  }
  const statusOf = (each: Element): Element => each.child('status') ?? new Element('status');
  const isMergeable =
    equal(statusOf(original), statusOf(file)) && file.get('validate-with') === original.get('validate-with');
  if (!isMergeable || isSameConfiguration(base, versions.mine) || isSameConfiguration(base, versions.theirs))
    return undefined;
  return { before: current.cib, after: editedBy(current.cib, cib) };
}
