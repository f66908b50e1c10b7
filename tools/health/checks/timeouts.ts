/** Checks the timeouts of Corosync, SBD and fencing against each other, by the rules that set-up uses. */
import {
  fencingTimeoutFor,
  judgeWatchdogTimeout,
  msgwaitFor,
  outlastsQdevice,
  selfFencingTime,
  watchdogForQdevice,
  withMargin,
} from '../../../cib/options/watchdog.js';
import { ownTimeout } from '../../../daemon/fencer/device.js';
import { totemSettings } from '../../../daemon/membership/totem/settings.js';
import { finding, type HealthFinding } from '../codes.js';
import type { MembershipFacts } from '../facts.js';
import { type FencingPlan, type FencingStep, fencingPlan, total } from '../fencing-plan.js';
import { fencingTargets, type Survey } from '../survey.js';
import { crm, fencingProperty, setCorosync, setParameter, setProperty } from './fixes.js';

const MIN_TOKEN_MS = 1000;

export function* checkTimeouts(survey: Survey): Iterable<HealthFinding> {
  const { cluster, membership } = survey;
  if (membership) yield* checkMembership(membership);
  yield* checkDisks(survey);
  if (!cluster.options.fencingEnabled) return;
  const plans = fencingTargets(cluster).map(({ name }) => fencingPlan(survey, name));
  for (const plan of plans) {
    yield* checkWatchdog(survey, plan);
    for (const step of plan.levels.flat()) yield* checkDevice(survey, step);
  }
  yield* checkPriorityDelay(survey, plans);
}

function* checkMembership({ token, consensus, qdevice }: MembershipFacts): Iterable<HealthFinding> {
  if (token < MIN_TOKEN_MS) {
    yield finding('token-short', `the token timeout is ${token}ms: a brief stall gets a healthy node fenced`, {
      fix: setCorosync('totem.token', totemSettings(1).token),
    });
  }
  const needed = totemSettings(1, { token }).consensus;
  if (consensus < needed) {
    const text = `consensus (${consensus}ms) is below 1.2 times token (${token}ms): a membership change can drop healthy nodes`;
    yield finding('consensus-short', text, { fix: setCorosync('totem.consensus', needed) });
  }
  if (qdevice && qdevice.syncTimeout < qdevice.timeout) {
    const text = `the qdevice's sync_timeout (${qdevice.syncTimeout}ms) is below its timeout (${qdevice.timeout}ms): its vote can come too late`;
    yield finding('qdevice-sync-short', text, { fix: setCorosync('quorum.device.sync_timeout', 3 * qdevice.timeout) });
  }
}

function* checkDisks({ facts }: Survey): Iterable<HealthFinding> {
  for (const { path, watchdog, msgwait } of [...facts.values()].flatMap(({ sbd }) => sbd?.disks ?? [])) {
    if (msgwait >= msgwaitFor(watchdog)) continue;
    const text = `msgwait of ${path} (${msgwait}s) is below twice its watchdog timeout (${watchdog}s): fencing can be confirmed before the node resets`;
    yield finding('msgwait-short', text, { fix: crm('sbd', 'configure', `msgwait-timeout=${msgwaitFor(watchdog)}`) });
  }
}

function* checkWatchdog(survey: Survey, { target: node, watchdog }: FencingPlan): Iterable<HealthFinding> {
  if (watchdog === undefined) return;
  const { cluster, facts, membership } = survey;
  const property = fencingProperty(cluster, 'watchdog-timeout');
  const timeout = cluster.options.fencingTimeoutMs / 1000;
  if (timeout < withMargin(watchdog)) {
    const name = fencingProperty(cluster, 'timeout');
    yield finding('fencing-timeout-tight', `${name} (${timeout}s) leaves no margin over ${property} (${watchdog}s)`, {
      fix: setProperty(name, `${fencingTimeoutFor(watchdog)}s`),
    });
  }
  const sbd = facts.get(node)?.sbd;
  if (!sbd?.active) return;
  const reset = sbd.disks[0]?.watchdog ?? sbd.watchdog;
  const verdict = judgeWatchdogTimeout(watchdog, reset);
  if (verdict !== 'safe') {
    const text = `${property} is ${watchdog}s, but a watchdog timeout of ${reset}s needs ${selfFencingTime(reset)}s: resources can be recovered before the node resets`;
    const code = verdict === 'tight' ? 'watchdog-timeout-tight' : 'watchdog-timeout-short';
    yield finding(code, text, { node, fix: setProperty(property, `${selfFencingTime(reset)}s`) });
  }
  const sync = (membership?.qdevice?.syncTimeout ?? 0) / 1000;
  if (sbd.disks.length === 0 && !outlastsQdevice(reset, sync)) {
    const text = `SBD_WATCHDOG_TIMEOUT (${reset}s) does not exceed the qdevice's sync_timeout (${sync}s): the node can count as fenced while it waits for the vote`;
    const fix = crm('sbd', 'configure', `watchdog-timeout=${watchdogForQdevice(sync)}`);
    yield finding('watchdog-below-qdevice', text, { node, fix });
  }
}

/** The fencer adds its own delays to the timeout, so only what the agent waits for counts. */
function* checkDevice({ cluster }: Survey, { device, agentDelay, msgwait }: FencingStep): Iterable<HealthFinding> {
  const { fencingAction, fencingTimeoutMs } = cluster.options;
  const own = ownTimeout(device, fencingAction);
  const timeout = own ?? fencingTimeoutMs / 1000;
  const wait = agentDelay + msgwait;
  if (timeout >= withMargin(wait)) return;
  const name = own === undefined ? fencingProperty(cluster, 'timeout') : `pcmk_${fencingAction}_timeout`;
  const value = `${fencingTimeoutFor(wait)}s`;
  const causes = [...(agentDelay > 0 ? ['delay'] : []), ...(msgwait > 0 ? ['msgwait'] : [])].join(' and ');
  yield finding(
    timeout <= wait ? 'fencing-timeout-short' : 'fencing-timeout-tight',
    `${name} is ${timeout}s, but ${device.id} waits ${wait}s (${causes}) before it confirms fencing`,
    { resource: device.id, fix: own === undefined ? setProperty(name, value) : setParameter(device.id, name, value) },
  );
}

function* checkPriorityDelay({ cluster }: Survey, plans: readonly FencingPlan[]): Iterable<HealthFinding> {
  const priority = cluster.options.priorityFencingDelayMs / 1000;
  const longest = Math.max(0, ...plans.map((plan) => total(plan, (step) => step.delay.max + step.agentDelay)));
  if (priority === 0 || priority >= 2 * longest) return;
  const text = `priority-fencing-delay (${priority}s) is below twice the devices' delay (${longest}s): the active node can lose a fencing race`;
  yield finding('priority-delay-short', text, { fix: setProperty('priority-fencing-delay', `${2 * longest}s`) });
}
