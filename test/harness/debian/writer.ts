import { setTimeout as sleep } from 'node:timers/promises';
import type { Test } from 'tap';
import type { DebianHosts } from './hosts.js';

const WRITE_INTERVAL_MS = 200;

/** Shows whether a node ever had a change, and when its CIB manager stopped, started and took another CIB. */
const historyAround = (name: string): string => `journalctl -q -o short-iso-precise -t pacemaker-based
  crm cib log 10000 | grep -w -C 5 ${name}`;

/** The node and the time of each acknowledged change, by property name. */
export const acknowledged = new Map<string, string>();
let writes = 0;

/**
 * Runs a task while a client sets cluster properties through each node in turn. Node attributes would not do: a node
 * without quorum accepts them provisionally.
 */
export async function whileWriting(t: Test, hosts: DebianHosts, task: () => Promise<unknown>): Promise<void> {
  const before = acknowledged.size;
  let isDone = false;
  const write = async () => {
    for (; !isDone; await sleep(WRITE_INTERVAL_MS)) {
      const name = `write-${writes++}`;
      const host = `node${(writes % hosts.names.length) + 1}`;
      const { status } = await hosts.attempt(host, `crm_attribute -n ${name} -v 1`);
      if (status === 0) acknowledged.set(name, `${host} at ${new Date().toISOString()}`);
    }
  };
  await Promise.all([write(), task().finally(() => (isDone = true))]);
  t.ok(acknowledged.size > before, `${acknowledged.size - before} changes were acknowledged`);
  await hosts.each(async (host) => {
    const cib = await hosts.run(host, 'crm_resource --wait; cibadmin -Q');
    const lost = [...acknowledged].filter(([name]) => !cib.includes(`name="${name}"`));
    t.same(lost, [], `no change is lost on ${host}`);
    if (lost[0]) t.comment((await hosts.attempt(host, historyAround(lost[0][0]))).output);
  });
}
