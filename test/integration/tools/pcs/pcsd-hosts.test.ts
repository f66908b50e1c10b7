/** Commands that exchange files with the pcsd of other hosts. */

import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import t from 'tap';
import { selfSigned } from '../../../../lib/pcsd/certificate.js';
import { PATHS } from '../../../../lib/pcsd/host.js';
import { startNode } from '../../../../web/start.js';
import { pcs } from '../../../harness/pcs.js';
import { FakeHost, NOW } from '../../../harness/pcsd-host.js';
import { serveHosts } from '../../../harness/pcsd-servers.js';

const corosync = (...names: readonly string[]): string =>
  `nodelist {\n${names.map((name, index) => `node {\nname: ${name}\nring0_addr: 127.0.0.1\nnodeid: ${index + 1}\n}\n`).join('')}}\n`;
const { certificate, key } = await selfSigned('a', NOW);
const directory = t.testdir({ certificate, key, one: corosync('n1'), two: corosync('n1', 'n3'), secret: 'secret' });
const at = (name: string): string => join(directory, name);
const n1 = new FakeHost();
const n2 = new FakeHost();
const served = await serveHosts([n1, n2], directory);
t.teardown(served.end);
const env = {
  ...served.env,
  PCS_SETTINGS_corosync_conf_file: at('one'),
  PCS_SETTINGS_pcsd_dr_config_location: at('dr'),
  PCS_SETTINGS_booth_config_dir: directory,
  PCS_SETTINGS_pcsd_cert_location: at('certificate'),
  PCS_SETTINGS_pcsd_key_location: at('key'),
};

t.test('disaster recovery roles are stored in upper case, as upstream does, and read in either', async (t) => {
  n2.files.set(PATHS.corosync, corosync('n2'));
  t.match(await pcs('dr set-recovery-site n2', { env }), { code: 0 });
  t.match(n1.files.get(PATHS.recovery), /"PRIMARY".*"RECOVERY"/s);
  for (const role of ['PRIMARY', 'primary']) {
    writeFileSync(at('dr'), JSON.stringify({ local: { role }, remote_sites: [] }));
    t.match(await pcs('dr config', { env }), { stdout: /Role: Primary/ });
  }
});

t.test('booth sync sends the key of --booth-key, and warns about a key that it skips', async (t) => {
  writeFileSync(at('booth.conf'), 'authfile = /elsewhere/booth.key\n');
  t.match(await pcs('booth sync', { env }), { code: 0, stderr: /Warning: Booth key .* is outside/ });
  await pcs(`booth sync --booth-conf=${at('booth.conf')} --booth-key=${at('secret')}`, { env });
  t.equal(n1.files.get(`${PATHS.booth}/booth.key`), 'secret');
});

t.test('an unresponsive host times out, and an offline host can be skipped', async (t) => {
  const silent = createServer((socket) => socket.on('error', () => {}).resume()).listen(0, '127.0.0.1');
  await once(silent, 'listening');
  await pcs(`host auth n3 addr=127.0.0.1:${(silent.address() as AddressInfo).port} --token=${at('secret')}`, { env });
  for (const command of ['pcsd status', 'status pcsd']) {
    t.match(await pcs(`${command} n3 --request-timeout=1`, { env }), { stdout: /n3: Offline/ });
    t.match(await pcs(`${command} n1 --request-timeout=60`, { env }), { code: 0, stdout: /n1: Online/ });
  }
  silent.close();
  const both = { env: { ...env, PCS_SETTINGS_corosync_conf_file: at('two') } };
  t.match(await pcs('pcsd sync-certificates --skip-offline', both), { code: 0, stderr: /Warning: .*n3/ });
  t.equal(n1.files.get(PATHS.certificate), certificate);
  t.match(await pcs('pcsd sync-certificates', both), { code: 1 });
});

t.test('the last authfile of a booth configuration counts', async (t) => {
  writeFileSync(at('booth.conf'), `authfile = ${at('key')}\nauthfile = ${at('secret')}\n`);
  await pcs('booth sync', { env });
  t.equal(n1.files.get(`${PATHS.booth}/secret`), 'secret');
});

t.test("the web UI starts only this cluster's nodes with pcsd's tokens", async (t) => {
  n1.files.set(PATHS.knownHosts, readFileSync(at('known-hosts'), 'utf8'));
  n1.files.set(PATHS.corosync, corosync('n1'));
  t.same([(await startNode('n2', n1)).status, n2.running.size], [1, 0]);
  n1.files.set(PATHS.corosync, corosync('n1', 'n2'));
  t.same([(await startNode('n2', n1)).status, n2.running.size], [0, 2]);
});

t.test('host deauth removes tokens from all nodes, and names those that keep them', async (t) => {
  const both = { env: { ...env, PCS_SETTINGS_corosync_conf_file: at('two') } };
  t.match(await pcs('host deauth n1 n2', both), { code: 0, stderr: /Warning: .*n3/ });
  t.same(Object.keys(JSON.parse(n1.files.get(PATHS.knownHosts) ?? '').known_hosts), ['n3']);
});
