/** `crm --host` through a real sshd, on Debian's Pacemaker and on metronome. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tap';
import { sameReads, sameWrites, setUp } from '../../laws/remote/law.js';
import { examplesOf, outputPattern, stable } from '../examples.js';
import { installPackage, ROOT, waitForNodes } from './cluster.js';
import type { DebianHosts } from './hosts.js';
import { corosyncConf, PACKAGES as PACEMAKER } from './pacemaker.js';
import { runStages, type Stage } from './scenario.js';
import { Workstation } from './workstation.js';

export const PACKAGES = [...PACEMAKER, 'sudo'];

const EPOCH = `cibadmin -Q | sed -n '1s/.* epoch="\\([0-9]*\\)".*/\\1/p'`;
const STATUS = '; echo "status $?"';

let workstation: Workstation;

async function startCluster(t: Test, hosts: DebianHosts): Promise<void> {
  workstation = await Workstation.of(hosts);
  await hosts.each(async (host) => {
    await hosts.run(host, 'systemctl stop pacemaker corosync pcsd; rm -f /var/lib/pacemaker/cib/*');
    await hosts.write(host, '/etc/corosync/corosync.conf', corosyncConf(hosts.names));
  });
  t.match(await workstation.run(`crm configure show${STATUS}`), /not connected.*status 1/is, 'a stopped cluster');
  await hosts.each((host) => hosts.run(host, 'systemctl start pacemaker'));
  await waitForNodes(hosts);
}

