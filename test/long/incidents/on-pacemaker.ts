/** Staged incidents on Debian's Pacemaker. The commands that stage them, and Pacemaker's own tools, give the truth. */
import type { Test } from 'tap';
import { startPacemaker } from '../../harness/debian/beside.js';
import type { DebianHosts } from '../../harness/debian/hosts.js';
import { PACKAGES } from '../../harness/debian/pacemaker.js';
import { runStages, type Stage } from '../../harness/debian/scenario.js';

const CONFIGURATION = `rsc_defaults resource-stickiness=100
primitive power stonith:fence_power
primitive app ocf:pacemaker:Dummy op monitor interval=2s
commit
`;
const LOCATE = 'crm_resource --wait > /dev/null; crm_resource --locate -Q -r app';
const EPOCH = `cibadmin -Q | sed -n '1s/.* epoch="\\([0-9]*\\)".*/\\1/p'`;

const nodeFrom = async (hosts: DebianHosts, host: string, script: string): Promise<string> =>
  /node\d/.exec(await hosts.until(host, script, /node\d/))?.[0] ?? '';

async function why(t: Test, hosts: DebianHosts, host: string): Promise<string> {
  const output = await hosts.run(host, 'mcrm history why app');
  t.notMatch(output, /clock/i, 'the hosts have one clock');
  t.comment(output);
  return output;
}

const STAGES: Record<string, Stage> = {
  async 'a failed monitor'(t, hosts) {
    await startPacemaker(hosts);
    await hosts.run('node1', 'mcrm configure', CONFIGURATION);
    const node = await nodeFrom(hosts, 'node1', LOCATE);
    await hosts.run(node, 'rm /run/Dummy-app.state');
    await hosts.until(node, 'test -e /run/Dummy-app.state; crm_resource --wait');
    t.match(
      await why(t, hosts, 'node1'),
      new RegExp(`app restarted on ${node}\nCause: .* monitor of app on ${node} failed`),
    );
  },
  async 'a ban between unrelated commits'(t, hosts) {
    const node = await nodeFrom(hosts, 'node1', LOCATE);
    // The delay makes one transition of the three commits.
    await hosts.run('node1', 'crm_attribute -n transition-delay -v 5s; crm_resource --wait');
    const script = `crm_attribute -N node1 -n rack -v 1; crm_resource --ban -r app > /dev/null 2>&1; ${EPOCH}`;
    const epoch = Number(await hosts.run('node2', `${script}; crm_attribute -N node1 -n row -v 1`));
    const next = await nodeFrom(hosts, 'node1', `${LOCATE} | grep -v ${node}`);
    await hosts.run('node1', 'crm_attribute -n transition-delay -D; crm_resource --clear -r app; crm_resource --wait');
    const expected = `app moved from ${node} to ${next}\nCause: .* commit 0\\.${epoch} .*on node2`;
    t.match(await why(t, hosts, 'node3'), new RegExp(expected));
  },
  async 'the DC takes a service over, crashes and stays down'(t, hosts) {
    const dc = await nodeFrom(hosts, 'node1', 'crmadmin -D');
    const [other = ''] = hosts.names.filter((name) => name !== dc);
    for (const node of [other, dc]) {
      await hosts.run(other, `crm_resource --move -r app -N ${node} || true`);
      await hosts.until(other, `${LOCATE} | grep ${node}`);
    }
    hosts.bootsAfterFencing = false;
    await hosts.crash(dc);
    const next = await nodeFrom(hosts, other, `${LOCATE} | grep -v ${dc}`);
    t.same(hosts.fenced, [`reboot ${dc}`]);
    t.match(await why(t, hosts, other), new RegExp(`app moved from ${dc} to ${next}\nCause: .* ${dc} was lost`));
  },
};

export const incidentsOnPacemaker = (t: Test): Promise<void> => runStages(t, { count: 3, packages: PACKAGES }, STAGES);
