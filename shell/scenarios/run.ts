/** Runs a file of failover tests, for the `test` command or as a pre-commit check. */
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { TransactionSettings } from '../../lib/editing/transaction.js';
import { fencingWarnings } from '../../lib/prediction/engine/fencing-warnings.js';
import { runScenarios, type ScenarioResult } from '../../lib/scenarios/run.js';
import type { TestFile } from '../../lib/scenarios/scenario.js';
import { baselineAfterCommit } from '../../lib/scenarios/start.js';
import { contentOf } from '../levels/configure/load.js';
import { warnIfUnreliable, withCurrentStatus } from '../levels/schedule.js';
import type { Session } from '../session.js';
import { readTestFile } from './read.js';
import { countText, resultText } from './text.js';

export async function loadTests(session: Session, file: string): Promise<TestFile> {
  const text = await contentOf(file);
  session.mask.add(text);
  return readTestFile(text, file, session.now());
}

/** @param target the CIB that `cib` would be committed to; absent if there are no edits */
export async function runTests(
  session: Session,
  tests: TestFile,
  cib: Element,
  target?: CibClient,
): Promise<ScenarioResult[]> {
  const { progress } = session.audience;
  const results: ScenarioResult[] = [];
  const base = (await target?.call({ operation: 'query' }))?.output ?? cib;
  const start = await baselineAfterCommit(session, base, cib);
  for (const warning of fencingWarnings(start.cluster)) session.say('warning', warning);
  for (const result of runScenarios(tests, start)) {
    results.push(result);
    progress?.(`${results.length} simulated`);
  }
  progress?.('');
  return results;
}

/** A pre-commit check that `force` does not override. It reruns after a concurrent change, but reads the file once. */
export async function testGate(session: Session, file: string): Promise<NonNullable<TransactionSettings['test']>> {
  const tests = await loadTests(session, file);
  return async (cib, client) => {
    const results = await runTests(session, tests, await withCurrentStatus(client, cib), client);
    await warnIfUnreliable(session, client);
    const failed = results.filter(({ passed }) => !passed);
    for (const each of results.filter(({ passed }) => passed))
      for (const text of each.warnings ?? []) session.say('warning', `${each.name}: ${text}`);
    for (const each of failed) session.say('error', resultText(each, session.console.paint).trimEnd());
    if (failed.length > 0) throw new CibError('ECANCELED', `${countText(results)}; nothing was changed`, { file });
    session.say('info', `${file}: ${countText(results)}`);
  };
}
