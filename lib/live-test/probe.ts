/** Runs the operator's client check again and again, to measure downtime from outside. */
import { timeText } from '../history/incidents/incident.js';
import type { SetupContext } from '../hosts/context.js';
import { endText, startProgram } from '../os/processes/program.js';
import type { ProbeResult, TimelineEntry } from './result.js';

const INTERVAL_MS = 250;
const TIMEOUT_MS = 5000;

/** One run. The times are milliseconds since 1970. */
export interface Sample {
  readonly start: number;
  readonly end: number;
  /** Undefined if it succeeded. */
  readonly problem: string | undefined;
}

export async function runProbe({ env, now }: Pick<SetupContext, 'env' | 'now'>, command: string): Promise<Sample> {
  const start = now().getTime();
  const result = await startProgram('/bin/sh', ['-c', command], { env, timeout: TIMEOUT_MS, stdout: 'diagnostics' })
    .ended;
  const hasSucceeded = result.kind === 'exited' && result.status === 0;
  const problem = [endText(result), result.stderr.trim().split('\n')[0]].filter(Boolean).join(': ');
  return { start, end: now().getTime(), problem: hasSucceeded ? undefined : problem };
}

/** Runs never overlap, since the command may not allow that. */
export class Probe {
  readonly samples: Sample[] = [];
  private isStopped = false;
  private readonly running: Promise<void>;

  constructor(context: SetupContext, command: string) {
    this.running = this.repeat(context, command);
  }

  private async repeat(context: SetupContext, command: string): Promise<void> {
    while (!this.isStopped) {
      const sample = await runProbe(context, command);
      this.samples.push(sample);
      await context.sleep(Math.max(0, INTERVAL_MS - (sample.end - sample.start)));
    }
  }

  /** @returns undefined if the latest run began at or after a time, and succeeded */
  problemSince(time: number): string | undefined {
    const last = this.samples.at(-1);
    if (last?.problem) return `the probe ${last.problem}`;
    return last && last.start >= time ? undefined : 'the probe has not run yet';
  }

  stop(): Promise<void> {
    this.isStopped = true;
    return this.running;
  }
}

/** A run checks the service at some moment between its start and its end, so an outage has two bounds. */
export function probeResult(samples: readonly Sample[]): ProbeResult {
  const outages = samples.flatMap((first, at) => {
    const before = samples[at - 1];
    if (!first.problem || before?.problem) return [];
    const next = samples.findIndex(({ problem }, index) => index > at && !problem);
    const last = samples.at(next < 0 ? -1 : next - 1) as Sample;
    const after = samples[next];
    return {
      start: timeText(first.start),
      atLeast: Math.max(0, last.start - first.end) / 1000,
      atMost: before && after && (after.end - before.start) / 1000,
    };
  });
  return { runs: samples.length, failed: samples.filter(({ problem }) => problem).length, outages };
}

export const probeTimeline = (samples: readonly Sample[]): TimelineEntry[] =>
  samples
    .filter(({ problem }, at) => !problem !== !samples[at - 1]?.problem)
    .map(({ start, end, problem }) => ({
      time: timeText(problem ? start : end),
      source: 'probe',
      text: `the probe ${problem ?? 'succeeds again'}`,
      failed: problem !== undefined,
    }));
