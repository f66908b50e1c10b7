/** The readiness check as a pure function from the CIB and the nodes' facts to findings. */

import type { Trial } from '../../cib/document/trial.js';
import type { Element } from '../../cib/xml/element.js';
import { checkAgents, checkAlertAgents, checkDrill } from './checks/agents.js';
import { checkNames, checkVersions } from './checks/consistency.js';
import { checkFailover } from './checks/failover.js';
import { checkFencing } from './checks/fencing.js';
import { checkLinks } from './checks/links.js';
import { checkOperations } from './checks/operations.js';
import { checkOrderings } from './checks/orderings.js';
import { checkPermissions } from './checks/permissions.js';
import { checkCorosyncOnly, checkQuorum } from './checks/quorum.js';
import { checkReplicas } from './checks/replicas.js';
import { checkSessions } from './checks/sessions.js';
import { checkTimeouts } from './checks/timeouts.js';
import { checkTrials } from './checks/trial.js';
import { checkWaits } from './checks/waits.js';
import { finding, type HealthFinding } from './codes.js';
import type { NodeFacts } from './facts.js';
import { type Survey, survey } from './survey.js';

function* checkCoverage({ facts }: Survey): Iterable<HealthFinding> {
  for (const { node, gaps } of facts.values()) {
    for (const { subject, reason } of gaps)
      yield finding('not-checked', `cannot check ${subject}: ${reason}`, { node });
  }
}

const CHECKS = [
  checkCoverage,
  checkTimeouts,
  checkOperations,
  checkFencing,
  checkQuorum,
  checkCorosyncOnly,
  checkWaits,
  checkLinks,
  checkAgents,
  checkAlertAgents,
  checkSessions,
  checkDrill,
  checkVersions,
  checkNames,
  checkPermissions,
  checkOrderings,
  checkReplicas,
  checkFailover,
];

export function assess(cib: Element, nodes: readonly NodeFacts[], now: number, trial?: Trial): HealthFinding[] {
  const input = survey(cib, nodes, now);
  const findings = [...CHECKS.flatMap((check) => [...check(input)]), ...checkTrials(input.cluster, trial)];
  // Clone instances, and nodes that share a device, lead to the same finding.
  return [...new Map(findings.map((each) => [`${each.node} ${each.text}`, each])).values()];
}
