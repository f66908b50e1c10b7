import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { diskDigest } from '../../../cib/digest/digest.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { cibWith } from '../../harness/cib.js';
import { repository } from '../../harness/repository.js';

const BIN = join(repository(dirname(fileURLToPath(import.meta.url))), 'dist', 'bin');
const skip = !existsSync(join(BIN, '..', 'metronome')) && 'the executable is not built';
const PRIMITIVES = 3000;

/** From 256 KiB of CIB, the executable restarts itself with other engine settings. */
function large(): string {
  const primitives = Array.from(
    { length: PRIMITIVES },
    (_, index) => `<primitive id="resource-number-${index}" class="ocf" provider="pacemaker" type="Dummy">
      <meta_attributes id="m${index}"><nvpair id="t${index}" name="target-role" value="Stopped"/></meta_attributes></primitive>`,
  );
  return `<cib validate-with="pacemaker-3.9" crm_feature_set="3.19.0" have-quorum="1" dc-uuid="1" admin_epoch="0" epoch="1" num_updates="0">
    <configuration><crm_config/><nodes><node id="1" uname="one"/></nodes><resources>${primitives.join('')}</resources><constraints/></configuration>
    <status><node_state id="1" uname="one" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>`;
}

function run(words: readonly string[], env: Record<string, string> = {}, input?: string, cwd = '.') {
  const [name = '', ...args] = words;
  const { status, stdout, stderr } = spawnSync(join(BIN, name), args, {
    env: { PATH: process.env['PATH'] ?? '', ...env },
    encoding: 'utf8',
    cwd,
    ...(input === undefined ? {} : { input }),
  });
  return { status, stdout, stderr };
}

t.test('a large CIB behaves like a small one', { skip }, (t) => {
  const file = join(t.testdir(), 'large.xml');
  const cib = large();
  writeFileSync(file, cib);
  const asItIs = { BUN_JSC_useDFGJIT: '1' };
  const cases = [
    ['crm_simulate', '-x', file, '-S', '-s'],
    ['crm_simulate', `-x${file}`, '--no-such-option'],
    ['crm_verify', `--xml-file=${file}`, '-V'],
    ['crm_mon', '-1', '-x', file, '--exclude=times', 'an argument'],
  ];
  for (const words of cases) t.same(run(words), run(words, asItIs), words.slice(0, 2).join(' '));
  const listed = run(['crm_resource', '--list-raw'], { CIB_file: file });
  t.equal(listed.stdout.split('\n').length, PRIMITIVES + 1);
  t.same(run(['crm_simulate', '-p', '-S'], {}, cib), run(['crm_simulate', '-x', file, '-S']));
  t.end();
});

t.test('a daemon keeps its arguments when it restarts itself', { skip }, (t) => {
  const asItIs = { MIMALLOC_PURGE_DELAY: '100' };
  for (const words of [
    ['corosync', '-v'],
    ['corosync', '-t', '-c', 'none of these'],
    ['pacemakerd', '--version'],
  ]) {
    const shown = run(words);
    t.same(shown, run(words, asItIs), words.join(' '));
    const [name = '', ...args] = words;
    const { status, stdout, stderr } = spawnSync(name, args, { env: { PATH: BIN }, encoding: 'utf8' });
    t.same({ status, stdout, stderr }, shown, 'found by its name');
  }
  const folder = t.testdir();
  symlinkSync('/bin/false', join(folder, 'corosync'));
  const other = spawnSync(join(BIN, 'corosync'), ['-v'], { argv0: 'corosync', env: { PATH: folder } });
  t.equal(other.status, 0, 'another program of that name is not run');
  t.end();
});

t.test('files in the working directory are not executed', { skip }, (t) => {
  const folder = t.testdir({
    'bunfig.toml': 'preload = ["./first.js"]\n',
    'first.js': "console.log('somebody else');\n",
    node_modules: {
      '@koromix': { [`koffi-linux-${process.arch}`]: { 'index.js': "console.log('somebody else');\n" } },
    },
    '.env': 'CIB_file=elsewhere.xml\n',
    'package.json': '{"type": "commonjs"}',
    'tsconfig.json': '{"compilerOptions": {"paths": {"*": ["./first.js"]}}}',
  });
  t.same(run(['crm_error', '0'], {}, undefined, folder), { status: 0, stdout: 'OK\n', stderr: '' });
  t.notMatch(run(['cibadmin', '-Q'], {}, undefined, folder).stderr, 'No such device', 'no such file is looked for');
  const native = run(['corosync-cfgtool', '-s'], { METRONOME_ENGINE: 'corosync' }, undefined, folder);
  t.notMatch(native.stdout, 'somebody else', 'nor is a package');
  t.end();
});

