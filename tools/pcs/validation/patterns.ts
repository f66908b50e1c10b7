import { posixPattern } from '../../../cib/posix/pattern.js';
import type { Reports } from '../output/reports.js';

/** The schema accepts any text as a pattern, and an invalid one matches nothing. */
export function warnIfInvalidPattern(reports: Reports, pattern: string | undefined): void {
  if (pattern !== undefined && !posixPattern(pattern)) {
    reports.warning(`Invalid pattern '${pattern}' matches nothing: expected a POSIX extended regular expression`);
  }
}
