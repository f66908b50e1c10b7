/** Applies all rules to the description of a cluster's protection. */
import { fencingPlan } from './fencing-plan.js';
import type { ProtectionFinding } from './findings.js';
import { fencingTargets, type Protection } from './protection.js';
import { checkFencing } from './rules/fencing.js';
import { checkSbd } from './rules/sbd.js';
import { checkTimeouts } from './rules/timeouts.js';
import { checkVotes } from './rules/votes.js';

export function judge(protection: Protection): ProtectionFinding[] {
  const { cluster } = protection;
  const targets = cluster.options.fencingEnabled ? fencingTargets(cluster) : [];
  const plans = targets.map(({ name }) => fencingPlan(protection, name));
  const findings = [checkTimeouts, checkFencing, checkSbd, checkVotes].flatMap((rule) => [...rule(protection, plans)]);
  return [...new Map(findings.map((each) => [`${each.node} ${each.text}`, each])).values()];
}
