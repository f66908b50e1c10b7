import { firstOf, groupBy } from '../../../cib/order/lists.js';
import type { CheckFinding } from './finding.js';

const MIN_REPEATS = 3;
const MAX_LISTED = 10;

/** An edit of many objects gives each the same warning. This prints it once, after the list of those objects. */
export function withoutRepeats<Found extends CheckFinding>(findings: readonly Found[]): Found[] {
  const keyOf = ({ level, parts, hint, serious }: Found): string | undefined =>
    level === 'warning' && !serious && parts ? `${parts[1]}\n${hint}` : undefined;
  const groups = groupBy(findings, (finding) => keyOf(finding) ?? '');
  return findings.flatMap((finding) => {
    const key = keyOf(finding);
    const same = (key && groups.get(key)) || [];
    if (same.length < MIN_REPEATS) return finding;
    if (same[0] !== finding) return [];
    const subjects = new Set(same.map(({ parts }) => parts?.[0]));
    return { ...finding, text: `${firstOf([...subjects], MAX_LISTED)}: ${finding.parts?.[1]}` };
  });
}
