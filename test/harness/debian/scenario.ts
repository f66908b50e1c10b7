import type { Test } from 'tap';
import { DebianHosts } from './hosts.js';

export type Stage = (t: Test, hosts: DebianHosts) => Promise<void>;

/** Runs subtests that build on each other on fresh hosts. The first failure ends them, and shows the hosts' logs. */
export async function runStages(
  t: Test,
  { count, packages }: { readonly count: number; readonly packages?: readonly string[] },
  stages: Readonly<Record<string, Stage>>,
): Promise<void> {
  await runStagesOn(t, await DebianHosts.start(count, packages), stages);
}

/** The same on hosts that have been started. They end with the test. */
export async function runStagesOn(t: Test, hosts: DebianHosts, stages: Readonly<Record<string, Stage>>): Promise<void> {
  t.teardown(() => hosts.end());
  for (const [name, stage] of Object.entries(stages)) {
    await t.test(name, (t) => stage(t, hosts));
    if (!t.passing()) return t.comment(await hosts.logs());
  }
}
