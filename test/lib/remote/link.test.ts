import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { filesScript, HostFiles } from '../../../lib/remote/files.js';
import { Link } from '../../../lib/remote/link.js';
import { startThrough } from '../../../lib/remote/program.js';
import { installFakeSsh } from '../../harness/fake-ssh.js';

function open(t: Test) {
  const directory = t.testdir();
  const { PATH } = process.env;
  process.env['PATH'] = `${installFakeSsh(directory, { PATH: '/usr/bin:/bin', LEAK: 'login' })}:${PATH}`;
  const link = new Link({ host: 'admin@node1', usesSudo: false }, 'background');
  process.env['PATH'] = PATH;
  t.teardown(() => link.close());
  const run = (file: string, args: string[], options = {}) =>
    startThrough((script) => link.request(script), file, args, { env: {}, timeout: 60_000, ...options }).ended;
  return { directory, link, run };
}

t.test('arguments and input stay text, and are in no command line of ssh', async (t) => {
  const { directory, run } = open(t);
  const text = `a 'b' "c" $(touch ${directory}/x) \`id\` \\ \n}; exit\n\x1e1 \né`;
  t.same(await run('printf', ['%s', text]), { kind: 'exited', status: 0, stdout: text, stderr: '' });
  t.match(await run('sh', ['-c', 'cat; echo no >&2; exit 7'], { input: `${text}\0` }), {
    status: 7,
    stdout: `${text}\0`,
    stderr: 'no',
  });
  t.equal((await run('env', [], { env: { A: '1' } })).stdout, 'A=1\n', 'the environment is clean');
  t.match(readFileSync(join(directory, 'logins'), 'utf8'), /^[^\n]* -- admin@node1 sh\n$/);
});

t.test('requests run concurrently, and long replies do not mix', async (t) => {
  const { directory, link, run } = open(t);
  await link.request(`mkfifo ${directory}/gate`);
  const waiting = run('cat', [`${directory}/gate`]);
  const sizes = [200_000, 200_001, 200_002];
  const replies = await Promise.all(sizes.map((size) => link.request(`head -c ${size} /dev/urandom`)));
  t.same(
    replies.map(({ stdout }) => stdout.length),
    sizes,
  );
  await link.request(`echo open > ${directory}/gate`);
  t.equal((await waiting).stdout, 'open\n');
});

t.test('finished requests leave no children in the shell', async (t) => {
  const { link } = open(t);
  for (let count = 0; count < 10; count++) await link.request(':');
  const { stdout } = await link.request('cat /proc/$$/task/$$/children');
  t.ok(stdout.toString().trim().split(' ').length <= 1, stdout.toString());
});

t.test('an input file is in a private directory, which is removed', async (t) => {
  const { run } = open(t);
  const { stdout } = await run('sh', ['-c', 'cat in; stat -c %a .; pwd'], { input: 'x\n', inputFile: 'in' });
  t.match(stdout, /^x\n700\n/);
  const copied = await run('sh', ['-c', 'echo noise; cp in out'], { input: 'y', inputFile: 'in', outputFile: 'out' });
  t.equal(copied.stdout, 'y');
  t.match(await run('test', ['-e', stdout.split('\n')[2] ?? '']), { status: 1 });
});

t.test('the loss of the connection fails what is pending, and all that follows', async (t) => {
  const { directory, link } = open(t);
  await link.request(`mkfifo ${directory}/gate`);
  const lost = { code: 'ENOTCONN', message: /^lost the connection to admin@node1/ };
  await t.rejects(link.request(`kill -KILL $$; cat ${directory}/gate`), lost);
  writeFileSync(join(directory, 'gate'), '');
  await t.rejects(link.request(':'), lost);
});

t.test('a host without the relay says so, and still runs programs', async (t) => {
  const { link } = open(t);
  await link.request(':');
  await link.startRelay();
  await t.rejects(link.connect('cib'), { code: 'ENOTCONN', message: /has no 'metronome relay'/ });
  t.match(await link.request('exit 4'), { status: 4 });
});

t.test("a copy of the host's files answers as they do", async (t) => {
  const { directory, link } = open(t);
  const top = join(directory, 'top');
  mkdirSync(join(top, 'a b'), { recursive: true });
  writeFileSync(join(top, 'a b', 'agent'), 'one\0two', { mode: 0o750 });
  writeFileSync(join(top, 'empty'), '');
  symlinkSync('a b/agent', join(top, 'alias'));
  symlinkSync('nowhere', join(top, 'broken'));
  const files = new HostFiles();
  files.add(await link.request(filesScript({ listed: [[2, [top, '/no/such']]], read: [top], name: '*' })));
  t.same(files.list(top).sort(), ['a b', 'alias', 'broken', 'empty']);
  t.match(files.stat(join(top, 'alias')), { mode: 0o100750, size: 7 });
  t.equal(files.realPath(join(top, 'alias')), join(top, 'a b', 'agent'));
  t.same([files.read(join(top, 'alias')).toString(), files.read(join(top, 'empty')).length], ['one\0two', 0]);
  t.same([files.stat(join(top, 'broken')), files.stat('/etc/passwd')], [undefined, undefined]);
  t.throws(() => files.read('/etc/passwd'), { code: 'ENOENT' });
});
