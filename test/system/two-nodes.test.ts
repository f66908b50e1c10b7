/** docs/first-cluster.md on two hosts, with no delay configured. It prints how long the site was down. */
import t from 'tap';
import { installPackage, resetFencingCounts, shareSshKey, waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { blocksOf, followManual } from '../harness/debian/manual.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const PACKAGES = ['apache2', 'booth', 'libnss-extrausers', 'sbd'];
const PAGE = 'first-cluster';

/** These hosts have a power switch instead of the page's BMCs. */
const DEVICES = `for node in node1 node2; do
  crm configure primitive fence-$node stonith:fence_power params plug=$node pcmk_host_list=$node \\
    op start timeout=60s op monitor interval=60s timeout=60s
  crm configure location fence-$node-elsewhere fence-$node -inf: $node
done`;

const CURL = 'curl -sS --max-time 0.5 http://192.168.1.100/';
const peerOf = (host: string): string => (host === 'node1' ? 'node2' : 'node1');

async function restore(hosts: DebianHosts, host: string): Promise<void> {
  hosts.heal();
  await hosts.boot(host);
  await waitForNodes(hosts);
  await hosts.run('node1', 'crm_resource --wait');
  await resetFencingCounts(hosts);
}

const split: Stage = async (t, hosts) => {
  const server = (await hosts.until('node1', CURL)).trim();
  const loser = peerOf(server);
  hosts.fenced.length = 0;
  hosts.cut(loser);
  const watch = `failures=0; until crm_mon -1 | grep -q 'OFFLINE: . ${loser}'; do ${CURL} >/dev/null || failures=$((failures + 1)); sleep 0.2; done; echo $failures`;
  t.equal(await hosts.run(server, watch), '0\n', `${server} serves throughout`);
  await restore(hosts, loser);
  t.same(hosts.fenced, [`reboot ${loser}`]);
};

const powerCut: Stage = async (t, hosts) => {
  const server = (await hosts.until('node1', CURL)).trim();
  const survivor = peerOf(server);
  hosts.fenced.length = 0;
  await hosts.crash(server);
  const began = performance.now();
  await hosts.until(survivor, CURL, new RegExp(survivor));
  t.comment(`power cut of ${server}: down for ${Math.round((performance.now() - began) / 1000)} s`);
  await restore(hosts, server);
  t.same(hosts.fenced, [`reboot ${server}`]);
};

const STAGES: Record<string, Stage> = {
  async 'the service is refused until there is a fence device'(t, hosts) {
    hosts.bootsAfterFencing = false;
    await installPackage(hosts);
    await shareSshKey(hosts);
    await followManual(hosts, PAGE, 'Create the cluster');
    await hosts.run('node2', blocksOf(PAGE, 'Join the other nodes')[0].script);
    await waitForNodes(hosts);
    const refused = await hosts.attempt('node1', 'crm configure primitive early ocf:heartbeat:Dummy');
    t.match(refused, { status: 1, output: /fence device.*SBD/ });
    await hosts.run('node1', DEVICES);
    await followManual(hosts, PAGE, 'Add a service');
  },
  'a split': split,
  'a power cut of the serving node': powerCut,
  'a split while the other node serves': split,
  'a power cut of that node': powerCut,
};

if (withDebianHosts(PACKAGES))
  t.test('a first cluster of two nodes', (t) => runStages(t, { count: 2, packages: PACKAGES }, STAGES));
