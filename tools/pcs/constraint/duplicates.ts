import { actionsOf, constraintView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { USE_FORCE } from '../../../lib/pcsd/report-text.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { indented, plural, titled } from '../output/text.js';
import { skipEvaluation } from '../rules/data.js';
import { currentRole } from '../validation/schema.js';
import { linesOf } from './show.js';

function comparedParts(element: Element): unknown[] {
  const constraint = constraintView(element);
  const { kind, dependent, primary, sets, pattern, node } = constraint;
  const ticket = element.get('ticket');
  if (sets.length > 0) return [sets.map(({ members }) => members), ticket];
  if (kind === 'order') return [primary.id, dependent.id, ...actionsOf(constraint)];
  if (kind === 'ticket') return [ticket, dependent.id, currentRole(dependent.role ?? '')];
  if (kind === 'location') return [dependent.id, pattern, node];
  return [dependent, primary].map(({ id, role }) => [id, currentRole(role || 'Started')]);
}

/** Constraints with the same key are duplicates. The key of a location does not cover its rules. */
export const duplicateKey = (constraint: Element): string =>
  JSON.stringify([constraint.name, ...comparedParts(constraint)]);

/** List the existing duplicates of a new constraint, and report a forceable error. */
export function reportDuplicates({ reports }: PcsContext, duplicates: readonly Element[]): void {
  if (duplicates.length === 0) return;
  const lines = duplicates.flatMap((each) => linesOf(constraintView(each), { ids: true, evaluate: skipEvaluation }));
  reports.info(['Duplicate constraints:', ...indented(lines)].join('\n'));
  reports.forceableError(
    `Duplicate ${plural(duplicates, 'constraint')} already ${plural(duplicates, 'exists', 'exist')}`,
  );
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
