/** Cached metadata refuses no command: if its agent now says something else, the command runs again. */
import type { Report } from '../output/reports.js';
import type { PcsContext } from './context.js';
import { Refused } from './errors.js';

async function hasOutdatedAgent({ agents, env, writes }: PcsContext): Promise<boolean> {
  if (agents.size === 0 || writes > 0) return false;
  const { refreshAgent } = await import('../../../lib/agents/read.js');
  return (await Promise.all([...agents.values()].map((agent) => refreshAgent(agent, env)))).includes(true);
}

/** @param open makes a context that reports to a function */
export async function onCurrentMetadata<Result>(
  open: (report: (report: Report) => void) => PcsContext,
  emit: (report: Report) => void,
  run: (context: PcsContext) => Promise<Result>,
): Promise<Result> {
  const shown = new Set<string>();
  /** The reports from the first error on, which a second run may not have. */
  const withheld: Report[] = [];
  const context: PcsContext = open((report) => {
    if (withheld.length > 0 || (report.severity === 'error' && context.agents.size > 0)) withheld.push(report);
    else {
      shown.add(report.text);
      emit(report);
    }
  });
  try {
    return await run(context);
  } catch (error) {
    if (!(error instanceof Refused && (await hasOutdatedAgent(context)))) throw error;
    withheld.length = 0;
    return await run(open((report) => void (shown.has(report.text) || emit(report))));
  } finally {
    for (const report of withheld) emit(report);
  }
}
