/** SBD and saved configurations on several nodes: all of them change, or none. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { tar } from '../../../lib/history/report/files.js';
import { compress } from '../../../lib/os/fs/compression.js';
import { NEEDS_BZIP2 } from '../../harness/bzip2.js';
import { pcs } from '../../harness/pcs.js';
import { FakeHost, NOW } from '../../harness/pcsd-host.js';
import { serveHosts } from '../../harness/pcsd-servers.js';

const node = (id: number): string =>
  `  node {\n    ring0_addr: 127.0.0.${id}\n    name: n${id}\n    nodeid: ${id}\n  }\n`;
const COROSYNC = `totem {\n  cluster_name: c\n}\nnodelist {\n${node(1)}${node(2)}${node(3)}}\n`;

/** A host with a watchdog. */
class Node extends FakeHost {
  readonly ran: string[] = [];

  constructor(readonly watchdog: string) {
    super();
    Object.assign(this, {
      run: async (program: string, args: readonly string[]) => {
        this.ran.push([program, ...args].join(' '));
        if (args[2] === 'swap-lock') return { status: 0, output: '', stdout: args[4] };
        if (args[1] === 'restore') return { status: 0, output: 'Warning: kept in .replaced\n' };
        const isQuery = program === 'sbd';
        return { status: 0, output: isQuery ? `[1] ${watchdog}\nIdentity: x\nDriver: y\n` : '' };
      },
    });
  }
}

t.test('SBD is enabled only if all nodes pass the checks', async (t) => {
  const hosts = [new Node('/dev/watchdog'), new Node('/dev/watchdog'), new Node('/dev/watchdog1')];
  const directory = t.testdir({ 'corosync.conf': COROSYNC });
  const served = await serveHosts(hosts, directory);
  t.teardown(served.end);
  const env = { ...served.env, PCS_SETTINGS_corosync_conf_file: join(directory, 'corosync.conf') };
  const configured = () => hosts.map(({ files }) => files.get('/etc/default/sbd'));

  t.match(await pcs('stonith sbd enable', { env }), {
    code: 1,
    stderr: /Watchdog '\/dev\/watchdog' does not exist on node 'n3'/,
  });
  t.same(configured(), [undefined, undefined, undefined]);
  for (const [line, problem] of [
    ['device=relative', /Device path 'relative' on node 'n1' is not absolute/],
    ['device=/dev/a@n1', /No SBD device specified for node 'n2'/],
    ['watchdog=/dev/a watchdog=/dev/b', /Multiple watchdog definitions/],
    ['SBD_OPTS=-x', /SBD_OPTS/],
    ['watchdog=/dev/a@n4', /Node 'n4' does not appear to exist in configuration/],
  ] as const) {
    t.match(await pcs(`stonith sbd enable ${line}`, { env }), { code: 1, stderr: problem });
  }
  t.match(await pcs('stonith sbd enable watchdog=/dev/watchdog1@n3 SBD_WATCHDOG_TIMEOUT=10', { env }), {
    code: 0,
    stderr: /n3: sbd enabled\nWarning: Cluster restart is required/,
  });
  t.match(configured()[2], /SBD_OPTS="-n n3"\n(?:.*\n)*SBD_WATCHDOG_DEV=\/dev\/watchdog1\nSBD_WATCHDOG_TIMEOUT=10\n/);
  t.match(await pcs('stonith sbd config', { env }), { stdout: /Watchdogs:\n {2}n1: \/dev\/watchdog\n/ });
  t.match(await pcs('stonith sbd status', { env }), { stdout: /n1: YES \| YES \| {2}NO\n/ });
});

t.test('a backup is restored on its nodes only if all are stopped', NEEDS_BZIP2, async (t) => {
  const hosts = [new Node(''), new Node(''), new Node('')];
  const directory = t.testdir({});
  const served = await serveHosts(hosts, directory);
  t.teardown(served.end);
  const { env } = served;
  const path = join(directory, 'backup.tar.bz2');
  const texts = { 'version.txt': '1', 'cib.xml': '<cib/>', 'corosync.conf': COROSYNC };
  const files = new Map(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)]));
  writeFileSync(path, compress('bzip2', await tar(files, NOW), path));
  const restored = () => hosts.map(({ ran }) => ran.filter((line) => line.startsWith('pcs')));

  hosts[1]?.running.add('corosync');
  t.match(await pcs(['config', 'restore', path], { env }), { code: 1, stderr: /currently running on node n2/ });
  t.same(restored(), [[], [], []]);
  hosts[1]?.running.clear();
  t.match(await pcs(['config', 'restore', path], { env }), { code: 0, stderr: 'Warning: n2: kept in .replaced\n' });
  t.same(restored(), Array(3).fill(['pcs config restore --local']));
  writeFileSync(path, 'nonsense');
  t.match(await pcs(['config', 'restore', path], { env }), { code: 1, stderr: /unable to read the tarball/ });
});
