/** pcsd forwards a request with `name` or `all`, and each node applies its own permissions to the caller. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { callerVariables } from '../../../../lib/clients/pcsd/caller.js';
import type { User } from '../../../../lib/pcsd/access.js';
import { PATHS, type PcsdHost } from '../../../../lib/pcsd/host.js';
import { type Route, runRoute } from '../../../../lib/pcsd/routes/route.js';
import { ROUTES } from '../../../../lib/pcsd/routes/table.js';
import { pcs } from '../../../harness/pcs.js';
import { FakeHost } from '../../../harness/pcsd-host.js';
import { serveHosts } from '../../../harness/pcsd-servers.js';

const node = (id: number): string => `node {\nname: n${id}\nnodeid: ${id}\nring0_addr: 127.0.9.${id}\n}\n`;
const COROSYNC = `totem {\nversion: 2\ncluster_name: c\n}\nnodelist {\n${node(1)}${node(2)}}\n`;
const HACLUSTER: User = { name: 'hacluster', groups: [] };
const ALICE: User = { name: 'alice', groups: ['haclient'] };

const allowing = (...allow: string[]): string =>
  JSON.stringify({ permissions: { local_cluster: [{ type: 'user', name: 'alice', allow }] } });

/** Two nodes, and a function that sends a request to the first. */
async function cluster(t: Test) {
  const directory = t.testdir();
  const hosts = [new FakeHost(), new FakeHost()] as const;
  for (const host of hosts) host.files.set(PATHS.corosync, COROSYNC);
  const served = await serveHosts(hosts, directory);
  t.teardown(served.end);
  writeFileSync(join(directory, 'corosync.conf'), COROSYNC);
  const env = { ...served.env, PCS_SETTINGS_corosync_conf_file: join(directory, 'corosync.conf') };
  const run: PcsdHost['run'] = async (_, args, { caller } = {}) => {
    const { code, stdout, stderr } = await pcs(args, { env: { ...env, ...(caller && callerVariables(caller)) } });
    return { status: code, output: stdout + stderr };
  };
  const send = (verb: string, form: string, user = HACLUSTER) =>
    runRoute(ROUTES[`cluster_${verb}`] as Route, new Map(new URLSearchParams(form)), { ...hosts[0], run }, user);
  return { hosts, send, running: () => hosts.map(({ running }) => running.size) };
}

t.test('a request reaches the named node, or all nodes', async (t) => {
  const { hosts, send, running } = await cluster(t);
  t.match([await send('start', 'name=n2'), running()], [{ status: 200 }, [0, 2]]);
  t.match([await send('start', 'all=1'), running()], [{ status: 200 }, [2, 2]]);
  t.match([await send('stop', 'name=n2&component=Pacemaker&force=1'), running()], [{ status: 200 }, [2, 1]]);
  t.match([await send('stop', 'all=1'), running()], [{ status: 200 }, [0, 0]]);
  await send('enable', 'all=1');
  await send('disable', 'name=n1');
  t.same([hosts[0].enabled.size, hosts[1].enabled.size], [0, 2]);
});

t.test("each node checks the caller's permissions", async (t) => {
  const { hosts, send, running } = await cluster(t);
  hosts[1].files.set(PATHS.settings, allowing('read'));
  for (const form of ['name=n2', 'all=1'])
    t.match(await send('start', form, ALICE), { status: 400, body: /n2: Permission denied/ }, form);
  t.equal(running()[1], 0);
  hosts[1].files.set(PATHS.settings, allowing('write'));
  t.match([await send('start', 'name=n2', ALICE), running()[1]], [{ status: 200 }, 2]);
  t.match([await send('stop', 'all=1', ALICE), running()], [{ status: 200 }, [0, 0]]);
  t.match(await send('destroy', 'all=1', ALICE), { status: 400, body: /Permission denied/ });
  t.ok(hosts[1].files.has(PATHS.corosync));
});

t.test('a name that a cookie cannot carry is not shortened to another', async (t) => {
  const { send, running } = await cluster(t);
  t.match([await send('start', 'name=n2', { ...ALICE, name: 'hacluster;x' }), running()], [{ status: 400 }, [0, 0]]);
});

t.test("another user's token does not lend its rights", async (t) => {
  const known = join(t.testdir(), 'known-hosts');
  const n2 = { dest_list: [{ addr: '127.0.0.1', port: 1 }], token: 'of-bob' };
  writeFileSync(known, JSON.stringify({ known_hosts: { n2 } }));
  const actions: string[] = [];
  const { code, stderr } = await pcs('cluster enable n2', {
    env: { PCS_SETTINGS_pcsd_known_hosts_location: known, ...callerVariables(ALICE) },
    // With any token but hacluster's, pcsd ignores the named caller.
    async requestPcsd(_, action) {
      actions.push(action);
      return { kind: 'answered', status: 200, body: '' };
    },
  });
  t.match({ code, stderr }, { code: 1, stderr: /pcs host auth -u hacluster/ });
  t.notOk(actions.includes('cluster_enable'));
});
