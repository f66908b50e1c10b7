import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { unpack } from '../../../cib/cluster/unpack.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { timingFacts } from '../../../lib/health/collect/local.js';
import type { RemoteNode } from '../../../lib/remote/node.js';
import type { StateExpectation } from '../../../lib/scenarios/scenario.js';
import { SILENT } from '../../../shell/console.js';
import { useHost } from '../../../shell/remote/start.js';
import { awaitExpectation } from '../../../shell/scenarios/await.js';
import { Session } from '../../../shell/session.js';
import { installFakeSsh } from '../../harness/fake-ssh.js';

const PROGRAMS = {
  login: `[ ! -e "$0.denied" ] || { echo 'admin@n1: Permission denied (password).' >&2; exit 255; }
echo $$ > "$0.pid"; exec "$@"`,
  systemctl: 'exit 0',
  service: 'exit 3',
  'corosync-quorumtool': `printf '%s\\n' 'Node ID: 1' 'Quorate: Yes' 'Highest expected: 2' 'Flags: 2Node Quorate' '1 1 n1' '2 1 n2'`,
  'corosync-cmapctl': `for prefix; do
  printf 'runtime.config.totem.%s\\n' 'token (u32) = 3000' 'consensus (u32) = 3600' 'token_retransmit (u32) = 714' | grep "^$prefix"
done`,
};

async function open(t: Test) {
  const directory = t.testdir();
  installFakeSsh(directory, { PATH: `${directory}:/usr/bin:/bin`, HOME: directory, METRONOME_ENGINE: 'corosync' });
  for (const [name, script] of Object.entries(PROGRAMS))
    writeFileSync(join(directory, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const { PATH } = process.env;
  Object.assign(process.env, { PATH: `${directory}:${PATH}`, SSH_FILTER: join(directory, 'login') });
  const env = { HOME: directory };
  const node = await useHost({ host: 'admin@n1', usesSudo: false }, env, 'background');
  t.teardown(() => {
    node.close();
    process.env['PATH'] = PATH;
  });
  const options = { force: false, no: true, wait: false, format: 'text' } as const;
  const sleep = () => Promise.reject(new Error('it has waited'));
  return { directory, node, session: new Session(env, SILENT, options, 'n1', () => new Date(), { sleep }) };
}

async function cut(directory: string, node: RemoteNode): Promise<void> {
  process.kill(Number(readFileSync(join(directory, 'login.pid'), 'utf8')), 'SIGKILL');
  while (!node.failure) await node.load('/no/such').catch(() => {});
}

t.test("an audit has the host's SBD settings and Corosync's timeouts", async (t) => {
  const { directory, session } = await open(t);
  const nodes = '<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>';
  const cib = parseXml(`<cib><configuration><crm_config/>${nodes}<resources/><constraints/></configuration></cib>`);
  session.effect = 'inspects';
  const { sbd, membership } = await timingFacts(session, unpack(cib, { now: 0 }), 'n1');
  t.ok(sbd, 'SBD is known');
  t.match(membership, { detection: 6600, twoNode: true });
  const runner = await session.runner();
  const bytes = Buffer.from([0, 0xff, 0x0a]);
  writeFileSync(join(directory, "it's"), bytes);
  t.same(await runner.read(undefined, join(directory, "it's")), bytes);
  t.equal(await runner.read('n1', join(directory, 'absent')), undefined);
  await t.rejects(runner.read(undefined, directory), { code: 'EIO' });
  await t.rejects(runner.read('n2', '/etc/hosts'), { code: 'ENOTSUP' });
});

t.test('the prompt does not repeat a login that the host has denied', async (t) => {
  const { directory, node } = await open(t);
  const logins = (): number => readFileSync(join(directory, 'logins'), 'utf8').trim().split('\n').length;
  const reconnect = () => node.refresh('background', 0).catch(() => {});
  await cut(directory, node);
  writeFileSync(join(directory, 'down'), '');
  writeFileSync(join(directory, 'login.denied'), '');
  await reconnect();
  rmSync(join(directory, 'down'));
  await reconnect();
  t.equal(logins(), 3, 'an unreachable host is tried again');
  await reconnect();
  t.equal(logins(), 3);
  rmSync(join(directory, 'login.denied'));
  await node.refresh('command', 0);
  t.equal(node.failure, undefined, 'a command logs in');
  await cut(directory, node);
  await reconnect();
  t.equal(node.failure, undefined, 'and then so does the prompt');
});

t.test('expect does not wait for a connection that its line cannot get back', async (t) => {
  const { directory, node, session } = await open(t);
  await cut(directory, node);
  await t.rejects(awaitExpectation(session, {} as StateExpectation, 3_600_000), { code: 'ENOTCONN' });
});
