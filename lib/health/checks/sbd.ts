/** Checks that sbd monitors each node whose fencing relies on it. */
import { exemptedNodes, WATCHER_REMEDY } from '../../../cib/options/self-fencing.js';
import { type FencingPlan, usesSbd } from '../../protection/fencing-plan.js';
import { onNode } from '../../protection/fixes.js';
import { membersOf } from '../../protection/protection.js';
import { finding, type HealthFinding } from '../codes.js';
import type { SbdFacts } from '../facts.js';
import type { Survey } from '../survey.js';

export function* checkSbd(survey: Survey, plan: FencingPlan): Iterable<HealthFinding> {
  const { target: node, levels, watchdog } = plan;
  const sbd = survey.facts.get(node)?.sbd;
  const reliesOnSbd = watchdog !== undefined || levels.flat().some(({ device }) => usesSbd(device));
  if (exemptedNodes(survey.cluster.cib, survey.cluster.run.now).includes(node)) {
    const text = `sbd does not watch this node, so watchdog fencing does not apply to it: ${WATCHER_REMEDY}`;
    const code = sbd?.monitoring?.pacemaker === false ? 'sbd-pacemaker-off' : 'sbd-not-watching';
    yield finding(code, text, { node, inspect: onNode(node, 'journalctl', '-b', '-u', 'sbd') });
  }
  if (!reliesOnSbd || survey.facts.size === 0) return;
  if (!sbd) {
    yield finding('not-checked', 'cannot check fencing: the state of sbd on this node is unknown', { node });
    return;
  }
  // Skip remote nodes: they count as self-fencing only while pacemaker-remoted runs these checks itself.
  if (sbd.active && membersOf(survey.cluster).some(({ name }) => name === node)) yield* checkMonitoring(plan, sbd);
}

function* checkMonitoring({ target: node, watchdog }: FencingPlan, { monitoring }: SbdFacts): Iterable<HealthFinding> {
  const needsWatcher = watchdog !== undefined;
  if (monitoring?.hasWatchdog === false) {
    const text = 'sbd has no watchdog device open: a hung host would not reset; set SBD_WATCHDOG_DEV to one';
    yield finding('sbd-no-watchdog', text, { node, inspect: onNode(node, 'sbd', 'query-watchdog') });
  }
  const inspect = onNode(node, 'journalctl', '-b', '-u', 'sbd');
  if (needsWatcher && monitoring?.pacemaker === false) {
    const text = 'SBD_PACEMAKER is off: sbd would not reset this node when it loses quorum; set it to yes';
    yield finding('sbd-pacemaker-off', text, { node, inspect });
  } else if (needsWatcher && monitoring?.hasWatcher === false) {
    const text =
      "sbd's Pacemaker watcher is not subscribed to the CIB, so sbd would not reset this node; it needs Pacemaker's schemas";
    yield finding('sbd-not-watching', text, { node, inspect });
  } else if (!monitoring || (needsWatcher && monitoring.hasWatcher === undefined)) {
    yield finding('not-checked', 'cannot check fencing: the node does not report whether sbd watches it', { node });
  }
}
