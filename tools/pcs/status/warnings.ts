import { isMember } from '../../../cib/cluster/node-state.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { defersFencing, nodeWaits } from '../../../cib/cluster/waits/nodes.js';
import { delaysOf } from '../../../cib/cluster/waits/operations.js';
import { provisionalWaits } from '../../../cib/cluster/waits/provisional.js';
import { type Wait, waitLines } from '../../../cib/cluster/waits/wait.js';
import { WAIT_ATTRIBUTE } from '../../../cib/document/blocks.js';
import { DOUBLE_RUN, doubleRunWarnings } from '../../../cib/document/double-runs.js';
import { droppedWarnings, noticesIn, unresolvedChanges } from '../../../cib/document/dropped.js';
import { storageFailuresIn, storageWarnings } from '../../../cib/document/storage.js';
import { failedRollbacksIn, ROLLBACK_WAIT, type Trial, trialWarnings } from '../../../cib/document/trial.js';
import { disabledFencingWarnings } from '../../../cib/options/fencing-advice.js';
import { unwatchedWarnings } from '../../../cib/options/self-fencing.js';
import { isRelocation } from '../../../cib/references/relocation.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import { evaluateRule } from '../../../cib/rules/rule.js';
import { fromEpoch } from '../../../cib/time/arithmetic.js';
import { configuredPrimitives, mayBe, sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { findBlocks } from '../../../lib/status/blocks.js';
import { findNotices } from '../../../lib/status/notices.js';
import { listed } from '../output/text.js';
import { pcsCommand } from '../resource/why.js';

/** The warnings of `pcs status`. */
export const warningsOf = (cib: Element, now: Date, trial?: Trial): string[] => [
  ...disabledFencingWarnings(cib),
  ...doubleRunWarnings(cib.child('status')?.elements(DOUBLE_RUN) ?? []),
  ...fencingWarnings(cib),
  ...unwatchedWarnings(cib, now.getTime()),
  ...movedWarnings(cib, now),
  ...storageWarnings(storageFailuresIn(cib)),
  ...waitLines([...deferredFencings(cib, now), ...provisionalWaits(cib, 'pcs')]),
  ...droppedWarnings(unresolvedChanges(noticesIn(cib))),
  ...trialWarnings(trial, failedRollbacksIn(cib), now.getTime(), cib.child('status')?.elements(ROLLBACK_WAIT) ?? []),
  ...findBlocks(cib, now.getTime()).warnings,
  ...findNotices(cib, now.getTime(), pcsCommand),
];

/** The lost nodes that the cluster does not fence at once, on purpose. */
function deferredFencings(cib: Element, now: Date): Wait[] {
  const states = cib.child('status')?.elements('node_state') ?? [];
  if (states.every((state) => isMember(state) && !state.has(WAIT_ATTRIBUTE))) return [];
  const cluster = tryOrUndefined(() => unpack(cib, { now: now.getTime(), noCounts: true }));
  const deferred = new Set(cluster?.nodes.flatMap((node) => (defersFencing(cluster, node) ? node.name : [])));
  return cluster ? [...nodeWaits(cluster, delaysOf(cluster), 'pcs')].filter(({ node = '' }) => deferred.has(node)) : [];
}

/** Agents for which method=cycle is appropriate. */
const CYCLE_AGENTS = ['fence_sbd', 'fence_heuristics_ping'];

function fencingWarnings(cib: Element): string[] {
  const devices = configuredPrimitives(cib).filter(({ isFenceDevice }) => isFenceDevice);
  const withAction = devices.filter(({ parameters }) => mayBe(parameters.get('action'), Boolean)).map(({ id }) => id);
  const withCycle = devices
    .filter(({ agent }) => !CYCLE_AGENTS.includes(agent?.type ?? ''))
    .filter(({ parameters }) => mayBe(parameters.get('method'), (value) => value === 'cycle'))
    .map(({ id }) => id);
  return [
    ...(withAction.length > 0
      ? [
          `Following stonith devices have the 'action' option set, it is recommended to set 'pcmk_off_action', 'pcmk_reboot_action' instead: ${listed(withAction)}`,
        ]
      : []),
    ...(withCycle.length > 0
      ? [
          `Following stonith devices have the 'method' option set to 'cycle' which is potentially dangerous, please consider using 'onoff': ${listed(withCycle)}`,
        ]
      : []),
  ];
}

/** Warn of move and ban constraints that have not been cleared. */
function movedWarnings(cib: Element, now: Date): string[] {
  const constraints = sectionEntries(cib, 'constraints', 'rsc_location');
  const moved = constraints.filter((constraint) => {
    const rules = constraint.elements('rule');
    const isOver = rules.length > 0 && rules.every((rule) => isExpired(rule, now));
    return constraint.has('rsc') && isRelocation(constraint) && !isOver;
  });
  if (moved.length === 0) return [];
  return [
    `Following resources have been moved and their move constraints are still in place: ${listed(new Set(moved.map((each) => each.get('rsc') ?? '')))}`,
    "Run 'pcs constraint location' or 'pcs resource clear <resource id>' to view or remove the constraints, respectively",
  ];
}

const isExpired = (rule: Element, now: Date): boolean =>
  evaluateRule(rule, { now: fromEpoch(Math.floor(now.getTime() / 1000)) }).status === 'expired';
