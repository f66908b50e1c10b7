import { firstOf, groupBy } from '../../../cib/order/lists.js';
import type { CheckFinding } from './finding.js';

const MIN_REPEATS = 3;
const MAX_LISTED = 10;

const SUBJECT = /^([^\s:]+): (.*)$/s;

/** An edit of many objects gives each the same warning. This prints it once, after the list of those objects. */
export function withoutRepeats(findings: readonly CheckFinding[]): CheckFinding[] {
  const keyOf = ({ level, text, hint, serious }: CheckFinding): string | undefined => {
    const problem = level === 'warning' && !serious ? SUBJECT.exec(text)?.[2] : undefined;
    return problem && `${problem}\n${hint}`;
  };
  const groups = groupBy(findings, (finding) => keyOf(finding) ?? '');
  return findings.flatMap((finding) => {
    const key = keyOf(finding);
    const same = (key && groups.get(key)) || [];
    if (same.length < MIN_REPEATS) return finding;
    if (same[0] !== finding) return [];
    const subjects = new Set(same.map(({ text }) => SUBJECT.exec(text)?.[1]));
    return { ...finding, text: `${firstOf([...subjects], MAX_LISTED)}: ${SUBJECT.exec(finding.text)?.[2]}` };
  });
}
