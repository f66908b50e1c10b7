/** Nodes with a network of their own, and real agents of real services: for root, where they are installed. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import t, { type Test } from 'tap';
import { partitionCommands } from '../../lib/lab/switches.js';
import { runBuiltCrm } from '../harness/crm.js';

const NEEDED = [
  // The nodes of a lab have their fence agent from the build.
  fileURLToPath(new URL('../../../bin/fence_lab', import.meta.url)),
  '/usr/lib/ocf/resource.d/heartbeat/IPaddr2',
  '/usr/lib/ocf/resource.d/heartbeat/apache',
  '/etc/apache2/apache2.conf',
  '/usr/bin/curl',
  '/usr/bin/nsenter',
];
const missing = NEEDED.find((file) => !existsSync(file));
const skip = process.getuid?.() !== 0 ? 'needs root' : missing !== undefined && `needs ${missing}`;

const RETRYING = '--silent --show-error --max-time 2 --retry 60 --retry-delay 1 --retry-all-errors'.split(' ');
const WEBSITE = `property stonith-enabled=true
primitive power stonith:fence_lab
primitive address IPaddr2 params ip=192.0.2.100 cidr_netmask=24 op monitor interval=5s
primitive website apache op monitor interval=5s
group web address website
`;

/** A lab of its own for a test. */
function labFor(t: Test) {
  const directory = mkdtempSync(join(tmpdir(), 'metronome-lab-'));
  const lab = async (...words: readonly string[]) =>
    (await runBuiltCrm({ METRONOME_LAB: directory }, ['lab', ...words])).stdout;
  const onNode1 = (...words: readonly string[]) => lab('sh', 'node1', ...words);
  t.teardown(async () => {
    await lab('down');
    rmSync(directory, { recursive: true, force: true });
  });
  return { directory, lab, onNode1 };
}

async function moveWebsite(t: Test, engine: string): Promise<void> {
  const { directory, lab, onNode1 } = labFor(t);
  /** As the client sees it, as soon as it answers. */
  const visit = () => lab('sh', 'client', 'curl', ...RETRYING, 'http://192.0.2.100/');

  await lab('up', '3', '--netns', '--engine', engine);
  writeFileSync(join(directory, 'website'), WEBSITE);
  await onNode1('crm', 'configure', 'load', 'update', join(directory, 'website'));
  t.match(await visit(), '<html');
  const [holder = ''] =
    /node\d/.exec((await onNode1('crm_resource', '-r', 'address', '--locate')).split('on:')[1] ?? '') ?? [];
  t.match(await onNode1('fence_lab', '--action=status', '--plug=node2'), 'Status: ON');
  await lab('cut', holder);
  t.match(await visit(), '<html', 'it answers again');
  const logs = ['node1', 'node2', 'node3'].map((node) =>
    readFileSync(join(directory, node, 'log', 'pacemaker.log'), 'utf8'),
  );
  const events = logs.flatMap((log) => log.split('\n').filter((line) => EVENTS.test(line)));
  const told = [...new Set(events.sort().map((line) => EVENTS.exec(line)?.slice(1).filter(Boolean).join(' ')))];
  t.match(told, [`start ${holder}`, `reboot ${holder}`, /^start node\d$/], 'fenced before it was started elsewhere');
  t.equal(told.length, 3);
}

/** The starts of the address, and what was fenced. */
const EVENTS = /execution of (start) operation for address on (node\d)|'(reboot)' targeting (node\d) .*: OK/;

t.test('an address moves with its website, from a node that was fenced', { skip }, (t) => moveWebsite(t, 'embedded'));

const noCorosync = skip || (!existsSync('/usr/sbin/corosync') && 'needs corosync');
t.test('so it does on a real Corosync', { skip: noCorosync }, (t) => moveWebsite(t, 'corosync'));

t.test('a secret is set only while Corosync encrypts', { skip: noCorosync }, async (t) => {
  const { directory, lab, onNode1 } = labFor(t);
  await lab('up', '1', '--engine', 'corosync');
  t.match(await onNode1('corosync-cfgtool', '-s'), 'transport knet');
  const file = join(directory, 'corosync.conf');
  const original = readFileSync(file, 'utf8');
  const setAfterReload = async (settings: string): Promise<string> => {
    writeFileSync(file, original.replace('secauth: on', settings));
    await onNode1('corosync-cfgtool', '-R');
    return onNode1('cibsecret', '--no-cib', 'set', 'db', 'password', 'value');
  };
  await t.resolves(setAfterReload('secauth: on'));
  await t.rejects(setAfterReload('secauth: on\ncrypto_cipher: none'), /does not enable encryption/);
  await t.resolves(setAfterReload('crypto_cipher: aes128\ncrypto_hash: sha256'));
});

t.test('nodes keep their configuration when they become machines, and back', { skip }, async (t) => {
  const { lab, onNode1 } = labFor(t);
  const kinds = [[], ['--netns'], ['--engine', 'embedded']];
  for (const [at, kind] of kinds.entries()) {
    await lab('up', '1', ...kind);
    await onNode1('crm', 'configure', 'tag', `made${at}`, 'node1');
    const tags = (await onNode1('crm', 'configure', 'show')).match(/made\d/g);
    t.same(tags, ['made0', 'made1', 'made2'].slice(0, at + 1));
    await lab('down');
  }
});

t.test('cuts of a network', async (t) => {
  const links = [
    { ifname: 'lo' },
    { ifname: 'lan' },
    { ifname: 'lan1' },
    { ifname: 'node1', master: 'lan' },
    { ifname: 'node2', master: 'lan' },
    { ifname: 'node3', master: 'lan1' },
  ];
  const added = (name: string) => `link add ${name} type bridge\nlink set ${name} up\n`;
  t.equal(
    partitionCommands(links, ['node2', 'node3']),
    `${added('lan2')}link set node2 master lan2\n${added('lan3')}link set node3 master lan3\n`,
    'who did not hear each other still do not',
  );
  const together = ['node1', 'node2', 'node3'].map((name) => `link set ${name} master lan\n`);
  t.equal(partitionCommands(links, 'together'), `${together.join('')}link del lan1\n`);
});

t.test('a node whose cluster was restarted can be frozen and killed', { skip }, async (t) => {
  const { lab, onNode1 } = labFor(t);
  await lab('up', '1', '--netns');
  await onNode1('pacemakerd', '--shutdown');
  for (const verb of ['start', 'freeze', 'thaw', 'freeze']) await lab(verb, 'node1');
  await t.resolves(lab('kill', 'node1'));
});

t.test("a command runs in the caller's directory, if the node has it", { skip }, async (t) => {
  const { lab, onNode1 } = labFor(t);
  const start = process.cwd();
  const hidden = mkdtempSync('/dev/shm/metronome-');
  t.teardown(() => {
    process.chdir(start);
    rmSync(hidden, { recursive: true });
  });
  await lab('up', '1', '--netns');
  process.chdir('/etc');
  t.equal(await onNode1('pwd'), '/etc\n');
  t.match(await onNode1('cat', 'hosts'), /192\.0\.2\.1\s+node1/, "a relative path names the node's file");
  process.chdir(hidden);
  t.equal(await onNode1('pwd'), '/\n');
});

t.test('a node can be entered as soon as it has been started', { skip }, async (t) => {
  const { directory, lab } = labFor(t);
  await lab('up', '1', '--netns');
  await lab('stop', 'node1');
  const script = join(directory, 'script');
  writeFileSync(script, 'lab start node1\nlab sh node1 hostname\n');
  t.match((await runBuiltCrm({ METRONOME_LAB: directory }, ['-f', script])).stdout, /^node1$/m);
});
