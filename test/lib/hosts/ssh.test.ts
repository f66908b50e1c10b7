import {
  chmodSync,
  chownSync,
  closeSync,
  constants,
  existsSync,
  openSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { type SshSettings, sshRunner } from '../../../lib/hosts/ssh.js';
import { shellLine } from '../../../lib/os/processes/shell-line.js';

/** An ssh that logs what it is called with, and runs the line here in a noisy shell. Some host names select a fault. */
function runner(directory: string, settings: Partial<SshSettings> = {}) {
  const log = join(directory, 'log');
  writeFileSync(
    join(directory, 'ssh'),
    `#!/bin/sh
echo "$*" >> ${log}
while [ "$1" = -o ]; do shift 2; done
[ "$1" = -- ] && shift || exit 255
case $1 in cloud) echo 'Please login as the user "admin" rather than the user "root".'; exit 142;; esac
case $1 in rebuilt) printf '@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @\\nHost key verification failed.\\n' >&2; exit 255;; esac
case $1 in prompt) exit 130;; esac
case $1 in merged) exec 2>&1;; esac
case $1 in *sh) exec "$1" -c "$2";; esac
case $1 in down) echo 'ssh: connect to host down port 22: No route to host' >&2; exit 255;; esac
case $1 in noroot) [ -e ${directory}/open ] || { echo 'root@noroot: Permission denied (publickey).' >&2; exit 255; };; esac
case $1 in *@noroot) [ ! -e ${directory}/locked ] || { echo 'Permission denied (publickey).' >&2; exit 255; };; esac
case $1 in cut) head -c 2 | sh -c "$2"; exit 255;; esac
printf Welcome; echo Banner >&2
sh -xc "$2"
printf 1; echo Goodbye >&2; exit 7
`,
  );
  chmodSync(join(directory, 'ssh'), 0o755);
  const sudo = `[ "$7" != forbidden ] || { echo 'sudo-rs: interactive authentication is required' >&2; exit 1; }; shift 2; exec "$@"`;
  writeFileSync(join(directory, 'sudo'), `#!/bin/sh\n${sudo}\n`, { mode: 0o755 });
  return {
    log: () => readFileSync(log, 'utf8'),
    at: sshRunner({
      self: ['here'],
      env: { PATH: `${directory}:/usr/bin:/bin`, SUDO_USER: 'a-sudoer' },
      users: [],
      disabled: false,
      interactive: false,
      runDirectory: directory,
      ...settings,
    }),
  };
}

t.test('arguments reach the program unchanged', async (t) => {
  const { at } = runner(t.testdir());
  const words = ["it's", 'a b', '$HOME', '', '*', '"', '--', 'ü', 'a!b', '\\\\', '\n\n#\\\n'];
  const shells = ['bash', 'zsh', 'tcsh', 'fish'].filter((name) => existsSync(`/usr/bin/${name}`));
  for (const host of [undefined, 'here', 'other', ...shells]) {
    const { status, stdout } = await at.run(host, ['printf', '<%s>', ...words]);
    t.match({ status, stdout }, { status: 0, stdout: words.map((word) => `<${word}>`).join('') }, String(host));
  }
  t.equal(shellLine(['ls', '-l', 'a b']), "ls -l 'a b'");
});

t.test('status, streams and input are those of the program', async (t) => {
  const { at } = runner(t.testdir());
  for (const host of [undefined, 'other']) {
    const done = await at.run(host, ['sh', '-c', 'cat; echo no >&2; exit 3'], 'in');
    t.same(done, { status: 3, stdout: 'in', stderr: 'no\n' }, String(host));
    t.equal((await at.run(host, ['no-such-program'])).status, 127, String(host));
  }
  t.equal((await at.run(undefined, ['sh', '-c', 'kill -9 $$'])).status, 137);
});

t.test('a node that cannot be reached is named', async (t) => {
  const { at, log } = runner(t.testdir());
  const expected = { message: 'down: cannot be reached by ssh: ssh: connect to host down port 22: No route to host' };
  await t.rejects(at.run('down', ['true']), expected);
  await t.rejects(at.read('down', '/etc/motd'), expected);
  await t.rejects(at.write('down', '/tmp/x', ''), expected);
  t.match(log(), /BatchMode=yes/, 'nobody is asked for a password');
  for (const address of ['-oX', '@-oX', 'bob@-oX', '-oX@other', 'bob@'])
    await t.rejects(at.run(address, ['true']), { message: /invalid node name/ }, address);
  await t.rejects(at.run('rebuilt', ['true']), { message: /ssh-keygen -R rebuilt$/ });
});

t.test('SSH preferences', async (t) => {
  const off = runner(t.testdir(), { disabled: true });
  await t.rejects(off.at.run('other', ['true']), { message: /core\.no_ssh/ });
  t.equal((await off.at.run('here', ['true'])).status, 0);
  const named = runner(t.testdir(), { users: ['bob@other'], interactive: true });
  await named.at.run('other', ['true']);
  t.match(named.log(), ' bob@other sudo -n -H sh -c ');
  await t.rejects(named.at.run('other', ['forbidden']), { message: /bob needs sudo without a password/ });
  t.notMatch(named.log(), /BatchMode/);
});

t.test('local and remote files', async (t) => {
  const directory = t.testdir();
  const { at } = runner(directory);
  const bytes = Buffer.from('\x00\xff\n\x1ecrm-end\x1e0;\x1ecrm-begin\x1e\x80', 'latin1');
  for (const host of [undefined, 'other']) {
    const path = join(directory, `new/${host}`, 'secret');
    t.equal(await at.read(host, path), undefined, `${host}: there is none yet`);
    await at.write(host, path, bytes, 0o400);
    t.same(await at.read(host, path), bytes, `${host}: read back`);
    t.equal(statSync(path).mode & 0o777, 0o400, `${host}: permissions`);
  }
  writeFileSync(join(directory, 'from'), 'x', { mode: 0o640 });
  await at.copy('other', join(directory, 'from'), join(directory, 'copies/to'));
  t.equal(statSync(join(directory, 'copies/to')).mode & 0o777, 0o640);
  await t.rejects(at.copy('other', join(directory, 'none'), '/tmp/none'), { message: /none: No such file/ });
  await t.rejects(at.write('other', join(directory, 'from/x'), ''), { message: /^other: cannot write/ });
  await t.rejects(at.read('other', directory), { message: /^other: cannot read/ });
  t.same(readdirSync(join(directory, 'copies')), ['to']);
});

t.test("a program's status 255, a refused root login and a broken connection", async (t) => {
  const directory = t.testdir({ file: 'former' });
  const { at, log } = runner(directory);
  t.same(await at.run('other', ['sh', '-c', 'exit 255']), { status: 255, stdout: '', stderr: '' });
  t.match(await at.run('noroot', ['echo', 'in']), { stdout: 'in' });
  t.match(log(), 'a-sudoer@noroot sudo');
  await t.rejects(at.write('cut', join(directory, 'file'), 'new text'));
  t.equal(readFileSync(join(directory, 'file'), 'utf8'), 'former');
});

t.test('later commands begin with the login that worked, since sshd blocks a source for refused logins', async (t) => {
  const directory = t.testdir();
  const loginsOfCommand = async (): Promise<string[] | null> => {
    writeFileSync(join(directory, 'log'), '');
    const { at, log } = runner(directory);
    await at.run('noroot', ['true']).catch(() => {});
    return log().match(/(?<= -- )\S*noroot/g);
  };
  t.same(await loginsOfCommand(), ['noroot', 'a-sudoer@noroot']);
  t.same(await loginsOfCommand(), ['a-sudoer@noroot']);
  writeFileSync(join(directory, 'locked'), '');
  t.same(await loginsOfCommand(), ['a-sudoer@noroot', 'noroot'], 'each is tried once if both are refused');
  writeFileSync(join(directory, 'open'), '');
  t.same(await loginsOfCommand(), ['a-sudoer@noroot', 'noroot']);
  t.same(await loginsOfCommand(), ['noroot']);
});

t.test('a login that runs no command gives no answer', async (t) => {
  const directory = t.testdir();
  const { at, log } = runner(directory, { interactive: true });
  await t.rejects(at.run('merged', ['true']), { message: /incomplete output/ });
  t.same(await at.run('cloud', ['printf', 'in']), { status: 0, stdout: 'in', stderr: '' }, "as sudo's caller");
  await t.rejects(at.run('prompt', ['true']), { code: 'ENOTCONN' });
  t.notMatch(log(), 'BatchMode');
  t.match((await at.run('other', ['printenv', 'PATH'])).stdout, ':/usr/local/sbin');
  t.match(log(), 'BatchMode', 'there is no second prompt after Ctrl-C');
  const root = runner(directory, { env: { PATH: directory } });
  await t.rejects(root.at.run('cloud', ['true']), { code: 'EACCES', message: /did not run the command: Please login/ });
});

t.test(
  'a copy keeps the owner of the file that it replaces',
  { skip: process.getuid?.() !== 0 && 'needs root' },
  async (t) => {
    const directory = t.testdir({ from: 'new', to: 'old' });
    const to = join(directory, 'to');
    chownSync(to, 1, 2);
    await runner(directory).at.copy('other', join(directory, 'from'), to);
    t.same([readFileSync(to, 'utf8'), statSync(to).uid, statSync(to).gid], ['new', 1, 2]);
  },
);

t.test('a write follows a symbolic link, and does not replace a directory', async (t) => {
  for (const host of [undefined, 'other']) {
    const directory = t.testdir({ file: 'old', link: t.fixture('symlink', 'file'), inner: {} });
    const { at } = runner(directory);
    await at.write(host, join(directory, 'link'), 'new');
    t.equal(readFileSync(join(directory, 'file'), 'utf8'), 'new');
    await t.rejects(at.write(host, join(directory, 'inner'), 'new'));
  }
});

t.test("a copy's new directory is as accessible as the original's", async (t) => {
  const directory = t.testdir({ private: { file: 'secret' } });
  chmodSync(join(directory, 'private'), 0o700);
  const { at } = runner(directory);
  for (const [from, mode] of [
    ['/etc/passwd', 0o755],
    [join(directory, 'private/file'), 0o700],
  ] as const) {
    await at.copy('other', from, join(directory, `${mode}/file`));
    t.equal(statSync(join(directory, `${mode}`)).mode & 0o777, mode);
  }
});

t.test('a write preserves the special file behind a link, such as that of a masked unit', async (t) => {
  const directory = t.testdir({ link: t.fixture('symlink', 'pipe') });
  const { at } = runner(directory);
  await at.run(undefined, ['mkfifo', '-m666', join(directory, 'pipe')]);
  await t.rejects(at.write('other', join(directory, 'link'), 'new'), /not a regular file/);
  const reader = openSync(join(directory, 'pipe'), 'r+');
  await at.write(undefined, join(directory, 'link'), 'new', 0o600).finally(() => closeSync(reader));
  t.equal(statSync(join(directory, 'pipe')).mode, constants.S_IFIFO | 0o666);
});
