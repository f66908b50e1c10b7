/** Would sbd reset a node whose fencing relies on it? */
import { exemptedNodes, WATCHER_REMEDY } from '../../../cib/options/self-fencing.js';
import { finding, type HealthFinding } from '../codes.js';
import type { SbdFacts } from '../facts.js';
import { type FencingPlan, usesSbd } from '../fencing-plan.js';
import { membersOf, type Survey } from '../survey.js';
import { fencingProperty, onNode, setProperty } from './fixes.js';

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
  if (!sbd.active) {
    yield finding('sbd-inactive', 'fencing relies on SBD, but sbd is not running: the node would not reset', {
      node,
      inspect: onNode(node, 'systemctl', 'status', 'sbd'),
    });
    return;
  }
  if (watchdog !== undefined && sbd.disks.length > 0) {
    const property = fencingProperty(survey.cluster, 'watchdog-timeout');
    const text = `${property} is set, but sbd has disks: it does not reset a node that loses quorum and still reads them`;
    yield finding('sbd-disk-with-watchdog-timeout', text, { node, fix: setProperty(property, '0') });
  }
  // A remote node counts as self-fencing only while pacemaker-remoted checks the rest itself.
  if (membersOf(survey.cluster).some(({ name }) => name === node)) yield* checkMonitoring(plan, sbd);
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
