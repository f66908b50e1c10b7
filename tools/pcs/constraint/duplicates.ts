import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { indented, plural } from '../output/text.js';
import { skipEvaluation } from '../rules/data.js';
import { constraintsIn } from './data.js';
import { linesById } from './show.js';

/** List the existing duplicates of a new constraint, and report a forceable error. */
export function reportDuplicates({ reports }: PcsContext, cib: Element, ids: readonly string[]): void {
  if (ids.length === 0) return;
  const lines = linesById(constraintsIn(cib, skipEvaluation));
  const duplicateLines = [...lines].filter(([id]) => ids.includes(id)).flatMap(([, text]) => indented(text));
  reports.info(['Duplicate constraints:', ...duplicateLines].join('\n'));
  reports.forceableError(`Duplicate ${plural(ids, 'constraint')} already ${plural(ids, 'exists', 'exist')}`);
}
