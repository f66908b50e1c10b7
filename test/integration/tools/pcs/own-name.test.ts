/** The cluster lock on a host whose node name is not its host name. Its /run is in the test's directory. */
import { readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import t from 'tap';
import { systemHost } from '../../../../lib/pcsd/system.js';
import { PcsContext } from '../../../../tools/pcs/cli/context.js';
import { changeHosts } from '../../../../tools/pcs/pcsd/engine.js';
import { inWorld } from '../../../harness/invoke.js';
import { LOCK } from '../../../lib/hosts/fake.js';
import { NAMES } from '../../../lib/hosts/site.js';
import { PcsdSite } from '../../lib/hosts/pcsd-site.js';

const directory = t.testdir({ run: {} });
const lock = `${directory}/run/cluster-upgrade`;
const conf = `${directory}/corosync.conf`;

/**
 * Runs an empty operation without pcsd, as root's `pcs cluster destroy` does.
 * @returns the lock's text during the operation
 */
async function lockAs(node: string, owner: string): Promise<string> {
  writeFileSync(conf, `nodelist {\nnode {\nname: ${node}\nring0_addr: 127.0.0.1\n}\n}\n`);
  writeFileSync(lock, owner);
  const env = { PCS_SETTINGS_corosync_conf_file: conf };
  const system = systemHost({ PATH: '/usr/bin:/bin', METRONOME_DIR: directory }, Date.now, () => {});
  // The node is a Corosync member, so an owner that cannot be asked would count as running.
  const members = `Quorate: Yes\nHighest expected: 1\n 1 1 ${node} (local)\n`;
  const run: typeof system.run = async (program, args) =>
    program === 'sh' ? system.run(program, args) : { status: 0, output: members, stdout: members };
  let text = '';
  await inWorld('pcs', { env, pcsdHost: { ...system, run } }, async (make, streams) => {
    const world = make({ program: 'pcs', argv: [], format: 'text', verbosity: 0 }, streams);
    const context = new PcsContext(new Map(), world, () => {});
    await changeHosts(context, 'destroy', { nodes: [hostname()], isDirect: true }, () => {
      text = readFileSync(lock, 'utf8');
      return [];
    });
    return 0;
  });
  return text;
}

t.test('a stale lock that names the node is taken over', async (t) => {
  t.match(await lockAs('db', `db ${process.ppid} sync 1\n`), ` ${process.pid} destroy `);
});

t.test('the lock names the node, by which other nodes can ask whether its owner runs', async (t) => {
  t.match(await lockAs('db', ''), /^db \d+ destroy /);
});

t.test('a node name that pcsd refuses as an owner gives way to the host name', async (t) => {
  const site = new PcsdSite(directory, { members: NAMES });
  const owners = new Set<string>();
  site.afterRequest = () => owners.add(String(site.shell.node('beta').files.get(LOCK) ?? '').split(' ')[0] as string);
  t.match(await site.pcs('cluster authkey corosync', { env: { METRONOME_NODE: 'db+1' } }), { code: 0 });
  t.ok(owners.has(hostname()), [...owners].join());
});
