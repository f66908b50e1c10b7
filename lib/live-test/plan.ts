/** Predicts what each scenario would do to the real cluster, and decides which ones can run there. */
import { bundleOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { toleratingMonitors } from '../../cib/cluster/operations/tolerance.js';
import { outagesIn, servesClients } from '../../cib/cluster/placement/services.js';
import { groupIndex } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { type ClusterEvent, monitorOf } from '../player/events.js';
import { changeClauses } from '../prediction/audit-text.js';
import { type Downtime, predictDowntime, type Timing } from '../prediction/downtime.js';
import { effectsOf } from '../prediction/engine/effects.js';
import { type Prediction, predict } from '../prediction/engine/predict.js';
import { undivided } from '../prediction/engine/split.js';
import { lastingOutages } from '../prediction/outages.js';
import { advance, type Branch, firstBranch, sidesOf } from '../scenarios/branches.js';
import { failureTargets } from '../scenarios/observed/resources.js';
import { runScenario } from '../scenarios/run.js';
import type { Scenario, ScenarioEvent, ScenarioStep } from '../scenarios/scenario.js';
import { RESTORE } from './result.js';
import { predictedText, titleOf } from './text.js';

/** One run of a scenario. */
export interface Case {
  readonly scenario: Scenario;
  /** The value of `each node`. */
  readonly node: string | undefined;
}

export interface Forecast {
  /** Undefined for the restoration. */
  readonly step: ScenarioStep | undefined;
  readonly text: string;
  readonly prediction: Prediction;
  readonly downtimes: readonly Downtime[];
  /** For a crash, the most seconds until a monitor runs. */
  readonly monitorDelay?: number | undefined;
}

/** A skipped case has no forecasts. Any other has one for each event, and a last one for the restoration. */
export interface ForecastCase extends Case {
  readonly skipped?: string;
  readonly forecasts: readonly Forecast[];
}

export interface Site {
  readonly start: Prediction;
  readonly timing: Timing;
  /** The node on which the test runs. */
  readonly ownNode: string;
  /** The remote and guest nodes that it cannot log in to. */
  readonly unreachable?: readonly string[];
  readonly allowsSplit?: boolean;
}

export type Split = Extract<ScenarioEvent, { kind: 'split' }>;

const REVERSIBLE: ReadonlySet<ScenarioEvent['kind']> = new Set(['move', 'ban', 'clear', 'stop', 'start']);
const ON_NODES: ReadonlySet<ScenarioEvent['kind']> = new Set(['fail-node', 'return', 'split', 'heal']);

function isSupported(event: ScenarioEvent): boolean {
  if (event.kind === 'node-mode') return event.name === 'standby';
  if (event.kind === 'crash') return !event.isPermanent;
  return REVERSIBLE.has(event.kind) || ON_NODES.has(event.kind);
}

/** Resources stay where a scenario has left them, so each one is predicted from the end of the previous one. */
export function planCases(cases: readonly Case[], site: Site): ForecastCase[] {
  let { start } = site;
  return cases.map((each) => {
    const plan = planCase(each, { ...site, start });
    start = plan.forecasts.at(-1)?.prediction ?? start;
    return plan;
  });
}

export function planCase({ scenario, node }: Case, site: Site): ForecastCase {
  const { start, timing } = site;
  const skip = (skipped: string): ForecastCase => ({ scenario, node, skipped, forecasts: [] });
  const events = scenario.steps.filter((step) => 'event' in step);
  const unsupported = events.find(({ event }) => !isSupported(event));
  if (unsupported) return skip(`'${unsupported.text}' cannot run on the real cluster: use --lab`);
  const split = events.find(({ event }) => event.kind === 'split');
  if (split && !site.allowsSplit) return skip(`'${split.text}' cuts the real network: add --allow-split, or use --lab`);
  const [failure] = runScenario(scenario, start, node).failures;
  if (failure)
    return skip(`after the earlier scenarios, '${failure.statement}' would fail (${failure.problem}): run it first`);
  const forecasts: Forecast[] = [];
  let branch = firstBranch(start, node);
  for (const step of events) {
    const { current } = branch;
    const branches = advance(branch, step.event);
    const obstacle = firstObstacle(step.event, branch, branches, site);
    if (obstacle) return skip(`'${step.text}' ${obstacle}`);
    const play = (from: Prediction): Prediction =>
      (advance({ ...branch, current: from, situation: undivided(from) }, step.event)[0] as Branch).current;
    const next = branches[0] as Branch;
    const waits = step.event.kind === 'split' ? timing : deliberate(timing);
    const downtimes = predictDowntime(next.current, waits, (times) => play({ ...current, times }));
    branch = next;
    const monitorDelay = monitorDelayOf(step.event, current, branch.that);
    forecasts.push({ step, text: step.text, prediction: branch.current, downtimes, monitorDelay });
  }
  const happened = events.map(({ event }) => event);
  const restore = (from: Prediction): Prediction => predict(from, restoration(start, from, happened));
  const prediction = restore(branch.current);
  const lost = outagesIn(lastingOutages(prediction));
  if (lost.length > 0) return skip(`${lost.join(', ')} would not recover afterwards`);
  const downtimes = predictDowntime(prediction, deliberate(timing), (times) => restore({ ...branch.current, times }));
  return { scenario, node, forecasts: [...forecasts, { step: undefined, text: RESTORE, prediction, downtimes }] };
}

/** Nothing waits for a detection first. The others notice the loss of a fenced node while its device is still at work. */
const deliberate = (timing: Timing): Timing => ({
  ...timing,
  detectionMs: 0,
  fencing(target) {
    const time = timing.fencing(target, 0);
    return time && { ...time, ms: Math.max(time.ms, timing.detectionMs ?? 0) };
  },
});

/** The nodes that a split separates from the local one. */
export const cutOffBy = ({ sides }: Split, before: Branch, ownNode: string): string[] =>
  sidesOf(before, sides)
    .filter((side) => !side.includes(ownNode))
    .flat();

/**
 * Why an event must not run.
 * @param results all of its possible results
 */
export function firstObstacle(
  event: ScenarioEvent,
  before: Branch,
  results: readonly Branch[],
  site: Site,
): string | undefined {
  const obstacle = results.map((each) => obstacleTo(event, each, site)).find(Boolean);
  if (obstacle || event.kind !== 'split') return obstacle;
  const [node = '', ...others] = cutOffBy(event, before, site.ownNode);
  if (others.length > 0) return `would cut off ${[node, ...others].join(', ')}, but a live test cuts off only one node`;
  return results.every(({ current }) => current.fenced.includes(node))
    ? undefined
    : `needs working fencing, but ${node} would not be fenced`;
}

function obstacleTo(
  event: ScenarioEvent,
  { current, that, conditions }: Branch,
  { ownNode, unreachable }: Site,
): string | undefined {
  const { cluster, fenced, members, facts, twice } = current;
  const failed = event.kind === 'fail-node' ? that : [];
  const premise = conditions.length > 0 ? `, if ${conditions.join(' and ')}` : '';
  if ([...failed, ...fenced].includes(ownNode))
    return `would fence ${ownNode}, where this command runs${premise}: run it on another node`;
  if (!facts.quorum.isQuorate || members.length === 0) return 'would cost the cluster its quorum';
  if (twice[0]) return `would run ${twice[0].resource} twice`;
  const guest = failed.find((name) => findNode(cluster, name)?.kind === 'guest');
  if (guest) return `names the guest node ${guest}, which has no fence device`;
  const [target] = event.kind === 'crash' ? failureTargets(cluster, event.resource.id) : [];
  if (target && (bundleOf(target) || !servesClients(target)))
    return 'needs an agent that can be run by hand, which a bundle, a fence device or a remote connection lacks';
  const closed = (target ? that : failed).find((name) => unreachable?.includes(name));
  return closed && `needs root's SSH to ${closed}`;
}

/** The longest time between a crash and the start of the monitor that reports it. */
export function monitorDelayMs(primitive: Primitive): number {
  const tolerated = Math.max(0, ...toleratingMonitors(primitive).map(({ limit }) => limit));
  return (monitorOf(primitive)?.intervalMs ?? 0) * (1 + tolerated);
}

function monitorDelayOf(event: ScenarioEvent, { cluster }: Prediction, nodes: readonly string[]): number | undefined {
  if (event.kind !== 'crash') return undefined;
  const targets = failureTargets(cluster, event.resource.id);
  const hit = targets.filter(({ activeNodes }) => activeNodes.some(({ name }) => nodes.includes(name)));
  return Math.max(0, ...hit.map(monitorDelayMs)) / 1000;
}

function restoration(
  start: Prediction,
  { cluster, facts }: Prediction,
  events: readonly ScenarioEvent[],
): ClusterEvent[] {
  const crashed = events.flatMap((event) => (event.kind === 'crash' ? failureTargets(cluster, event.resource.id) : []));
  const off = cluster.nodes.filter(({ name }) => facts.off.has(name) && !start.facts.off.has(name));
  return [
    { kind: 'configuration', configuration: start.cib.child('configuration') as Element },
    ...off.map((node): ClusterEvent => ({ kind: 'node-returns', node })),
    ...crashed.map((primitive): ClusterEvent => ({ kind: 'cleanup', primitive })),
  ];
}

/** The services that a plan stops, moves, restarts or demotes. */
export const interruptedBy = ({ forecasts }: ForecastCase): string[] =>
  forecasts.flatMap(({ prediction, downtimes }) => [
    ...outagesIn(effectsOf(prediction)),
    ...downtimes.map(({ resource }) => resource),
  ]);

function forecastClauses({ prediction, downtimes, monitorDelay }: Forecast): string[] {
  const before = new Map(
    [...prediction.before].filter(([, [instance]]) => instance && servesClients(instance.primitive)),
  );
  const clauses = changeClauses(
    { ...effectsOf({ ...prediction, before }), fenced: prediction.fenced },
    groupIndex(prediction.cib),
  );
  const [longest] = downtimes.toSorted((a, b) => b.seconds - a.seconds);
  if (!longest) return clauses;
  const downtime = { predicted: longest.seconds, isPartial: longest.unrecorded.length > 0, monitorDelay };
  return [...clauses, `downtime ${predictedText(downtime)}`];
}

/** The interruptions that the operator confirms. */
export const planLines = (cluster: string, plans: readonly ForecastCase[]): string[] => [
  `Plan for the real cluster ${cluster}:`,
  ...plans.flatMap(({ scenario: { name }, node, skipped, forecasts }, at) => [
    `${at + 1}. ${titleOf({ name, node })}`,
    ...(skipped === undefined ? [] : [`   skipped: ${skipped}`]),
    ...forecasts.flatMap((forecast) => {
      const clauses = forecastClauses(forecast);
      if (clauses.length === 0) return forecast.step ? `   ${forecast.text}: no interruption` : [];
      return [`   ${forecast.text}:`, ...clauses.map((clause) => `     ${clause}`)];
    }),
  ]),
];
