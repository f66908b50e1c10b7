/** SBD changes by both clients. After every request, a model of sbd checks that confirmed fencing resets its target. */

import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CibError } from '../../../../cib/result/error.js';
import { repository } from '../../../harness/repository.js';
import { SharedDisks } from '../../../lib/hosts/sbd/disks.js';
import { type Layout, NAMES, SBD_FILE } from '../../../lib/hosts/site.js';
import { STORED_DELAYS } from '../../../lib/hosts/stored-delays.js';
import { CIB } from '../../../shell/levels/cluster/nodes.js';
import { PcsdSite } from './pcsd-site.js';

const directory = t.testdir();
const PAIR = ['host', 'beta'];
const ENABLE = 'pcs stonith sbd enable --no-watchdog-validation';
const ADD_NODE = 'pcs cluster node add gamma addr=10.0.0.3 --start --no-watchdog-validation';
const RECORD = '/var/lib/cluster-setup/sbd.json';
const pair = (name: string, value: string): string => `<nvpair id="${name}" name="${name}" value="${value}"/>`;

class SbdCluster {
  readonly storage = new SharedDisks();
  readonly site: PcsdSite;
  private readonly daemons = new Map<string, { disks: string[]; watchdog: number; slot: string }>();
  private readonly faults = new Set<string>();

  constructor(disks: readonly string[], watchdog = 5, layout: Layout = { members: NAMES }) {
    const parameters = pair('devices', disks.join()) + pair('pcmk_host_list', layout.members.join(' '));
    const device = `<primitive id="sbd" class="stonith" type="fence_sbd"><instance_attributes id="i">${parameters}</instance_attributes></primitive>`;
    const wait = disks.length > 0 ? '' : pair('stonith-watchdog-timeout', `${2 * watchdog}s`);
    const options = `<cluster_property_set id="cib-bootstrap-options">${wait}${pair('stonith-timeout', `${60 + 2 * watchdog}s`)}</cluster_property_set>`;
    const cib = CIB.replace('<crm_config/>', `<crm_config>${options}</crm_config>`).replace(
      '<resources/>',
      `<resources>${wait ? '' : device}</resources>`,
    );
    for (const disk of disks) this.storage.create(disk, [watchdog, 2, 1, 2 * watchdog]);
    this.site = new PcsdSite(directory, { ...layout, hasSbd: true }, { cib, program: this.storage.program });
    const text = `SBD_DEVICE="${disks.join(';')}"\nSBD_WATCHDOG_TIMEOUT=${watchdog}\n`;
    for (const name of layout.members)
      this.site.shell.node(name).files.set(SBD_FILE, Buffer.from(`${text}SBD_OPTS="-n ${name}"\n`));
    this.site.onChange = () => this.observe();
    this.observe();
  }

  value(name: string): string | undefined {
    return new RegExp(`name="${name}" value="(.*?)"`).exec(this.site.shell.saved())?.[1];
  }

  editCib(from: string, to: string): void {
    const { file, saved } = this.site.shell;
    writeFileSync(file, saved().replaceAll(from, to));
  }

  settings(node: string): string {
    return String(this.site.shell.node(node).files.get(SBD_FILE));
  }

  editSettings(from: string | RegExp, to: string): void {
    for (const { name, files } of this.site.all)
      files.set(SBD_FILE, Buffer.from(this.settings(name).replace(from, to)));
  }

  private observe(): void {
    for (const { name, services } of this.site.all) {
      if (!services.get('sbd')?.active) this.daemons.delete(name);
      else if (!this.daemons.has(name)) this.start(name);
      if (this.fence(name) === 'survives') this.faults.add(name);
    }
  }

