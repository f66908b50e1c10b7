/** `crm cluster patch` on hosts with systemd. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Test } from 'tap';
import type { DebianHosts } from './hosts.js';

const RUN_TIMEOUT_MS = 20 * 60_000;

/** Records the state of the cluster's services. It waits while /root/hold exists, and fails if /root/fail does. */
const COMMAND = `systemctl is-active corosync pacemaker pacemaker_remote | sort -u >>/root/patched
  while [ -e /root/hold ]; do sleep 0.2; done; [ ! -e /root/fail ]`;

export const patchLine = (options = '', crm = 'crm'): string => `${crm} cluster patch -y ${options} '${COMMAND}'`;

/** Asserts how often the command ran on each host since the last call, and that the cluster was stopped there. */
export async function assertPatched(t: Test, hosts: DebianHosts, times: Record<string, number> = {}): Promise<void> {
  t.same(
    await hosts.each((host) => hosts.run(host, 'cat patched; rm patched')),
    hosts.names.map((host) => 'inactive\n'.repeat(times[host] ?? 1)),
    'the command ran while the cluster was stopped on the node',
  );
  t.notMatch(await hosts.run('node1', 'cibadmin -Q -o configuration'), /cluster-patch|name="standby"|target-role/);
}

/** Runs `patch --reboot` on a host, which loses its shell in its own reboot, and waits for the end of the run. */
export async function patchWithReboots(t: Test, hosts: DebianHosts, driver: string, crm = 'crm'): Promise<void> {
  const { rebooted } = await hosts.withReboots(async () => {
    t.comment((await hosts.attempt(driver, patchLine('--reboot', crm))).output);
    // During a handover no process drives the run for a moment.
    for (let stopped = 0, end = performance.now() + RUN_TIMEOUT_MS; performance.now() < end; await sleep(3000)) {
      const { output } = await hosts.attempt(driver, `${crm} cluster patch --status`);
      stopped = output.includes('has stopped') ? stopped + 1 : 0;
      if (output.includes('No patch run is unfinished') || stopped === 10) break;
    }
  });
  const logs = await hosts.each((host) => hosts.run(host, 'cat /var/lib/cluster-patch/driver.log 2>/dev/null || :'));
  t.comment(logs.join(''));
  t.same(rebooted.toSorted(), hosts.names, 'each host rebooted once');
  await assertPatched(t, hosts);
}
