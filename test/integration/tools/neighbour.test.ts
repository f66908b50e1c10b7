/** The executable's effect on its caller and its host. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, constants, copyFileSync, existsSync, openSync, readdirSync, readFileSync, watch } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { repository } from '../../harness/repository.js';

const ROOT = repository(dirname(fileURLToPath(import.meta.url)));
const BIN = join(ROOT, 'dist', 'bin');
const EXAMPLE = join(ROOT, 'examples', 'lab.xml');
const skip = !existsSync(join(ROOT, 'dist', 'metronome')) && 'the executable is not built';
const NAMES = skip ? [] : readdirSync(BIN);
const DAEMON = /^(?:corosync|metronome-postgresql|pacemaker-.*|pcsd)$/;

/** A directory that stands for the node, so that no command reaches a cluster of this machine. */
const environment = (directory: string) => ({
  PATH: `${BIN}:/usr/bin:/bin`,
  HOME: directory,
  METRONOME_DIR: directory,
});

const isNonBlocking = (fd: number): boolean => {
  const [, flags = ''] = /^flags:\s*(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${fd}`, 'utf8')) ?? [];
  return (Number.parseInt(flags, 8) & constants.O_NONBLOCK) !== 0;
};

t.test("commands leave the caller's descriptors blocking", { skip }, async (t) => {
  const directory = t.testdir({ input: '' });
  const env = { ...environment(directory), CIB_file: join(directory, 'cib.xml') };
  copyFileSync(EXAMPLE, env.CIB_file);
  const descriptors = () => [
    openSync(join(directory, 'input'), 'r'),
    ...[1, 2].map(() => openSync(join(directory, 'output'), 'w')),
  ];
  const changed = (stdio: readonly number[]) => {
    const found = stdio.flatMap((fd, index) => (isNonBlocking(fd) ? [index] : []));
    for (const fd of stdio) closeSync(fd);
    return found;
  };
  const lines = [
    ...NAMES.flatMap((name) => [`${name} --help`, `${name} --no-such-option`]),
    'crm',
    'crm --version',
    'crm status',
    'crm configure show',
    'crm resource start none',
    'crm schema',
    'pcs status',
    'pcs config',
    'pcs resource enable none',
    'crm_mon -1',
    'cibadmin -Q',
    'crm_verify -L',
    'metronome',
    'metronome complete crm',
    'pcsd --version',
    'pacemaker-fenced metadata',
    'crm_error \ufffd',
  ];
  for (const line of lines) {
    const [name = '', ...args] = line.split(' ');
    const stdio = descriptors();
    spawnSync(join(BIN, name), args, { env, stdio });
    t.same(changed(stdio), [], line);
  }
  for (const signal of ['SIGINT', 'SIGKILL'] as const) {
    const stdio = descriptors();
    const child = spawn(join(BIN, 'crm_mon'), ['--output-as=text'], { env, stdio: [stdio[0], 'pipe', stdio[2]] });
    const exited = once(child, 'exit');
    await Promise.race([once(child.stdout as NodeJS.ReadableStream, 'data'), exited]);
    child.kill(signal);
    await exited;
    t.same(changed(stdio), [], signal);
  }
  const stdio = descriptors();
  const monitor = spawn(join(BIN, 'crm_mon'), ['--output-as=console'], { env: { ...env, CIB_file: '' }, stdio });
  const watcher = watch(join(directory, 'output'));
  await once(watcher, 'change');
  watcher.close();
  monitor.kill('SIGKILL');
  await once(monitor, 'exit');
  t.same(changed(stdio), [], 'the console in a file');
  const script = '(crm --version; seq 1 200000) | (read -r first; wc -l)';
  t.equal(spawnSync('sh', ['-c', script], { env, encoding: 'utf8' }).stdout, '200000\n');
});

t.test('with CIB_port every command refuses', { skip }, async (t) => {
  const env = { ...environment(t.testdir()), CIB_server: 'localhost' };
  for (const name of NAMES.filter((each) => !DAEMON.test(each) && each !== 'metronome')) {
    const result = spawnSync(join(BIN, name), ['--version'], { env: { ...env, CIB_port: '1234' }, encoding: 'utf8' });
    const status = name === 'crm' || name === 'pcs' ? 1 : 102;
    t.match(result, { status, stdout: /^$/, stderr: /CIB_port is set.*ssh NODE COMMAND/ }, name);
  }
  t.equal(spawnSync(join(BIN, 'crm_error'), ['0'], { env }).status, 0, 'CIB_server alone is ignored');
});

const cannotMount = spawnSync('unshare', ['-rm', 'true']).status !== 0 && 'mount namespaces are not available';

t.test('with strict overcommit a command reserves little', { skip: skip || cannotMount }, async (t) => {
  const report = 'grep VmData /proc/$PPID/status; ulimit -d; env | grep -E "^(BUN|MIMALLOC|METRONOME_SAVED)_"';
  const directory = t.testdir({ mode: '2\n', shell: `#!/bin/sh\n${report}\nexit 0\n` });
  const env = {
    ...environment(directory),
    CIB_file: EXAMPLE,
    CIB_shadow_dir: directory,
    SHELL: join(directory, 'shell'),
  };
  const run = (line: string) => {
    const script = `chmod +x shell; mount --bind mode /proc/sys/vm/overcommit_memory && ulimit -S -d 9000000 && ${line}`;
    return spawnSync('unshare', ['-rm', 'sh', '-c', script], { env, cwd: directory, encoding: 'utf8' });
  };
  const { stdout } = run('crm_shadow --create-empty copy');
  const [, kibibytes, inherited] = /VmData:\s*(\d+) kB\n(.*)$/s.exec(stdout) ?? [];
  t.ok(Number(kibibytes) < 200 * 1024, `${kibibytes} kB`);
  t.match(inherited, /^9000000\n(?!\w+=)/, 'its child has the limit of the caller, and no new variable');
  t.match(run(`crm_simulate -x /dev/fd/7 7<${EXAMPLE}`), { status: 0 }, 'an inherited descriptor stays open');
});