  private start(name: string): void {
    const text = this.settings(name);
    const disks = (/-d .*/.exec(text) ?? /SBD_DEVICE=.*/.exec(text))?.[0].match(/\/dev\/\w+/g) ?? [];
    const alive = disks.flatMap((path) => this.storage.disks.get(path) ?? []);
    const slot = /-n (\w+)/.exec(text)?.[1] ?? name;
    for (const disk of alive) disk.slots.add(slot);
    this.daemons.set(name, { disks, slot, watchdog: alive[0]?.timeouts[0] ?? Number(/TIMEOUT=(\d+)/.exec(text)?.[1]) });
  }

  fence(name: string): 'resets' | 'survives' | 'fails' {
    const daemon = this.daemons.get(name);
    if (!daemon) return 'resets';
    const wait = Number.parseInt(this.value('stonith-watchdog-timeout') ?? '0', 10);
    if (wait > 0) return wait > daemon.watchdog ? 'resets' : 'survives';
    const listed = this.value('devices')?.split(',') ?? [];
    const written = listed.filter((path) => this.storage.disks.get(path)?.slots.has(name));
    if (2 * written.length <= listed.length || !this.value('pcmk_host_list')?.toLowerCase().includes(name))
      return 'fails';
    const msgwait = Math.min(...written.map((path) => this.storage.disks.get(path)?.timeouts[3] ?? 0));
    if (msgwait >= Number.parseInt(this.value('stonith-timeout') ?? '60', 10)) return 'fails';
    const isRead = daemon.slot === name && written.some((path) => daemon.disks.includes(path));
    return isRead && msgwait > daemon.watchdog ? 'resets' : 'survives';
  }

  async attempt(line: string): Promise<{ ok: boolean; said: string }> {
    const result = line.startsWith('pcs ')
      ? await this.site.pcs(line.slice(4)).then(({ code, stderr }) => ({ ok: code === 0, said: stderr }))
      : await this.site.shell.step(line);
    this.observe();
    assert.deepEqual([...this.faults], [], `${line}: fencing is confirmed, but these nodes run on`);
    return result;
  }

  /**
   * Each line succeeds, and leaves a cluster that can fence every node.
   * @returns the last output
   */
  async run(...lines: readonly string[]): Promise<string> {
    let output = '';
    for (const line of lines) {
      const { ok, said } = await this.attempt(line);
      assert(ok, `${line}: ${said}`);
      for (const name of NAMES) assert.equal(this.fence(name), 'resets', `${line}: ${name}`);
      output = said;
    }
    return output;
  }
}

const ROLLING = NAMES.map((name) => `cluster restart ${name}`);
const ADD = 'sbd device add /dev/b';
const REMOVE = 'sbd device remove /dev/a';

for (const [name, lines] of Object.entries({
  'two rolling restarts': [ADD, ...ROLLING, REMOVE, ...ROLLING],
  'one rolling restart': [ADD, REMOVE, ...ROLLING, REMOVE],
  'a full restart': [ADD, `${REMOVE} --force`],
  'both clients': [ADD, `${ENABLE} device=/dev/b`, ...ROLLING, `${ENABLE} device=/dev/b`],
  'three disks on the way': [`${ADD} /dev/c`, ...ROLLING, `${REMOVE} /dev/c`, ...ROLLING],
}))
  t.test(`a disk is replaced with ${name}`, async (t) => {
    const cluster = new SbdCluster(['/dev/a']);
    await cluster.run(...lines);
    t.equal(cluster.value('devices'), '/dev/b');
  });

for (const stopped of [[], NAMES])
  t.test(`a dead disk is replaced, with ${stopped.length} nodes stopped`, async (t) => {
    const cluster = new SbdCluster(['/dev/a'], 20, { members: NAMES, stopped });
    cluster.storage.disks.clear();
    for (const line of [ADD, 'cluster restart --all']) t.match(await cluster.attempt(line), { ok: true });
    await cluster.run(REMOVE, ...ROLLING);
    t.same(cluster.storage.disks.get('/dev/b')?.timeouts, [20, 2, 1, 40]);
  });