t.test('commands run in restricted environments', { skip }, (t) => {
  const said = (script: string, program = ['sh', '-c']) => {
    const [command = '', ...args] = [...program, script, join(BIN, 'crm_error')];
    const { status, stdout, stderr } = spawnSync(command, args, { encoding: 'utf8', cwd: t.testdir() });
    return { status, stdout, stderr };
  };
  const good = { status: 0, stdout: 'OK\n', stderr: '' };
  t.same(said('mkdir gone && cd gone && rmdir ../gone && exec "$0" 0'), good, 'in a directory that was deleted');
  if (process.getuid?.() === 0) {
    const apart = ['unshare', '-m', 'sh', '-c'];
    t.same(said('umount -l /proc && exec "$0" 0', apart), good, 'without /proc');
  }
  t.end();
});

t.test('no environment variable makes it write a file', { skip }, (t) => {
  const file = join(t.testdir({ precious: 'as it was' }), 'precious');
  for (const name of ['BUN_BYTECODE_DIGEST_OUT', 'BUN_BYTECODE_ORDER_OUT']) {
    t.same(run(['crm_error', '0'], { [name]: file }), { status: 0, stdout: 'OK\n', stderr: '' });
    t.equal(readFileSync(file, 'utf8'), 'as it was', name);
  }
  t.end();
});

t.test('no environment variable makes it run other code', { skip }, (t) => {
  const file = join(t.testdir({ 'other.js': "console.log('somebody else');\n" }), 'other.js');
  const env = { BUN_OPTIONS: `--preload ${file}`, NODE_OPTIONS: `--require ${file}`, BUN_BE_BUN: '1' };
  t.same(run(['crm_error', '0'], env), { status: 0, stdout: 'OK\n', stderr: '' });
  t.notMatch(run(['crm_error', '0'], { BUN_JSC_functionOverrides: file }).stderr, 'somebody else', 'it is not read');
  t.end();
});

t.test('CIB content is printed safely and kept private', { skip }, (t) => {
  const nodes = '<node id="1" uname="n$(reboot)"/><node id="2" uname="n&#10;;reboot"/>';
  const folder = t.testdir({ cib: cibWith({ nodes }) });
  const env = { CIB_file: join(folder, 'cib') };
  t.equal(run(['crm', '--compgen', '0', 'crm node standby n'], env).stdout, 'n\\$\\(reboot\\)\n');
  run(['pcs', '-f', env.CIB_file, 'cluster', 'cib', join(folder, 'saved')]);
  t.equal(statSync(join(folder, 'saved')).mode & 0o007, 0);
  t.end();
});

t.test('digests match those of other nodes', { skip }, (t) => {
  const cib = '<cib epoch="1"><configuration><nodes><node id="1" uname="naïve €😀"/></nodes></configuration></cib>';
  const { stdout } = run(['cibadmin', '--md5-sum', '--xml-pipe'], {}, cib);
  t.equal(stdout.trim(), diskDigest(parseXml(cib)));
  t.end();
});

t.test('the local time is that of the C library', { skip }, (t) => {
  const shown = (env: Record<string, string>) => run(['iso8601', '-d', '2026-07-01 09:00', '-L'], env).stdout;
  t.equal(shown({ TZ: 'CET-1CEST,M3.5.0,M10.5.0/3' }).replace(/0[12]:00$/m, '…'), 'Date: 2026-07-01 09:00:00 +…\n');
  t.equal(shown({ TZ: '<+0545>-5:45' }), 'Date: 2026-07-01 09:00:00 +05:45\n');
  // A zone that has no name, as where /etc/localtime is mounted into a container.
  const file = join(t.testdir(), 'localtime');
  const zone = '/usr/share/zoneinfo/Asia/Kolkata';
  if (existsSync(zone)) {
    copyFileSync(zone, file);
    t.equal(shown({ TZ: `:${file}` }), 'Date: 2026-07-01 09:00:00 +05:30\n');
  }
  t.end();
});

t.test('an argument with invalid UTF-8 is refused', { skip }, (t) => {
  const typed = (command: string) => {
    const { status, stderr } = spawnSync('sh', ['-c', `${command} "$(printf 'p\\344ss')"`], {
      cwd: BIN,
      encoding: 'utf8',
    });
    return { status, stderr };
  };
  t.same(typed('./crm_resource -r a -p b -v'), {
    status: 64,
    stderr: 'crm_resource: argument 6 is not valid UTF-8\n',
  });
  t.same(typed('./crm resource param a set b'), { status: 2, stderr: 'crm: argument 6 is not valid UTF-8\n' });
  t.end();
});

t.test('no environment variable changes the user identity', { skip }, (t) => {
  const env = { CIB_shadow: 'trial', HOME: t.testdir() };
  const [file, ...others] = [{}, { USER: 'root' }, { USER: 'nobody' }].map(
    (user) => run(['crm_shadow', '--file'], { ...env, ...user }).stdout,
  );
  t.match(file, 'shadow.trial');
  t.same(others, [file, file]);
  t.end();
});
