/** Writing to special files, and under unusual permissions and mounts. */
import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import t, { type Test } from 'tap';

const MAIN = join(dirname(fileURLToPath(import.meta.url)), '../../../../main.js');
const CIB = `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/>
  <nodes><node id="1" uname="n"/></nodes><resources/><constraints/></configuration><status/></cib>`;

/** Run a line of bash in which `tool NAME …` is a command of ours and $CIB_file a CIB. */
function bash(t: Test, line: string, program = ['bash', '--norc', '-c']) {
  const directory = t.testdir({ 'cib.xml': CIB });
  const script = `tool() { "${process.execPath}" "${MAIN}" "$@"; }; cd "${directory}"; ${line}`;
  const env = { PATH: process.env['PATH'] ?? '', CIB_file: join(directory, 'cib.xml') };
  const [name = '', ...args] = [...program, script];
  const { status, stdout, stderr } = spawnSync(name, args, { encoding: 'utf8', env });
  return { status, stdout, stderr, directory };
}
type Run = ReturnType<typeof bash>;
const left = ({ directory }: Run): string[] => readdirSync(directory).sort();

t.test('pipes and descriptors', async (t) => {
  const piped = bash(t, 'tool crm_simulate -x cib.xml -RQ -G /dev/stdout | cat');
  t.match(piped, {
    stderr: '',
    stdout: /^<transition_graph[\s\S]*<\/transition_graph>\n$|^<transition_graph [^>]*\/>\n$/,
  });
  const substituted = bash(t, 'tool crm_simulate -x cib.xml -RQ -D >(cat > dot); wait $!; cat dot');
  t.match(substituted, { stderr: '', stdout: /^ *digraph/ });
  t.same(left(substituted), ['cib.xml', 'dot']);
  const within = bash(t, '(echo before; tool crm_simulate -x cib.xml -RQ -G /dev/stdout; echo after) > all; cat all');
  t.match(within.stdout, /^before\n<transition_graph[\s\S]*>\nafter\n$/, 'in order with other output');
});

const isRoot = process.getuid?.() === 0;
/** Runs bash in a private mount namespace. */
const MOUNTS = ['unshare', '-m', 'bash', '--norc', '-c'];
const canMount = isRoot && spawnSync('unshare', ['-m', 'mount', '-t', 'tmpfs', 'tmpfs', '/mnt']).status === 0;
const skip = !canMount && 'nothing can be mounted here';
const CHANGE = 'tool crm_attribute -n a -v 1';

t.test('a full disk', { skip }, async (t) => {
  const line = `mkdir full; mount -t tmpfs -o size=64k tmpfs full; cp cib.xml full; export CIB_file=$PWD/full/cib.xml
    dd if=/dev/zero of=full/fill bs=1k count=100 2>/dev/null
    ${CHANGE} 2>/dev/null; echo "full: $?"; cmp cib.xml full/cib.xml; rm full/fill; ${CHANGE}; echo "room: $?"; ls -A full`;
  t.match(bash(t, line, MOUNTS), { stdout: /^full: [1-9]\d*\nroom: 0\ncib.xml\n$/, stderr: '' });
});

t.test('a bind-mounted file', { skip }, async (t) => {
  const line = `cp cib.xml other; mount --bind other cib.xml; ${CHANGE}; echo $?; grep -c 'name="a"' other; ls -A`;
  t.match(bash(t, line, MOUNTS), { stdout: '0\n1\ncib.xml\nother\n', stderr: '' });
});

t.test('a directory that cannot be written to', { skip: !isRoot && 'needs root' }, async (t) => {
  // The checkout may be out of the other user's reach.
  const directory = mkdtempSync('/tmp/metronome-write-');
  t.teardown(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'cib.xml');
  writeFileSync(file, 'old');
  chmodSync(file, 0o666);
  chmodSync(directory, 0o755);
  // Privileges are dropped after start-up, because Node may be readable only by root.
  const script = `import { writeDurably } from ${JSON.stringify(join(dirname(MAIN), 'lib', 'os', 'fs', 'write.js'))};
    import { withLock } from ${JSON.stringify(join(dirname(MAIN), 'lib', 'os', 'fs', 'lock.js'))};
    process.setuid(65534); await withLock('${file}', async () => writeDurably('${file}', 'new'));`;
  // Omits the test runner's hooks, which write root-owned files.
  const command = ['-i', process.execPath, '--input-type=module', '-e', script];
  const { stderr } = spawnSync('env', command, { encoding: 'utf8' });
  t.equal(stderr, '');
  t.equal(readFileSync(file, 'utf8'), 'new');
  t.equal(existsSync(`${directory}/.cib.xml.lock`), false);
  writeFileSync(file, CIB);
});

t.test('a symbolic link to a missing file stays a link', async (t) => {
  t.match(
    bash(t, 'ln -s target link; tool crm configure save link; readlink link; cat target').stdout,
    /^target\nnode 1: n/,
  );
});

t.test('a file name of the maximum length', async (t) => {
  const line = `export CIB_file=x${'ä'.repeat(127)}; mv cib.xml $CIB_file; ${CHANGE}; grep -c 'name="a"' $CIB_file`;
  const run = bash(t, line);
  t.match(run, { stdout: /^1\n$/, stderr: /^$/ });
  t.equal(left(run).length, 1);
});

/** Without capabilities, root is subject to a file's mode too. */
const UNPRIVILEGED = [...(isRoot ? ['setpriv', '--bounding-set=-all', '--inh-caps=-all'] : []), 'bash', '--norc', '-c'];
const succeeds = ([name = '', ...args]: readonly string[]): boolean =>
  spawnSync(name, [...args, `"${process.execPath}" -v && test -w "${MAIN}"`]).status === 0;

t.test('file modes', { skip: !succeeds(UNPRIVILEGED) && 'cannot drop capabilities' }, async (t) => {
  const line = `chmod 444 cib.xml; ${CHANGE} || echo refused; grep -c 'name="a"' cib.xml
    mkdir -m 300 drop; tool crm configure save drop/file && cat drop/file; chmod 700 drop`;
  const { stdout } = bash(t, line, UNPRIVILEGED);
  t.match(stdout, /^refused\n0\n/, 'a write-protected CIB is not replaced');
  t.match(stdout, /node 1: n/, 'a directory need not be readable');
});

const hasUserNamespaces = isRoot && succeeds(['unshare', '-r', 'bash', '-c']);

t.test(
  'a group that a rootless container does not map',
  { skip: !hasUserNamespaces && 'needs root and user namespaces' },
  async (t) => {
    const line = `chgrp 1234 cib.xml; export -f tool; unshare -r bash -c '${CHANGE}' && stat -c %g cib.xml`;
    t.equal(bash(t, line).stdout, '1234\n');
  },
);