for (const [line, node, members] of [
  [ADD, 'gamma', NAMES],
  [`${ENABLE} device=/dev/a device=/dev/b`, 'gamma', NAMES],
  ['pcs stonith sbd device setup device=/dev/b --yes', 'host', NAMES],
  [`${ADD_NODE} device=/dev/b`, 'gamma', PAIR],
] as const)
  t.test(`one path of a multipath disk is refused: ${line}`, async (t) => {
    const cluster = new SbdCluster(['/dev/a'], 5, { members });
    cluster.storage.maps.set(`${node}:/dev/b`, 'mpatha');
    cluster.site.shell.votes.update();
    const before = cluster.site.fingerprint();
    const said = `On ${node}, /dev/b is one path of the multipath map mpatha`;
    t.match(await cluster.attempt(line), { ok: false, said });
    t.equal(cluster.site.fingerprint(), before);
    t.notOk(cluster.storage.disks.has('/dev/b'));
  });

t.test('a single path that is in use can be changed and replaced', async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  cluster.storage.maps.set('host:/dev/a', 'mpatha');
  await cluster.run('sbd configure watchdog-timeout=10', ADD, ...ROLLING, REMOVE, ...ROLLING);
  t.equal(cluster.value('devices'), '/dev/b');
});

t.test('a new watchdog device replaces the option that would override it', async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  cluster.editSettings('SBD_OPTS="', 'SBD_WATCHDOG_DEV=/dev/watchdog1\nSBD_OPTS="-w /dev/watchdog0 ');
  await cluster.run('sbd configure watchdog-device=/dev/watchdog1');
  t.match(cluster.settings('beta'), 'SBD_WATCHDOG_DEV=/dev/watchdog1\nSBD_OPTS="-n beta"');
});

t.test("the commands use the file that sbd's unit reads", async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  for (const { name, files } of cluster.site.all) {
    files.set('/lib/systemd/system/sbd.service', Buffer.from('[Service]\nEnvironmentFile=-/etc/default/sbd\n'));
    files.set('/etc/default/sbd', Buffer.from(`${cluster.settings(name)}SBD_STARTMODE=clean\n`));
  }
  await cluster.run(ADD);
  const used = String(cluster.site.shell.node('beta').files.get('/etc/default/sbd'));
  t.match(used, /dev.a;.dev.b.*SBD_STARTMODE=clean/s);
  t.equal(cluster.settings('beta'), used, "the cluster's daemons read the same");
});

t.test('a disk that is not shared is refused', async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  cluster.storage.unshared.add('gamma:/dev/b');
  t.match(await cluster.attempt(ADD), { ok: false, said: /gamma cannot read the SBD disk .dev.b/ });
  t.notMatch(cluster.value('devices') + cluster.settings('host'), '/dev/b');
});

for (const line of ['sbd configure watchdog-timeout=5', 'pcs stonith sbd device setup device=/dev/a --yes'])
  t.test(`msgwait is lowered only after the last restart: ${line}`, async (t) => {
    const cluster = new SbdCluster(['/dev/a'], 60);
    for (const restart of ROLLING) {
      t.match(await cluster.run(line), /Run this command again/);
      await cluster.run(restart);
    }
    t.notMatch(await cluster.run(line), /again/);
    t.same(cluster.storage.disks.get('/dev/a')?.timeouts, [5, 2, 1, 10]);
    await cluster.run('sbd configure watchdog-timeout=200', ...ROLLING, 'sbd configure watchdog-timeout=5 --force');
    t.same(cluster.storage.disks.get('/dev/a')?.timeouts, [5, 2, 1, 10]);
  });

t.test('pcs keeps diskless fencing, and waits for the longer timeout', async (t) => {
  const cluster = new SbdCluster([], 10);
  await cluster.run(`${ENABLE} SBD_WATCHDOG_TIMEOUT=50`, ...ROLLING, `${ENABLE} SBD_WATCHDOG_TIMEOUT=5`, ...ROLLING);
  t.equal(cluster.value('stonith-watchdog-timeout'), '100s');
});

