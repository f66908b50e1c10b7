/** Secrets on real files, between two nodes of a lab. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { SecretFiles } from '../../../../lib/agents/secret-files.js';
import { installSharedFiles, isSharedPath, readSharedFiles } from '../../../../lib/clients/node/shared-files.js';
import { nodeFile } from '../../../../lib/os/lab.js';
import { accessTo } from '../../../../lib/pcsd/host.js';
import { systemHost } from '../../../../lib/pcsd/system.js';

const directory = t.testdir();

function nodeOf(name: string) {
  const env = { PATH: process.env['PATH'], METRONOME_DIR: join(directory, name) };
  return { env, secrets: SecretFiles.of(env), access: accessTo(systemHost(env, Date.now, () => {})) };
}

const member = nodeOf('member');
const node = nodeOf('new');
await member.secrets.write('db', 'password', 'two words');
await installSharedFiles(node.access, await readSharedFiles(member.access, (path) => nodeFile(member.env, path)));
t.equal(node.secrets.read('db', 'password').value, 'two words');
t.same(
  ['', 'db', 'db/password'].map((path) => statSync(join(node.secrets.directory, path)).mode & 0o777),
  [0o700, 0o700, 0o600],
);
t.same(['/etc/booth/a.key', '/etc/booth/../other', '/etc/booth2/a', ''].map(isSharedPath), [true, false, false, false]);

const moved = nodeOf('moved');
const next = nodeOf('next');
await moved.access.write('/etc/default/pacemaker', '# PCMK_secrets_dir=/no\nPCMK_secrets_dir="/var/lib/a/"\n');
await next.access.write('/etc/sysconfig/pacemaker', 'PCMK_secrets_dir=/var/lib/b\n');
await new SecretFiles(nodeFile(moved.env, '/var/lib/a')).write('db', 'password', 'elsewhere');
await installSharedFiles(next.access, await readSharedFiles(moved.access, (path) => nodeFile(moved.env, path)));
const copy = new SecretFiles(nodeFile(next.env, '/var/lib/b')).read('db', 'password');
t.equal(copy.value, 'elsewhere', 'each node has them in the directory that its daemons read');
