/** Runs the scenarios of a test file, each from the same predicted cluster. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError } from '../../cib/result/error.js';
import { onlineNodes } from '../prediction/audit.js';
import { blockageOf, doubleRunTexts } from '../prediction/engine/effects.js';
import type { Prediction } from '../prediction/engine/predict.js';
import { schedule } from '../scheduler/schedule.js';
import { explain } from '../why/explain.js';
import { explanationText } from '../why/text.js';
import { advance, type Branch, firstBranch } from './branches.js';
import { checkExpectation } from './expectations.js';
import { checkNames } from './names.js';
import { servicesNamed } from './progress.js';
import { referencesIn, type Scenario, type ScenarioEvent, type ScenarioStep, type TestFile } from './scenario.js';
import { StepFailure } from './step-failure.js';

export interface FailedStep {
  readonly line: number;
  readonly statement: string;
  readonly problem: string;
  /** The output of `resource why` at the failed step. */
  readonly why?: string;
}

export interface ScenarioResult {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  /** The value of `each node` in this run. */
  readonly node?: string;
  readonly passed: boolean;
  readonly failures: readonly FailedStep[];
  readonly assumptions: readonly string[];
  /** Warnings about multiply active resources that no expectation covers. */
  readonly warnings?: readonly string[];
}

/** @throws CibError if the file has an unknown name, or the cluster has no online node */
export function* runScenarios(tests: TestFile, start: Prediction): Iterable<ScenarioResult> {
  checkNames(tests, start.cluster);
  const online = onlineNodes(start.cluster).map(({ name }) => name);
  if (online.length === 0) throw new CibError('ENXIO', 'cannot run the tests: the CIB has no online node');
  for (const scenario of tests.scenarios) {
    const repeats = scenario.steps.some((step) => referencesIn(step).nodes.some(({ kind }) => kind === 'each'));
    for (const node of repeats ? online : [undefined]) {
      const { name, line } = scenario;
      const result = runScenario(scenario, start, node);
      yield {
        name,
        file: tests.file,
        line,
        ...(node !== undefined && { node }),
        passed: result.failures.length === 0,
        ...result,
      };
    }
  }
}

/** Each race multiplies the number of branches. */
const MAX_BRANCHES = 256;

export function runScenario(
  { steps }: Scenario,
  start: Prediction,
  each: string | undefined,
): Pick<ScenarioResult, 'failures' | 'assumptions' | 'warnings'> {
  let branches = [firstBranch(start, each)];
  const failures: FailedStep[] = [];
  for (const step of steps) {
    const result = runStep(branches, step);
    branches = result.branches;
    if (result.failure) failures.push(result.failure);
    // Stop after a failed event, because the later steps assume that it has happened.
    if (result.failure && 'event' in step) break;
  }
  const warnings = branches.flatMap((branch) => unreportedDoubleRuns(branch, steps, failures));
  return {
    failures: failures.length > 0 ? failures : unusedFaults(steps, branches),
    assumptions: [...new Set(branches.flatMap(({ current }) => current.assumptions))],
    ...(warnings.length > 0 && { warnings: [...new Set(warnings)] }),
  };
}

/** Describes the multiply active resources that are neither expected nor already reported as failures. */
function unreportedDoubleRuns(
  branch: Branch,
  steps: readonly ScenarioStep[],
  failures: readonly FailedStep[],
): string[] {
  const expected = steps
    .flatMap((step) => ('expectation' in step ? step.expectation : []))
    .flatMap((each) => (each.kind === 'twice' && each.is ? servicesNamed(branch, each.resource.id) : []));
  return branch.predictions
    .flatMap((each) =>
      doubleRunTexts({ ...each, twice: each.twice.filter(({ resource }) => !expected.includes(resource)) }),
    )
    .filter((text) => !failures.some(({ problem }) => problem.includes(text)));
}

/** A step has to succeed in every branch. */
function runStep(before: Branch[], step: ScenarioStep): { branches: Branch[]; failure?: FailedStep | undefined } {
  const branches: Branch[] = [];
  for (const branch of before) {
    try {
      if ('expectation' in step) checkExpectation(branch, step.expectation);
      branches.push(...('event' in step ? advance(branch, step.event) : [branch]));
      if (branches.length > MAX_BRANCHES)
        throw new StepFailure(`the races have more than ${MAX_BRANCHES} results: divide the scenario`);
    } catch (error) {
      if (!(error instanceof StepFailure)) throw error;
      return { branches: before, failure: failureOf(step, error, branch) };
    }
  }
  const stalled = branches.find(({ current }) => current.stalled !== undefined);
  return { branches, failure: stalled && failureOf(step, new StepFailure(stalled.current.stalled ?? ''), stalled) };
}

/** Reports injected faults whose operation never ran, since the scenario has not tested them. */
function unusedFaults(steps: readonly ScenarioStep[], branches: readonly Branch[]): FailedStep[] {
  const hasRun = (event: ScenarioEvent): boolean =>
    branches.some(({ predictions, faults }) =>
      predictions
        .flatMap(({ transitions }) => transitions)
        .some(({ operations }) => operations.some(({ fault }) => fault && faults.get(event)?.includes(fault))),
    );
  const problem = 'the cluster never ran this operation: add a later event that causes it';
  return steps
    .filter((step) => 'event' in step && step.event.kind === 'fault' && !hasRun(step.event))
    .map(({ line, text }) => ({ line, statement: text, problem }));
}

function failureOf(
  { line, text }: ScenarioStep,
  { message, resource }: StepFailure,
  { current: prediction, conditions }: Branch,
): FailedStep {
  const premise = conditions.length > 0 ? `if ${conditions.join(' and ')}: ` : '';
  const problem = premise + [...new Set([message, blockageOf(prediction) ?? message])].join('; ');
  if (resource === undefined) return { line, statement: text, problem };
  return { line, statement: text, problem, why: whyText(prediction, resource) };
}

/** The answer of `resource why`. It suggests no command, which would be run on a cluster in another state. */
export function whyText({ cib, run }: Pick<Cluster, 'cib' | 'run'>, resource: string): string {
  const cluster = schedule(cib, { ...run, explain: true });
  return explanationText(explain(cluster, resource, undefined, { remedy: false }), { remedy: false });
}