t.test('pcs keeps the settings that it is not given', async (t) => {
  const cluster = new SbdCluster(['/dev/a'], 10);
  cluster.editSettings(/$/, 'SBD_DELAY_START=71\nSBD_WATCHDOG_DEV=/dev/watchdog1\n');
  await cluster.run(`${ENABLE} device=/dev/a SBD_STARTMODE=clean`);
  for (const line of ['SBD_DELAY_START=71', 'SBD_WATCHDOG_TIMEOUT=10', 'SBD_STARTMODE=clean', 'SBD_OPTS="-n beta"'])
    t.match(cluster.settings('beta'), line);
  t.match(cluster.settings('beta'), 'SBD_WATCHDOG_DEV=/dev/watchdog1');
});

for (const [disks, line, code] of [
  [[], 'pcs stonith sbd disable', 'fencing-impossible'],
  [['/dev/a'], 'pcs stonith sbd disable', 'sbd-disabled'],
  [['/dev/a'], ENABLE, 'sbd-wrong-disk'],
  [['/dev/a'], 'sbd configure watchdog-timeout=30 msgwait-timeout=20', 'msgwait-short'],
] as const)
  t.test(`${line} is refused with ${code}`, async (t) => {
    const cluster = new SbdCluster(disks, 10);
    const before = cluster.settings('beta') + cluster.site.shell.saved();
    t.match(await cluster.attempt(line), { ok: false, said: code });
    t.equal(cluster.settings('beta') + cluster.site.shell.saved(), before);
  });

t.test('crash dumps keep self-fencing on, and outlast the quorum device', async (t) => {
  const cluster = new SbdCluster([], 35, { members: NAMES, hasDevice: true });
  for (const { files } of cluster.site.all)
    files.set(SBD_FILE, Buffer.from('SBD_WATCHDOG_TIMEOUT=35\nSBD_OPTS="-Z -v"\n'));
  await cluster.run('sbd configure crashdump-watchdog-timeout=60', ...ROLLING);
  t.match(cluster.settings('beta'), 'SBD_WATCHDOG_TIMEOUT=59\nSBD_OPTS="-v -C 60 -Z"\n');
  t.match(await cluster.attempt('sbd configure watchdog-timeout=35'), { ok: false, said: /21s with -Z/ });
});

for (const [layout, line] of [
  [{ members: NAMES }, 'cluster remove -y gamma'],
  [{ members: NAMES }, 'pcs cluster node remove host'],
  [{ members: ['beta'] }, 'cluster join -y -c beta'],
  [{ members: PAIR, hasDevice: true }, 'cluster remove -y --qdevice'],
  [{ members: PAIR, hasDevice: true }, 'pcs quorum device remove'],
] as const)
  t.test(`${line} leaves a pair, and stores no delay`, async (t) => {
    const cluster = new SbdCluster(['/dev/a'], 5, layout);
    t.notMatch(await cluster.run(line), /fencing-race/);
    t.notMatch(cluster.site.shell.saved(), /delay|priority/);
  });

for (const line of [
  'pcs quorum device add model net host=gamma algorithm=ffsplit',
  'cluster init -y qdevice --qnetd-hostname arbiter',
  `${ADD_NODE} device=/dev/a`,
])
  t.test(`${line} removes the delays that 0.8.0 has stored`, async (t) => {
    const cluster = new SbdCluster(['/dev/a'], 5, { members: PAIR });
    const { file, saved } = cluster.site.shell;
    writeFileSync(file, saved().replace('</primitive>', `${STORED_DELAYS}$&`));
    t.match(saved(), /pcmk_delay_base/);
    await cluster.run(line);
    t.notMatch(saved(), /delay|priority/);
  });

