import type { LogFinding } from '../../../cib/result/finding.js';
import type { RuleContext } from '../../../cib/rules/context.js';
import { evaluateCondition } from '../../../cib/rules/rule.js';
import type { RuleResult } from '../../../cib/rules/status.js';
import { formatDate } from '../../../cib/time/format.js';
import { parseDate } from '../../../cib/time/parse.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { NOW } from '../time/clock.js';

export interface Judged {
  /** The outcome, or for a faulty condition the code of its error. */
  readonly status: RuleResult | string;
  readonly nextChange: string | undefined;
  readonly findings: readonly LogFinding[];
}

/** Judge a condition, by default on 2031-06-18 (a Wednesday, in week 25) at 10:30:45 UTC. */
export function judge(xml: string, given: Partial<RuleContext> = {}, when = '2031-06-18 10:30:45Z'): Judged {
  const findings: LogFinding[] = [];
  const context = {
    now: parseDate(when, NOW),
    clock: NOW,
    report: (found: LogFinding) => findings.push(found),
    ...given,
  };
  const { status, nextChange } = evaluateCondition(parseXml(xml), context);
  return {
    status: typeof status === 'string' ? status : status.code,
    nextChange: nextChange && formatDate(nextChange, { zone: true }),
    findings,
  };
}
