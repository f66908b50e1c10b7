import type { Element } from '../../../cib/xml/element.js';
import { USE_FORCE } from '../../../lib/pcsd/report-text.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { indented, plural, titled } from '../output/text.js';
import { skipEvaluation } from '../rules/data.js';
import { constraintsIn } from './data.js';
import { duplicateKey } from './duplicate-keys.js';
import { linesById } from './show.js';

/** List the existing duplicates of a new constraint, and report a forceable error. */
export function reportDuplicates({ reports }: PcsContext, cib: Element, duplicates: readonly Element[]): void {
  const ids = duplicates.map(({ id = '' }) => id);
  if (ids.length === 0) return;
  const lines = linesById(constraintsIn(cib, skipEvaluation));
  const duplicateLines = [...lines].filter(([id]) => ids.includes(id)).flatMap(([, text]) => indented(text));
  reports.info(['Duplicate constraints:', ...duplicateLines].join('\n'));
  reports.forceableError(`Duplicate ${plural(ids, 'constraint')} already ${plural(ids, 'exists', 'exist')}`);
}

export function duplicatesOf(section: Element, created: Element): Element[] {
  const key = duplicateKey(created);
  return section.elements(created.name).filter((other) => duplicateKey(other) === key);
}

/**
 * Like `reportDuplicates`, with the message of pcs's older commands.
 * @throws Refused unless --force is given
 */
export function refuseDuplicates(context: PcsContext, lines: readonly string[]): void {
  if (lines.length === 0 || context.has('force')) return;
  throw new Refused(titled(`duplicate constraint already exists, ${USE_FORCE}`, lines).join('\n'));
}