t.test('a node that joins during the replacement of a disk has a slot on the old one', async () => {
  const cluster = new SbdCluster(['/dev/a'], 5, { members: PAIR });
  await cluster.run(ADD, REMOVE, `${ADD_NODE} device=/dev/b`);
});

t.test('the fence device may know a disk by another path', async (t) => {
  const cluster = new SbdCluster(['/dev/a'], 5, { members: PAIR });
  cluster.storage.link('/dev/a', '/dev/alias');
  cluster.editCib('/dev/a', '/dev/alias');
  const add = `${ADD_NODE} device=/dev/a --dry-run`;
  t.match(await cluster.site.pcs(add.slice(4)), { code: 0 });
  await cluster.site.pcs('cluster stop --all');
  t.match(await cluster.site.pcs(`${ENABLE.slice(4)} --dry-run`), { code: 1, stderr: /sbd-wrong-disk/ });
});

t.test("a node's own path is not replaced by one that names another disk there", async (t) => {
  const cluster = new SbdCluster(['/dev/a', '/dev/b']);
  cluster.storage.link('/dev/b', '/dev/own');
  cluster.storage.unshared.add('gamma:/dev/b');
  cluster.site.shell.node('gamma').files.set(SBD_FILE, Buffer.from('SBD_DEVICE="/dev/a;/dev/own"\n'));
  t.match(await cluster.attempt(REMOVE), { ok: false, said: /gamma cannot read/ });
});

t.test('fencing keeps the disk of a node that was skipped', async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  for (const disk of ['/dev/b', '/dev/c']) cluster.storage.create(disk);
  cluster.site.intercept = (_, node) => (node === 'gamma' ? { kind: 'unreachable', reason: 'refused' } : undefined);
  const line = `${ENABLE} device=/dev/a device=/dev/b device=/dev/c --skip-offline`;
  await cluster.run(line, ...ROLLING, line);
  t.equal(cluster.value('devices'), '/dev/a');
});

t.test('a short msgwait does not hide a shorter one', async (t) => {
  const cluster = new SbdCluster(['/dev/a'], 15);
  cluster.storage.create('/dev/a', [15, 2, 1, 25], NAMES);
  t.match(await cluster.attempt('sbd configure watchdog-timeout=60 msgwait-timeout=25'), {
    ok: false,
    said: /msgwait-short/,
  });
  await cluster.run('sbd configure msgwait-timeout=30');
});

t.test("the first disk's watchdog timeout must fit the msgwait of the others", async (t) => {
  const cluster = new SbdCluster(['/dev/a', '/dev/b', '/dev/c']);
  const line = 'pcs stonith sbd device setup device=/dev/a watchdog-timeout=60 msgwait-timeout=120 --yes';
  t.match(await cluster.attempt(line), { ok: false, said: /msgwait-short/ });
  await cluster.run(`${line} device=/dev/b device=/dev/c`, ...ROLLING);
});

t.test('a property is updated under the name that it has', async (t) => {
  const cluster = new SbdCluster([], 10);
  cluster.editCib('stonith-', 'fencing-');
  t.match(await cluster.attempt('sbd configure watchdog-timeout=50'), { ok: true });
  t.equal(cluster.value('fencing-watchdog-timeout'), '100s');
});

t.test('pcs counts votes to decide on the tie breaker', async (t) => {
  const edit = ['nodeid: 1', 'nodeid: 1\n quorum_votes: 2'] as const;
  const cluster = new SbdCluster([], 10, { members: NAMES, stopped: NAMES, edit });
  t.match(await cluster.run(ENABLE), 'auto_tie_breaker quorum option will be enabled');
});

t.test('a quorum device that can tie weighted votes is warned of', async (t) => {
  const edit = ['nodeid: 2', 'nodeid: 2\n quorum_votes: 2'] as const;
  const cluster = new SbdCluster([], 35, { members: PAIR, edit });
  t.match(await cluster.run('cluster init -y qdevice --qnetd-hostname arbiter --dry-run'), 'sbd-even-split');
});

