/** Runs the scenarios of a test file, each from the same predicted cluster. */
import { CibError } from '../../../cib/result/error.js';
import { explain } from '../../../daemon/scheduler/explain/explain.js';
import { explanationText } from '../../../daemon/scheduler/explain/text.js';
import { schedule } from '../../../daemon/scheduler/schedule.js';
import { onlineNodes } from '../../../daemon/simulation/audit.js';
import { blockageOf } from '../../../daemon/simulation/prediction/effects.js';
import { type Outcome, predict } from '../../../daemon/simulation/prediction/predict.js';
import type { Fault } from '../../../daemon/simulation/prediction/world.js';
import { resolveEvent } from './events.js';
import { checkExpectation } from './expectations.js';
import { checkNames } from './names.js';
import { type Progress, StepFailure } from './progress.js';
import { referencesIn, type Scenario, type ScenarioStep, type TestFile } from './scenario.js';

export interface FailedStep {
  readonly line: number;
  readonly statement: string;
  readonly problem: string;
  /** What `resource why` would answer at that point. */
  readonly why?: string;
}

export interface ScenarioResult {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  /** What `each node` stood for. */
  readonly node?: string;
  readonly passed: boolean;
  readonly failures: readonly FailedStep[];
  readonly assumptions: readonly string[];
}

/** @throws CibError if the file has an unknown name, or the cluster has no online node */
export function* runScenarios(tests: TestFile, start: Outcome): Iterable<ScenarioResult> {
  checkNames(tests, start.cluster());
  const online = onlineNodes(start.cluster()).map(({ name }) => name);
  if (online.length === 0) throw new CibError('ENXIO', 'cannot run the tests: the CIB has no online node');
  for (const scenario of tests.scenarios) {
    const repeats = scenario.steps.some((step) => referencesIn(step).nodes.some(({ kind }) => kind === 'each'));
    for (const node of repeats ? online : [undefined]) {
      const { name, line } = scenario;
      const { failures, assumptions } = runScenario(scenario, start, node);
      yield {
        name,
        file: tests.file,
        line,
        ...(node !== undefined && { node }),
        passed: failures.length === 0,
        failures,
        assumptions,
      };
    }
  }
}

function runScenario(
  { steps }: Scenario,
  start: Outcome,
  each: string | undefined,
): Pick<ScenarioResult, 'failures' | 'assumptions'> {
  let progress: Progress = { current: start, outcomes: [start], each, that: [] };
  const failures: FailedStep[] = [];
  const faults = new Map<ScenarioStep, Fault[]>();
  for (const step of steps) {
    try {
      if ('event' in step) {
        const { events, nodes = progress.that } = resolveEvent(progress, step.event);
        if (step.event.kind === 'fault')
          faults.set(
            step,
            events.flatMap((event) => (event.kind === 'fault' ? event.fault : [])),
          );
        const current = predict(progress.current, events);
        progress = {
          current,
          outcomes: [...progress.outcomes.filter((outcome) => outcome !== start), current],
          each,
          that: nodes,
        };
      } else checkExpectation(progress, step.expectation);
      if (progress.current.stalled !== undefined) throw new StepFailure(progress.current.stalled);
    } catch (error) {
      if (!(error instanceof StepFailure)) throw error;
      failures.push(failureOf(step, error, progress.current));
      // The later steps would be about another situation than their author meant.
      if ('event' in step) break;
    }
  }
  return {
    failures: failures.length > 0 ? failures : unusedFaults(faults, progress),
    assumptions: progress.current.assumptions,
  };
}

/** A scenario whose faulty operation never ran has not tested what it says. */
function unusedFaults(faults: ReadonlyMap<ScenarioStep, readonly Fault[]>, { outcomes }: Progress): FailedStep[] {
  const operations = outcomes.flatMap(({ transitions }) => transitions).flatMap((transition) => transition.operations);
  const problem = 'the cluster never ran this operation: add a later event that causes it';
  return [...faults]
    .filter(([, own]) => !operations.some(({ fault }) => fault && own.includes(fault)))
    .map(([{ line, text }]) => ({ line, statement: text, problem }));
}

function failureOf({ line, text }: ScenarioStep, { message, resource }: StepFailure, outcome: Outcome): FailedStep {
  const problem = [...new Set([message, blockageOf(outcome) ?? message])].join('; ');
  if (resource === undefined) return { line, statement: text, problem };
  const cluster = schedule(outcome.cib, { ...outcome.run, explain: true });
  // A suggested command would be meant for the predicted cluster, but would be run on the real one.
  const why = explanationText(explain(cluster, resource, undefined, { remedy: false }), { remedy: false });
  return { line, statement: text, problem, why };
}
