/** The built product from end to end, judged by the state files of the agent. */

import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import t from 'tap';
import { runBuiltCrm } from '../harness/crm.js';
import { installFakeSsh } from '../harness/fake-ssh.js';

const FAILOVER_TIMEOUT_MS = 120_000;
const directory = mkdtempSync(join(tmpdir(), 'metronome-smoke-'));

const lab = async (...words: string[]) => (await runBuiltCrm({ METRONOME_LAB: directory }, ['lab', ...words])).stdout;
const run = (line: string) => lab('sh', 'node2', ...line.split(' '));
const runs = (node: string) =>
  readdirSync(join(directory, node), { recursive: true, encoding: 'utf8' }).some((path) =>
    path.endsWith('/Dummy-web.state'),
  );

t.teardown(async () => {
  await lab('down');
  rmSync(directory, { recursive: true, force: true });
});

t.test('a shadow copy takes effect when it is committed', async (t) => {
  await lab('up', '3');
  await run('crm cib new edit');
  await run('crm -c edit configure primitive power stonith:fence_lab');
  await run('crm -c edit configure property stonith-enabled=true');
  await run('crm -c edit configure primitive web ocf:metronome:Dummy');
  await run('crm -c edit configure location first web 200: node1');
  await run('crm -c edit configure location second web 100: node3');
  t.notMatch(await run('cibadmin -Q'), 'id="web"');
  await run('crm cib commit edit');
  await run('crm_resource --wait');
  t.same([runs('node1'), runs('node2'), runs('node3')], [true, false, false]);
});

t.test('from a workstation, commands do what they do on the node', async (t) => {
  const variables = [...(await run('env')).matchAll(/^(\w+)=(.*)$/gm)].map(([, name, value]) => [name, value]);
  const ssh = installFakeSsh(join(directory, 'workstation'), Object.fromEntries(variables));
  const env = {
    PATH: `${ssh}:${process.env['PATH']}`,
    XDG_STATE_HOME: ssh,
    OCF_ROOT: ssh,
    TZ: 'XYZ-11',
    CRM_HOST: 'node2',
  };
  const remotely = async (line: string) => (await runBuiltCrm(env, line.split(' '))).stdout;
  await remotely('resource meta web set priority 1');
  for (const line of ['configure show', 'cib log', 'ra info ocf:metronome:Dummy'])
    t.equal(await remotely(line), await run(`crm ${line}`), line);
  t.match(await run('crm cib log 1'), 'resource meta web set priority 1');
  await t.rejects(remotely('cluster stop'), { code: 1, stderr: /ssh -t node2 'crm cluster stop'/ });
  await t.rejects(remotely('node standby'), { code: 1, stderr: /Expected a node name/ });
});

t.test('a lost node is fenced, and its resource fails over', async (t) => {
  // The fence device leaves it off, so the resource does not fail back.
  await run('crm configure property stonith-action=off');
  await lab('kill', 'node1');
  const deadline = Date.now() + FAILOVER_TIMEOUT_MS;
  while (!runs('node3') && Date.now() < deadline) await pause(200);
  t.same([runs('node2'), runs('node3')], [false, true]);
  t.match(await run('stonith_admin --history node1'), /node1 successful/);
});