t.test('a new node can be fenced', async (t) => {
  const cluster = new SbdCluster(['/dev/a'], 5, { members: PAIR });
  t.match(await cluster.attempt(`${ADD_NODE} device=/dev/b`), { ok: false, said: /gamma cannot read/ });
  await cluster.run(`${ADD_NODE} device=/dev/a`);
  t.equal(cluster.value('pcmk_host_list'), 'host beta gamma');
});

t.test('a host list is extended whatever its case and separators', async (t) => {
  const cluster = new SbdCluster(['/dev/a'], 5, { members: PAIR });
  cluster.editCib('value="host beta"', 'value="HOST,beta;"');
  await cluster.run(`${ADD_NODE} device=/dev/a`);
  t.equal(cluster.value('pcmk_host_list'), 'HOST beta gamma');
});

for (const [name, disks, line, property, value] of [
  ['device', ['/dev/a'], ADD, 'devices', '/dev/a,/dev/b'],
  ['timeout', [], 'sbd configure watchdog-timeout=5 --force', 'stonith-watchdog-timeout', '15s'],
  ['purge', ['/dev/a'], 'sbd purge --force', 'stonith-enabled', 'false'],
] as const)
  t.test(`an unfinished change of d352b256 is resumed: ${name}`, async (t) => {
    const cluster = new SbdCluster(disks, 35);
    const { files } = cluster.site.shell.node('host');
    files.set(RECORD, readFileSync(join(repository(import.meta.dirname), 'test/golden/stores/sbd-d352b256', name)));
    t.match(await cluster.run(line), 'Resuming an interrupted change');
    t.equal(cluster.value(property), value);
    t.notOk(files.has(RECORD));
  });

function remoteDevice(): string {
  const pairs = (pair('devices', '/dev/r') + pair('pcmk_host_list', 'remote1')).replaceAll('id="', 'id="r-');
  return `<primitive id="stonith-sbd" class="stonith" type="fence_sbd"><instance_attributes id="r-i">${pairs}</instance_attributes></primitive>`;
}

t.test("a remote node's fence device keeps its own disk", async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  cluster.editCib('</resources>', `${remoteDevice()}</resources>`);
  await cluster.run(ADD);
  t.equal(cluster.value('devices'), '/dev/a,/dev/b');
  t.match(cluster.site.shell.saved(), 'value="/dev/r"');
});

t.test('pcs on a stopped node does not trust its own CIB', async (t) => {
  const { site } = new SbdCluster([], 10, { members: NAMES, stopped: ['host'] });
  site.cibError = new CibError('ENOTCONN');
  const resets: string[] = [];
  site.intercept = (action, node) => {
    if (action !== 'set_stonith_watchdog_timeout_to_zero') return undefined;
    resets.push(node);
    return { kind: 'answered', status: 200, body: 'OK' };
  };
  for (const line of [`${ENABLE.slice(4)} SBD_WATCHDOG_TIMEOUT=60`, 'stonith sbd disable'])
    t.match(await site.pcs(line), { code: 1, stderr: /run this command on beta/ }, line);
  t.match(await site.pcs('stonith sbd disable --force'), { code: 0 });
  t.same(resets, ['beta']);
});

t.test('a configured disk is initialized before there is a cluster', async (t) => {
  const { site, storage } = new SbdCluster(['/dev/a'], 20, { members: NAMES, stopped: NAMES });
  rmSync(site.shell.conf);
  t.match(await site.pcs('stonith sbd device setup device=/dev/a --yes'), { code: 0 });
  t.same(storage.disks.get('/dev/a')?.timeouts, [5, 2, 1, 10]);
});

for (const line of [REMOVE, `${ENABLE} device=/dev/b device=/dev/c`])
  t.test(`a working disk is not removed before a failed one: ${line}`, async (t) => {
    const cluster = new SbdCluster(['/dev/a', '/dev/b', '/dev/c']);
    cluster.storage.disks.delete('/dev/c');
    t.match(await cluster.attempt(line), { ok: false, said: /cannot read .dev.c/ });
    t.equal(cluster.fence('beta'), 'resets');
    await cluster.run('sbd device remove /dev/c', REMOVE);
  });

