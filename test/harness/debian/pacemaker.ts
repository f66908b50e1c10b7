/** metronome-tools on a cluster that Debian's Pacemaker runs. Pacemaker's own commands judge every result. */
import type { Test } from 'tap';
import { buildPackages, shareSshKey, waitForNodes } from './cluster.js';
import { addressOf, type DebianHosts } from './hosts.js';
import { runStages, type Stage } from './scenario.js';

export const PACKAGES = ['crmsh', 'pacemaker', 'pacemaker-cli-utils', 'pcs'];

export function corosyncConf(nodes: readonly string[]): string {
  const entries = nodes.map(
    (name, at) => `node {\nname: ${name}\nnodeid: ${at + 1}\nring0_addr: ${addressOf(name)}\n}`,
  );
  return `totem {\nversion: 2\ncluster_name: web\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n${entries.join('\n')}\n}\n`;
}

const SYSTEM_FILES = "find /usr /etc -xdev ! -type d -printf '%p %s %T@ %l\\n' | sort | md5sum";
const EPOCH = `cibadmin -Q | sed -n '1s/.* epoch="\\([0-9]*\\)".*/\\1/p'`;
const configuration = (hosts: DebianHosts): Promise<string> => hosts.run('node2', 'cibadmin -Q -o configuration');

/** Each creates a cluster option. */
const WRITERS: readonly ((name: string) => string)[] = [
  (name) => `mcrm --force configure property ${name}=1`,
  (name) => `crm_attribute -n ${name} -v 1`,
  (name) => `metronome pcs property set ${name}=1 --force`,
  (name) =>
    `cibadmin -C -o crm_config -X "<cluster_property_set id='s${name}'><nvpair id='${name}' name='${name}' value='1'/></cluster_property_set>"`,
];
const STATUS_UPDATES = 'while [ ! -e /run/stop ]; do attrd_updater -n busy -U $((++n)); sleep 0.1; done';

let original = '';

export const installAndStart: Stage = async (t, hosts) => {
  await shareSshKey(hosts);
  const [file = ''] = buildPackages('deb', undefined, 'tools');
  await hosts.each(async (host) => {
    await hosts.run(host, 'systemctl stop pacemaker corosync; rm -f /var/lib/pacemaker/cib/*');
    await hosts.write(host, '/etc/corosync/corosync.conf', corosyncConf(hosts.names));
    if (host === 'node1') original = await hosts.run(host, SYSTEM_FILES);
    await hosts.upload(host, file, '/root/tools.deb');
    await hosts.run(host, 'dpkg -i tools.deb; rm tools.deb');
  });
  const { status, output } = await hosts.attempt('node1', 'mcrm configure show');
  t.not(status, 0);
  t.notMatch(output, "Pacemaker's cibadmin");
  await hosts.each((host) => hosts.run(host, 'systemctl start pacemaker'));
  await waitForNodes(hosts);
};

/** @param changes of each writer */
export const writeConcurrently =
  (changes: number): Stage =>
  async (t, hosts) => {
    const busy = hosts.run('node3', STATUS_UPDATES);
    const names = Array.from({ length: 8 }, (_, writer) =>
      Array.from({ length: changes }, (_, change) => `w${writer}c${change}`),
    );
    const results = await Promise.all(
      names.map((own, writer) => {
        const script = own.map(WRITERS[writer % WRITERS.length] as (name: string) => string).join('\n');
        return hosts.attempt(hosts.names[writer % hosts.names.length] as string, script);
      }),
    );
    await hosts.run('node3', 'touch /run/stop');
    await busy;
    t.same(
      results.filter(({ status }) => status !== 0),
      [],
    );
    const written = await configuration(hosts);
    t.same(
      names.flat().filter((name) => !written.includes(`name="${name}"`)),
      [],
    );
  };

