import type { Test } from 'tap';
import { DebianHosts } from './hosts.js';

export type Stage = (t: Test, hosts: DebianHosts) => Promise<void>;

/** Runs subtests that build on each other on fresh hosts. The first failure ends them, and shows the hosts' logs. */
export async function runStages(
  t: Test,
  { count, packages }: { readonly count: number; readonly packages?: readonly string[] },
  stages: Readonly<Record<string, Stage>>,
): Promise<void> {
  const hosts = await DebianHosts.start(count, packages);
  t.teardown(() => hosts.end());
  for (const [name, stage] of Object.entries(stages)) {
    await t.test(name, (t) => stage(t, hosts));
    if (!t.passing()) return t.comment(await hosts.logs());
  }
}
