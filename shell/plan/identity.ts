/** The plan id: what a reviewer has approved, without what unrelated changes or the time would alter. */
import { createHash } from 'node:crypto';
import { withoutInstance } from '../../cib/cluster/find.js';
import { type Impact, possibleInterruptions } from '../../lib/editing/impact.js';
import type { PlannedChange } from './plan.js';
import type { Preview } from './preview.js';

const ID_LENGTH = 12;

/** A move's lifetime begins with its commit. */
const linesOf = ({ id, lines }: PlannedChange): readonly string[] =>
  /^cli-(?:prefer|ban)-/.test(id) ? lines.map((line) => line.replace(/\bdate lt "[^"]*"/, 'date lt')) : lines;

export const diffKey = ({ changes, schema, status = [] }: Preview): string =>
  JSON.stringify([
    changes.map((each) => [each.change, each.kind, each.id, each.renamedFrom, linesOf(each)]),
    schema,
    status.filter((line) => !/: last-(?:granted|failure-\S+)=/.test(line)).sort(),
  ]);

/** The promotions show whether an instance that stops is the primary. */
export function interruptionKeys(impact: Impact | undefined): string[] {
  const interruptions = impact ? possibleInterruptions(impact) : [];
  const promotions = interruptions.length > 0 ? (impact?.effects ?? []).filter(({ what }) => what === 'Promote') : [];
  return [...interruptions, ...promotions]
    .map((effect) => {
      const { what, subject, from, to, blocked } = effect;
      const when = impact?.effects.includes(effect) && !blocked ? 'now' : 'later';
      return [what, withoutInstance(subject), from, to, when].join(' ');
    })
    .sort();
}

export const planId = (preview: Preview): string =>
  createHash('sha256')
    .update([diffKey(preview), ...interruptionKeys(preview.impact)].join('\n'))
    .digest('hex')
    .slice(0, ID_LENGTH);

export const identified = (preview: Preview): Preview => ({ ...preview, plan_id: planId(preview) });