const STAGES: Record<string, Stage> = {
  'a Pacemaker that is installed but stopped is not used': installAndStart,
  async 'a shadow copy is merged with a concurrent change, and undone'(t, hosts) {
    await hosts.run('node1', 'mcrm configure property stonith-enabled=false');
    await hosts.run('node1', 'mcrm -w configure primitive app ocf:pacemaker:Dummy op monitor interval=10s');
    t.match(await hosts.run('node2', 'crm_resource --locate -r app'), 'is running on');
    await hosts.run('node1', 'mcrm cib new trial; mcrm -c trial configure primitive queue ocf:pacemaker:Dummy');
    await hosts.run('node2', 'crm_attribute -N node2 -n rack -v 4');
    const epoch = Number(await hosts.until('node1', `cibadmin -Q | grep -q rack; ${EPOCH}`));
    await hosts.until('node1', 'grep -q rack /var/lib/pacemaker/cib/cib.xml');
    t.match(await hosts.run('node1', 'mcrm cib commit trial'), /Start +queue/);
    t.match(await configuration(hosts), /"rack".*"queue"/s);
    t.match(await hosts.run('node1', 'mcrm cib log 1'), new RegExp(`^0\\.${epoch + 1}\\.0 .*\\+queue`));
    await hosts.run('node1', `crm_resource --wait; mcrm --force cib undo 0.${epoch + 1}.0; crm_resource --wait`);
    t.match(await configuration(hosts), '"rack"');
    t.notMatch(await configuration(hosts), '"queue"');
  },
  async 'reading commands and refused ones change nothing'(t, hosts) {
    const before = await hosts.run('node1', EPOCH);
    t.match(await hosts.run('node1', 'mcrm status; metronome pcs status'), /app.*Started.*app.*Started/s);
    t.match(await hosts.run('node1', 'mcrm resource why app'), 'app is running');
    t.match(await hosts.run('node1', "mcrm --compgen 20 'mcrm resource stop a'"), /^app/);
    await hosts.run('node1', 'mcrm configure show; mcrm configure blame app; mcrm audit || [ $? = 1 ]');
    const trial = await hosts.attempt('node1', 'mcrm configure', 'primitive x ocf:pacemaker:Dummy\ncommit confirm\n');
    t.match(trial.output, "commit confirm needs metronome's daemons");
    t.not(
      (await hosts.attempt('node1', 'metronome crm_mon -1')).status,
      0,
      'a migration tells the stacks apart by this',
    );
    t.equal(await hosts.run('node1', EPOCH), before);
  },
  async 'attributes and cleanup reach the daemons'(t, hosts) {
    await hosts.run('node1', 'mcrm node status-attr node2 set load 7');
    t.match(await hosts.until('node2', 'attrd_updater -Q -n load'), 'value="7"');
    await hosts.run('node1', 'crm_resource --fail -r app -N $(crm_resource --locate -Q -r app)');
    await hosts.until('node1', 'cibadmin -Q | grep fail-count-app; crm_resource --wait');
    await hosts.run('node1', 'mcrm resource cleanup app');
    await hosts.until('node1', 'cibadmin -Q', /^(?!.*fail-count-app)/s);
    t.notMatch(await hosts.run('node1', 'crm_resource --wait; crm_mon -1'), 'Failed Resource Actions');
  },
  'eight writers lose no change while the status changes': writeConcurrently(5),
  async 'a fencing is requested, and explained from the logs of all nodes'(t, hosts) {
    await hosts.run('node1', 'mcrm configure primitive power stonith:fence_power');
    await hosts.run('node1', 'mcrm configure property stonith-enabled=true; mcrm -w resource move app node3');
    hosts.bootsAfterFencing = false;
    await hosts.run('node1', 'mcrm --force node fence node3');
    await hosts.until('node1', 'crm_resource --wait; crm_resource --locate -r app', /on: node[12]/);
    t.same(hosts.fenced, ['reboot node3']);
    t.match(await hosts.run('node1', 'metronome pcs stonith history'), /reboot of node3 successful/);
    t.match(await hosts.run('node2', 'mcrm history why app'), /app moved from node3 to node[12]\nCause: .*node3/);
  },
  async 'removing the package leaves the host as it was'(t, hosts) {
    await hosts.run('node1', 'dpkg -r metronome-tools');
    t.equal(await hosts.run('node1', SYSTEM_FILES), original);
  },
};

export const onPacemaker = (t: Test): Promise<void> => runStages(t, { count: 3, packages: PACKAGES }, STAGES);
