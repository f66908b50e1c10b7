/** Archives: cluster reports and configuration backups. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { CibFile } from '../../../harness/cib-file.js';
import { pcs } from '../../../harness/pcs.js';

const skip = spawnSync('bzip2', ['--version']).error ? 'bzip2 is not installed' : false;

t.test('pcs cluster report', { skip }, async (t) => {
  const cib = new CibFile({ nodes: `<node id="1" uname="${hostname()}"/>` });
  t.teardown(() => cib.remove());
  const world = { env: { ...process.env, CIB_file: cib.path, PCS_SETTINGS_cib_dir: cib.directory } };
  const name = join(cib.directory, 'case');
  writeFileSync(`${name}.tar.bz2`, 'old');
  t.match(await pcs(`cluster report ${name}`, world), { code: 1, stderr: /already exists, use --overwrite/ });
  t.match(await pcs(`cluster report ${name} --from 1H --to 2H --overwrite`, world), { code: 1 });
  t.equal(readFileSync(`${name}.tar.bz2`, 'utf8'), 'old');
  t.match(await pcs(`cluster report ${name} --from 1M --overwrite`, world), { code: 0 });
  const { code, stderr } = await pcs(`cluster report ${name} --from 2M --to 1M --force`, world);
  t.equal(code, 0, stderr);
  const { stdout } = spawnSync('tar', ['-tjf', `${name}.tar.bz2`], { encoding: 'utf8' });
  t.match(stdout, `case/${hostname()}/cib.xml`);
});

t.test('pcs config backup', { skip }, async (t) => {
  const directory = t.testdir({ 'cib.xml': '<cib/>', 'uidgid.d': { a: 'uidgid {}' }, 'old.tar.bz2': 'old' });
  const at = (name: string): string => join(directory, name);
  const env = {
    ...process.env,
    PCS_SETTINGS_cib_dir: directory,
    PCS_SETTINGS_corosync_conf_file: at('corosync.conf'),
    PCS_SETTINGS_corosync_uidgid_dir: at('uidgid.d'),
    PCS_SETTINGS_corosync_authkey_file: at('none'),
    PCS_SETTINGS_pacemaker_authkey_file: at('none'),
    PCS_SETTINGS_pcsd_settings_conf_location: at('none'),
    PCS_SETTINGS_sbd_config: at('sbd'),
    PCS_SETTINGS_corosync_qdevice_net_client_certs_dir: at('nssdb'),
  };
  t.match(await pcs(`config backup ${at('new')}`, { env }), {
    code: 1,
    stderr: /unable to create tarball: No such file/,
  });
  writeFileSync(at('corosync.conf'), 'totem {}');
  t.match(await pcs(`config backup ${at('old')}`, { env }), { code: 1, stderr: /already exists, use --force/ });
  t.match(await pcs(`config backup ${at('new')}`, { env }), { code: 0, stderr: '' });
  const { stdout } = spawnSync('tar', ['-tjf', at('new.tar.bz2')], { encoding: 'utf8' });
  t.equal(stdout, 'version.txt\ncib.xml\ncorosync.conf\nuidgid.d/\nuidgid.d/a\n');

  const pins = ['1000001', 'INFINITY'].map(
    (score, at) => `<rsc_location id="cli-prefer-r${at}" rsc="r${at}" node="n1" score="${score}"/>`,
  );
  writeFileSync(at('cib.xml'), `<cib><configuration><constraints>${pins.join('')}</constraints></configuration></cib>`);
  t.match(await pcs(`config backup ${at('moving')}`, { env }), { code: 0 });
  const saved = spawnSync('tar', ['-xjOf', at('moving.tar.bz2'), 'cib.xml'], { encoding: 'utf8' }).stdout;
  t.same(saved.match(/cli-prefer-\w+/g), ['cli-prefer-r1'], 'it lacks the constraint of a running move');
  writeFileSync(at('cib.xml'), '<cib/>');

  t.match(await pcs(`config backup ${at('old')} --force`, { env }), { code: 0 });
  writeFileSync(at('corosync.conf'), 'damaged');
  // As a lab node, the command needs neither systemd nor the hacluster account.
  const node = { env: { ...env, METRONOME_DIR: directory, METRONOME_NODE: 'n1' } };
  t.match(await pcs(`config restore ${at('old.tar.bz2')} --local --request-timeout=60`, node), {
    code: 0,
    stderr: /^$/,
  });
  t.equal(readFileSync(at('corosync.conf'), 'utf8'), 'totem {}');

  const settings = (name: string): string => `SBD_DEVICE=/dev/disk\nSBD_OPTS="-n ${name}"\n`;
  const restore = () => pcs(`config restore ${at('whole.tar.bz2')} --local`, node);
  mkdirSync(at('nssdb'));
  writeFileSync(at('nssdb/key4.db'), 'key');
  writeFileSync(at('sbd'), settings('n1'));
  t.match(await pcs(`config backup ${at('whole')}`, { env }), { code: 0, stderr: '' });
  t.equal(spawnSync('tar', ['-xjOf', at('whole.tar.bz2'), 'sbd'], { encoding: 'utf8' }).stdout, settings('n1'));
  writeFileSync(at('nssdb/key4.db'), 'renewed');
  writeFileSync(at('sbd'), settings('n2'));
  t.match(await restore(), { code: 0, stderr: /^$/ });
  t.equal(readFileSync(at('nssdb/key4.db'), 'utf8'), 'renewed', 'a node keeps its certificates');
  t.equal(readFileSync(at('sbd'), 'utf8'), settings('n2'), 'and its name on the disk');
  rmSync(at('nssdb'), { recursive: true });
  writeFileSync(at('sbd'), '# sample\n');
  t.match(await restore(), { code: 0, stderr: /SBD settings differ.*sbd\.from-backup/ });
  t.equal(readFileSync(at('nssdb/key4.db'), 'utf8'), 'key');
  t.equal(statSync(at('nssdb/key4.db')).mode & 0o777, 0o600);
  t.same(
    [at('sbd'), at('sbd.from-backup')].map((path) => readFileSync(path, 'utf8')),
    ['# sample\n', settings('n1')],
  );
});

t.test('pcs cluster config calls a node without a name by its address', async (t) => {
  const directory = t.testdir({ conf: 'totem {\ncluster_name: c\n}\nnodelist {\nnode {\nring0_addr: one\n}\n}\n' });
  const { stdout } = await pcs(`cluster config --corosync_conf ${directory}/conf`);
  t.match(stdout, /Nodes:\n {2}one:\n {4}Link 0 address: one\n$/);
});
