/** Which of the two settings files the commands read and write. */
import t from 'tap';
import { settingsOn, writeSbd } from '../../../../lib/clients/sbd/node.js';
import type { Setup } from '../../../../lib/hosts/setup.js';
import { accessTo } from '../../../../lib/hosts/ssh-access.js';
import { servicesBy } from '../../../../lib/os/processes/services.js';
import { fakeCluster } from '../../hosts/fake.js';

const DEBIAN = '/etc/default/sbd';
const SYSCONFIG = '/etc/sysconfig/sbd';

/** @param named the files that systemd reports for sbd's unit */
function debianHost(...named: string[]) {
  const fake = fakeCluster([]);
  const { files } = fake.node('host');
  files.set('/lib/systemd/system/sbd.service', Buffer.from(`[Service]\nEnvironmentFile=-${DEBIAN}\n`));
  files.set(DEBIAN, Buffer.from('A=debian\nB=debian\n'));
  files.set(SYSCONFIG, Buffer.from('B=sysconfig\n'));
  const stdout = named.map((path) => `EnvironmentFiles=${path} (ignore_errors=yes)\n`).join('');
  const run: typeof fake.runner.run = async (host, argv) =>
    argv.includes('EnvironmentFiles') ? { status: 0, stdout, stderr: '' } : fake.runner.run(host, argv);
  const runner = { ...fake.runner, run };
  const host = accessTo({ runner, services: servicesBy(runner) } as Setup);
  return { host, files, textOf: (path: string) => files.get(path)?.toString() };
}

t.test('a drop-in replaces the file', async (t) => {
  const { host, textOf } = debianHost(SYSCONFIG);
  t.match(await settingsOn(host), { path: SYSCONFIG, text: /^B=sysconfig\n$/ });
  await writeSbd(host, 'B=new\n');
  t.same([DEBIAN, SYSCONFIG].map(textOf), ['A=debian\nB=debian\n', 'B=new\n']);
});

t.test('a drop-in adds a file', async (t) => {
  const { host, textOf } = debianHost(DEBIAN, SYSCONFIG);
  t.equal((await settingsOn(host)).text, 'A=debian\nB=sysconfig\n');
  await writeSbd(host, 'B=new\n');
  t.equal((await settingsOn(host)).text, 'B=new\n', 'a removed setting does not return from the first file');
  t.equal(textOf(`${DEBIAN}.saved-1`), 'A=debian\nB=debian\n');
});

t.test('each differing content of the other file is saved once', async (t) => {
  const { host, files, textOf } = debianHost(DEBIAN);
  await writeSbd(host, 'B=first\n');
  await writeSbd(host, 'B=second\n');
  files.set(SYSCONFIG, Buffer.from('B=edited\n'));
  await writeSbd(host, 'B=third\n');
  const copies = [1, 2, 3].map((number) => textOf(`${SYSCONFIG}.saved-${number}`));
  t.same(copies, ['B=sysconfig\n', 'B=edited\n', undefined]);
  t.equal(textOf(SYSCONFIG), 'B=third\n');
});
