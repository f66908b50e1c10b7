/** Implements `test --lab`: runs failover scenarios in lab copies of the cluster. */
import { unpack } from '../../cib/cluster/unpack.js';
import type { Element } from '../../cib/xml/element.js';
import { planCopy } from '../../lib/lab/copy/plan.js';
import { runInLabs } from '../../lib/lab/scenarios/run.js';
import { votesOf } from '../../lib/prediction/start.js';
import type { TestFile } from '../../lib/scenarios/scenario.js';
import type { Session } from '../session.js';
import type { TestResult } from './text.js';

/** @param report gets each result as soon as it is known */
export async function runLabTests(
  session: Session,
  tests: TestFile,
  cib: Element,
  report: (result: TestResult) => void,
): Promise<{ results: readonly TestResult[]; failed: boolean }> {
  const { progress } = session.audience;
  const now = session.now().getTime();
  const plan = await planCopy(cib, now, await votesOf(session, unpack(cib, { now })));
  const results: TestResult[] = [];
  try {
    for await (const result of runInLabs(tests, plan, { env: session.env, progress })) {
      progress?.('');
      results.push(result);
      report(result);
    }
  } finally {
    progress?.('');
  }
  const failed = results.some(({ failures }) => failures.length > 0) || !results.some(({ passed }) => passed);
  return { results, failed };
}