function commonStages(agents: string): Record<string, Stage> {
  // The test's cluster has two nodes, and no lab.
  const adapted = (text: string): string => text.replaceAll('ocf:metronome', agents).replaceAll('node3', 'node2');
  return {
    async 'the tasks of concepts.md'(t, hosts) {
      await workstation.run('crm configure property stonith-enabled=false load-threshold=10000%');
      const group = readFileSync(join(ROOT, 'examples/lab.crm'), 'utf8').match(/^primitive address .*^group .*?$/ms);
      await workstation.run(`crm -w configure load update - <<'END'\n${adapted(group?.[0] ?? '')}\nEND`);
      const tasks = examplesOf('docs/concepts.md').filter(
        ({ prompt, command }) => prompt === '$' && /^crm (?!lab|audit)/.test(command) && !/-on-ssd/.test(command),
      );
      for (const { command } of tasks)
        t.match(await workstation.run(adapted(command) + STATUS), /status 0\n$/, command);
      t.match(await hosts.run('node2', 'crm_resource --wait; crm_resource --locate -r mail'), 'running on: node1');
    },
    async 'the tasks of shell.md, at a prompt that survives the loss of its connection'(t, hosts) {
      const examples = examplesOf('docs/shell.md').map(({ command }) => adapted(command));
      const terminal = workstation.terminal('crm');
      t.teardown(() => terminal.close());
      await terminal.shows('crm(live/web@node1)# ');
      await terminal.dialogue(
        ['resource stop addr\t', 'resource stop address'],
        ['\u0015describe address\r', /Dummy.*# $/s],
      );
      for (const line of examples.slice(examples.indexOf('configure'), examples.indexOf('commit')))
        await terminal.dialogue([`${line}\r`, /\n.*configure# $/]);
      await hosts.run('node1', 'systemctl stop ssh');
      workstation.cut();
      await terminal.shows(/staged, unreachable\] crm\(live\/web@node1\)configure# $/);
      await hosts.run('node1', 'systemctl start ssh');
      await terminal.shows(/staged\] crm\(live\/web@node1\)configure# $/);
      await terminal.dialogue(['commit\r', /\ncrm\(live\/web@node1\)configure# $/]);
      await hosts.until('node2', 'crm_resource --wait; crm_resource --locate -r queue', /running on/);
      await terminal.dialogue([
        `${examples.find((line) => line.includes('ipp='))?.replace('vip', 'typo')}\r`,
        /did you mean ip\?.*# $/s,
      ]);
      t.match(
        await workstation.run(`crm -w resource stop queue && crm configure delete queue${STATUS}`),
        /status 0\n$/,
      );
    },
    async 'the tasks of shadow-copies.md'(t, hosts) {
      const examples = examplesOf('docs/shadow-copies.md').filter(({ prompt }) => prompt === '$');
      const mask = (text: string): string => stable(adapted(text)).replace(/ \(USER by .*\)/g, '');
      for (const example of examples) {
        await hosts.run('node1', 'crm_resource --wait');
        const output = await workstation.run(adapted(example.command));
        t.match(mask(output), outputPattern(example, mask), example.command);
      }
      t.equal(await hosts.run('node1', 'find /var/lib/pacemaker/cib /root -name "*shadow*"'), '', 'the copy is local');
    },
    async 'an ordinary login has its own rights, whatever its ssh configuration and startup file'(t, hosts) {
      t.match(await workstation.run(`crm --host admin@node2 node attribute node1 set by admin${STATUS}`), 'status 0');
      t.match(await hosts.run('node1', 'cibadmin -Q | head -n 1'), 'update-user="admin"');
      t.match(await workstation.run(`crm --host admin@node2 --sudo status${STATUS}`), /cannot log in.*sudo.*status 1/s);
      t.match(await workstation.run('crm cluster stop --all'), "ssh -t prod 'crm cluster stop --all'");
    },
    async 'an enabled unit of the host is refused'(t, hosts) {
      const before = await hosts.run('node1', EPOCH);
      t.match(await workstation.run('crm configure primitive login systemd:sshd'), 'ssh.service is enabled');
      t.equal(await hosts.run('node1', EPOCH), before);
    },
  };
}

/** @param crm our shell on node1 */
const lawStage =
  (agents: string, crm: string, isOurs: boolean): Stage =>
  async (t, hosts) => {
    const onNode = async (script: string) => (await hosts.attempt('node1', `set +e; CRM=${crm}\n${script}`)).output;
    const sides = { agents, onNode, remotely: workstation.run };
    // Pacemaker's DC would write its own options again at some later time.
    await onNode(`$CRM -w resource stop '*'; cibadmin --query --scope crm_config > /run/options
      $CRM --force configure erase; cibadmin --replace --scope crm_config --xml-file /run/options
      $CRM -w resource cleanup`);
    await setUp(t, sides);
    await t.test('reading', (t) => sameReads(t, sides));
    await t.test('writing', (t) => sameWrites(t, sides, isOurs));
  };

/** Ends its own login's sshd when Pacemaker has applied the Nth patch, as a connection that is lost before the reply. */
const cuttingCibadmin = (count: number): string => `#!/bin/sh
/usr/lib/cibadmin "$@"; status=$?
[ "$1" != --patch ] || { echo >> /run/patches; [ $(wc -l < /run/patches) != ${count} ] || kill -KILL $(ps -o ppid= -p $(ps -o sid= -p $$)); }
exit $status`;

const ON_PACEMAKER: Record<string, Stage> = {
  'Pacemaker runs, and nothing of ours is installed': startCluster,
  ...commonStages('ocf:pacemaker'),
  async 'with --sudo, a login reads the archive'(t, hosts) {
    await hosts.write('node1', '/etc/sudoers.d/admin', 'admin ALL=(ALL) NOPASSWD: ALL\n', '440');
    t.match(await workstation.run('crm --host admin@node1 cib log 1'), 'Permission denied');
    t.match(await workstation.run('crm --host admin@node1 --sudo cib log 1'), /^0\.\d+\.0 .*admin/);
  },
  async 'a connection that is lost after a write gives status 3, and the write is not repeated'(t, hosts) {
    const roamer = 'primitive roamer ocf:pacemaker:Dummy meta resource-stickiness=100\nlocation home roamer 10: node1';
    await workstation.run(`echo '${roamer}' | crm -w configure`);
    await hosts.run('node1', 'mv /usr/sbin/cibadmin /usr/lib/cibadmin');
    const cutting = async (count: number, line: string): Promise<string> => {
      await hosts.write('node1', '/usr/sbin/cibadmin', cuttingCibadmin(count), '755');
      await hosts.run('node1', 'crm_resource --wait; rm -f /run/patches');
      const output = await workstation.run(`crm ${line}${STATUS}`);
      t.match(output, /status 3\n$/, line);
      t.equal(await hosts.run('node1', 'wc -l < /run/patches'), `${count}\n`);
      return output;
    };
    await cutting(1, 'configure property batch-limit=5');
    t.match(await cutting(1, 'resource restart mail'), 'crm resource start mail', 'the hold is named');
    await workstation.run('crm -w resource start mail');
    await cutting(2, 'resource restart mail');
    t.match(
      await cutting(1, 'resource move roamer node2 --clear'),
      'crm configure delete cli-prefer-roamer',
      'the constraint is named',
    );
    await hosts.run('node1', 'mv /usr/lib/cibadmin /usr/sbin/cibadmin');
  },
  async 'each command does what it does on the node'(t, hosts) {
    await hosts.upload('node1', join(ROOT, 'dist', 'metronome'), '/opt/metronome');
    const addon = `koffi/linux_${process.arch}/koffi.node`;
    await hosts.upload('node1', join(ROOT, 'dist', addon), `/opt/${addon}`);
    await hosts.run('node1', 'chmod +x /opt/metronome; ln -s metronome /opt/crm');
    await lawStage('ocf:pacemaker', '/opt/crm', false)(t, hosts);
  },
};

const ON_METRONOME: Record<string, Stage> = {
  async 'metronome runs'(t, hosts) {
    await installPackage(hosts);
    await startCluster(t, hosts);
  },
  ...commonStages('ocf:metronome'),
  async 'the cluster rolls back the trial of a client whose connection is lost'(t, hosts) {
    const trial = workstation.run(`crm --rollback-on-failure --soak 10min configure property batch-limit=5${STATUS}`);
    await hosts.until('node2', 'cibadmin -Q | grep batch-limit');
    workstation.cut();
    t.match(await trial, /status 3\n$/);
    await hosts.until('node2', '! cibadmin -Q -o crm_config | grep batch-limit');
  },
  async 'a release without the relay gets a clear error'(t, hosts) {
    await hosts.write('node1', '/usr/local/bin/metronome', '#!/bin/sh\necho unknown command >&2; exit 64\n', '755');
    t.match(await workstation.run('crm configure show'), "prod has no 'metronome relay' for this release");
    await hosts.run('node1', 'rm /usr/local/bin/metronome');
  },
  'each command does what it does on the node': lawStage('ocf:metronome', 'crm', true),
};

export const toPacemaker = (t: Test): Promise<void> => runStages(t, { count: 2, packages: PACKAGES }, ON_PACEMAKER);

export const toMetronome = (t: Test): Promise<void> => runStages(t, { count: 2 }, ON_METRONOME);
