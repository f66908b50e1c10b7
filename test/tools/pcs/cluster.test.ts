/** The corosync.conf of new clusters, and validation errors. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { pcs } from '../../harness/pcs.js';

const file = join(t.testdir({}), 'corosync.conf');
t.beforeEach(() => rmSync(file, { force: true }));
const run = (line: string) => pcs(`cluster ${line} --corosync_conf ${file}`);

const NODES = 'n1 addr=127.0.0.1 addr=127.0.1.1 n2 addr=127.0.0.2 addr=127.0.1.2';

t.test('the exported command recreates the cluster', async (t) => {
  const options = 'transport knet link_mode=active link linknumber=1 link_priority=5 crypto cipher=aes128 hash=md5';
  t.same(await run(`setup c ${NODES} ${options} totem token=9 quorum wait_for_all=1 --no-cluster-uuid`), {
    code: 0,
    stdout: '',
    stderr: '',
  });
  const written = readFileSync(file, 'utf8');
  const { stdout } = await run('config --output-format=cmd');
  rmSync(file);
  const words = stdout
    .replaceAll('\\\n', ' ')
    .trim()
    .replace(/^pcs cluster /, '');
  t.equal((await run(words)).code, 0);
  t.equal(readFileSync(file, 'utf8'), written);
});

t.test('secauth counts as a cipher and a hash', async (t) => {
  const update = async (options: string) => {
    writeFileSync(file, 'totem {\n  version: 2\n  cluster_name: c\n  secauth: on\n}\n');
    return run(`config update crypto ${options}`);
  };
  t.match(await update('cipher=aes128'), { code: 0 });
  t.match(await update('hash=none'), { code: 1, stderr: /'hash' must be enabled as well/ });
});

/** The syntax of pcs 0.9, and its current equivalent. */
const OLDER: Readonly<Record<string, string>> = {
  'setup --name c localhost --start --enable --all': 'setup c localhost --start --enable',
  'setup --force --name=c localhost,127.0.1.1 --token 30000 --wait_for_all=1':
    'setup c --force localhost addr=localhost addr=127.0.1.1 totem token=30000 quorum wait_for_all=1',
  'setup localhost --name c --transport udpu --join 60': 'setup c localhost transport udpu totem join=60',
  'setup --name c localhost --transport udp --mcast0 239.1.2.3':
    'setup c localhost transport udp link mcastaddr=239.1.2.3',
  'setup --name c localhost --encryption 0': 'setup c localhost transport knet crypto cipher=none hash=none',
};

for (const [line, today] of Object.entries(OLDER)) {
  t.test(`pcs cluster ${line}`, async (t) => {
    const isLive = line.includes('--start');
    const { code, stderr } = await pcs(`--corosync_conf ${file} cluster ${line}`);
    t.match(stderr, /^Deprecation Warning: Older syntax: (?:replacing|ignoring) '[^']*--name/);
    t.equal(code, isLive ? 1 : 0, stderr);
    if (isLive) return;
    const written = readFileSync(file, 'utf8');
    rmSync(file);
    t.equal((await run(today)).code, 0);
    const plain = (text: string): string => text.replace(/cluster_uuid: .*/, '');
    t.equal(plain(written), plain(readFileSync(file, 'utf8')));
  });
}

const REFUSED: Readonly<Record<string, string>> = {
  [`setup c ${NODES} addr=127.0.2.2`]:
    "All nodes must have the same number of addresses; node 'n1' has 2 addresses; node 'n2' has 3 addresses",
  [`setup c ${NODES} transport udp`]: "1 address must be specified for a node, 2 addresses specified for node 'n1'",
  'setup c n1 addr=127.0.0.1 n2 addr=127.0.0.1': "Node addresses must be unique, duplicate addresses: '127.0.0.1'",
  [`setup c ${NODES} transport knet link linknumber=2`]:
    "Cannot set options for non-existent link '2', existing links: '0', '1'",
  [`setup c ${NODES} transport knet link ping_interval=300`]:
    "If link option 'ping_interval' is specified, link option 'ping_timeout' must be specified as well",
  [`setup c ${NODES} totem token={`]: 'token cannot contain {}\\n\\r characters',
};

for (const [line, problem] of Object.entries(REFUSED)) {
  t.test(`pcs cluster ${line}`, async (t) => {
    const { code, stderr } = await run(line);
    t.equal(code, 1);
    t.ok(stderr.startsWith(`Error: ${problem}\n`), stderr);
    t.throws(() => readFileSync(file), 'nothing is written');
  });
}