t.test('a negative stonith-watchdog-timeout is replaced before the nodes get different timeouts', async (t) => {
  const cluster = new SbdCluster([], 60);
  cluster.editCib('"120s"', '"-1"');
  t.match(await cluster.attempt(`${ENABLE} SBD_WATCHDOG_TIMEOUT=60`), { ok: true });
  t.equal(cluster.value('stonith-watchdog-timeout'), '-1');
  t.match(await cluster.attempt(`${ENABLE} SBD_WATCHDOG_TIMEOUT=5`), { ok: true });
  t.equal(cluster.value('stonith-watchdog-timeout'), '120s');
});

t.test('fencing does not depend on a failed disk while all disks are replaced', async () => {
  const cluster = new SbdCluster(['/dev/a', '/dev/b', '/dev/c']);
  cluster.storage.disks.delete('/dev/a');
  cluster.storage.create('/dev/d');
  await cluster.run(`${ENABLE} device=/dev/d`, ...ROLLING);
});

t.test('a blank disk replaces a failed one under the same path, without a restart', async (t) => {
  const cluster = new SbdCluster(['/dev/a', '/dev/b', '/dev/c'], 20);
  cluster.storage.disks.delete('/dev/c');
  await cluster.run('sbd device remove /dev/c', 'sbd device add /dev/c');
  cluster.storage.disks.delete('/dev/a');
  t.equal(cluster.fence('beta'), 'resets');
});

t.test('disks in SBD_OPTS override SBD_DEVICE, and a change of the disks replaces them', async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  cluster.editSettings('"-n', '"-d /dev/a -n');
  await cluster.run(ADD, ...ROLLING, REMOVE, ...ROLLING);
  t.equal(cluster.value('devices'), '/dev/b');
});

t.test('settings are read as systemd reads them', async (t) => {
  for (const [from, to] of [
    [/\n/g, '\r\n'],
    [/DEVICE=/, 'DEVICE = '],
  ] as const) {
    const cluster = new SbdCluster(['/dev/a']);
    cluster.editSettings(from, to);
    await cluster.run('sbd configure watchdog-timeout=20');
    t.same(
      [cluster.value('stonith-watchdog-timeout'), cluster.storage.disks.get('/dev/a')?.timeouts[0]],
      [undefined, 20],
    );
  }
});

t.test("systemd's start timeout covers every form of SBD_DELAY_START", async (t) => {
  for (const [disks, delay, line] of [
    [['/dev/a'], 'yes', 'sbd configure watchdog-timeout=60'],
    [['/dev/a'], '1', 'sbd configure watchdog-timeout=10 msgwait-timeout=120'],
    [['/dev/a'], '2min', ADD],
    [['/dev/a'], 'yes', 'pcs stonith sbd device setup device=/dev/a watchdog-timeout=60 msgwait-timeout=120 --yes'],
    [[], 'no', `${ENABLE} SBD_DELAY_START=yes SBD_WATCHDOG_TIMEOUT=60`],
  ] as const) {
    const cluster = new SbdCluster(disks);
    cluster.editSettings(/$/, `SBD_DELAY_START=${delay}\n`);
    await cluster.run(line);
    const dropIn = cluster.site.shell.node('beta').files.get('/etc/systemd/system/sbd.service.d/sbd_delay_start.conf');
    t.ok(Number(/TimeoutSec=(\d+)/.exec(String(dropIn))?.[1]) > 120, `${delay}: ${line}`);
  }
});

t.test('a node reads its slot at least once per watchdog timeout', async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  for (const line of ['sbd configure', 'pcs stonith sbd device setup device=/dev/a --yes'])
    t.match(await cluster.attempt(`${line} loop-timeout=30`), { ok: false, said: /loop timeout \(30s\)/ });
  await cluster.run('sbd configure loop-timeout=2');
});

const HOST_NAME = '/proc/sys/kernel/hostname';

t.test('without -n, the slot is that of the host name', async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  cluster.editSettings(/-n \w+/, '');
  cluster.site.shell.node('beta').files.set(HOST_NAME, Buffer.from('Beta.example.com\n'));
  t.match(await cluster.attempt('sbd configure watchdog-timeout=20'), { ok: true });
  t.same([...(cluster.storage.disks.get('/dev/a')?.slots ?? [])], ['host', 'beta.example.com', 'gamma']);
});

t.test('init names a node whose host has another name, and fences only if the names match', async (t) => {
  const site = new PcsdSite(directory, { members: NAMES }, { program: new SharedDisks().program });
  const { step, node } = site.shell;
  const { files } = node('beta');
  files.set(HOST_NAME, Buffer.from('beta.example.com\n'));
  const init = 'cluster init sbd -y -s /dev/a';
  for (const line of [init, 'cluster restart --all']) t.ok((await step(line)).ok);
  const named = files.get(SBD_FILE) as Buffer;
  t.match(String(named), 'SBD_OPTS="-n beta"');
  files.set(SBD_FILE, Buffer.from(String(named).replace('-n beta', '')));
  t.match(await step(init), { ok: false, said: /beta.example.com.*sbd-wrong-name/ });
  files.set(SBD_FILE, named);
  t.match(await step(init), { ok: true });
});

t.test('a change follows the newer names of the fencing properties', async (t) => {
  const cluster = new SbdCluster([]);
  cluster.editCib('stonith-', 'fencing-');
  t.match(await cluster.attempt('sbd configure watchdog-timeout=60'), { ok: true });
  t.equal(cluster.value('fencing-watchdog-timeout'), '120s');
});

t.test('a second run finishes the addition of two disks', async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  const line = `${ADD} /dev/c`;
  t.match(await cluster.run(line), 'Run this command again');
  t.notMatch(await cluster.run(...ROLLING, line), 'Initializing');
  t.equal(cluster.value('devices'), '/dev/a,/dev/b,/dev/c');
});

t.test('hosts do not change while a shadow copy would get the edits of the CIB', async (t) => {
  const cluster = new SbdCluster([]);
  await cluster.run('cib new draft');
  for (const line of ['sbd configure watchdog-timeout=60 --force', 'cluster remove -y gamma'])
    t.match(await cluster.attempt(line), { ok: false, said: /needs the live CIB, but shadow copy draft/ });
  await cluster.run('--force cluster restart beta', 'cib use live', 'sbd configure watchdog-timeout=60 --force');
});

t.test('purge removes the watchdog device, which cannot fence without sbd', async (t) => {
  const cluster = new SbdCluster([]);
  await cluster.run('configure primitive watchdog stonith:fence_watchdog', 'sbd purge --force');
  t.notMatch(cluster.site.shell.saved(), 'fence_watchdog');
  t.equal(cluster.value('stonith-enabled'), 'false');
});

t.test("purge keeps a remote node's fence device, which cannot fence the cluster nodes", async (t) => {
  const cluster = new SbdCluster(['/dev/a']);
  cluster.editCib('</resources>', `${remoteDevice()}</resources>`);
  await cluster.run('sbd purge --force');
  t.equal(cluster.value('devices'), '/dev/r');
  t.equal(cluster.value('stonith-enabled'), 'false');
  const init = 'cluster init sbd -y -s /dev/a';
  for (const line of [init, 'cluster restart --all', init]) t.ok((await cluster.attempt(line)).ok, line);
  t.match(cluster.site.shell.saved(), 'value="/dev/a"', 'the cluster nodes get a device of their own again');
  t.equal(cluster.value('devices'), '/dev/r');
});
