/** The manual's CI job, as an unprivileged user in a root that has only the tools' tarball, sh, cp and their libraries. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import t, { type Test } from 'tap';
import { buildPackages, ROOT } from '../harness/debian/cluster.js';
import { blocksOf } from '../harness/debian/manual.js';
import { startLab } from '../harness/lab-shell.js';
import { inNamespace } from '../harness/namespace.js';

/** In the /run of the test's namespace. */
const FRESH = '/run/fresh-root';
const NOBODY = '65534:65534';

const MAKE_ROOT = `mkdir -p ${FRESH}; cd ${FRESH}; mkdir tools job proc dev; mkdir -m 1777 tmp
tar -xf "$0" -C tools --strip-components=1
cp -L --parents /bin/sh /bin/cp $(ldd /bin/sh /bin/cp tools/bin/mcrm | grep -o '[[:space:]]/[^ ]*' | sort -u) .
mount -t proc proc proc
for name in null urandom; do touch dev/$name; mount --bind /dev/$name dev/$name; done
cp "$1"/cluster.* job; cp "$2" job/failover.test; chown -R ${NOBODY} job`;

function inFreshRoot(script: string): { status: number | null; output: string } {
  const job = `exec 2>&1; export PATH=/tools/bin:/bin HOME=/job; cd; ${script}`;
  const words = ['-n', 'chroot', `--userspec=${NOBODY}`, FRESH, '/bin/sh', '-c', job];
  const { status, stdout, stderr } = spawnSync('unshare', words, {
    env: { PATH: process.env['PATH'] },
    encoding: 'utf8',
  });
  return { status, output: stdout + stderr };
}

async function followManual(t: Test): Promise<void> {
  const [save, job] = blocksOf('failover-tests', 'On a laptop and in CI');
  const { directory, sh, lab } = await startLab(t, 3);
  t.match(await sh(`crm -w configure load update ${ROOT}/examples/lab.crm; crm_resource --wait`), { status: 0 });
  t.match(await sh(`cd $T; ${save.script}`), { status: 0, output: /^INFO: saved cluster.xml/ });
  const onNode = await sh('crm audit resources');
  await lab('down');
  const [tarball = ''] = buildPackages('tar', undefined, 'tools');
  execFileSync('sh', ['-ec', MAKE_ROOT, tarball, directory, `${ROOT}/examples/lab.test`]);

  const original = readFileSync(`${FRESH}/job/cluster.crm`, 'utf8');
  const check = (statement: string) => {
    writeFileSync(`${FRESH}/job/cluster.crm`, `${original}\n${statement}\n`);
    return inFreshRoot(job?.script ?? 'false');
  };
  t.same(inFreshRoot('CIB_file=cluster.xml mcrm audit resources'), onNode, 'the audit is that of the node');
  t.match(inFreshRoot("CIB_file=cluster.xml mcrm --compgen 45 'mcrm configure primitive q ocf:metronome:Stat'"), {
    output: /Stateful/,
  });
  t.match(check('primitive queue ocf:metronome:Dummy params sate=/run/q'), { status: 1, output: /parameter "sate"/ });
  t.match(check('location pin address rule -inf: #uname ne node1'), {
    status: 1,
    output: /failover.test:\d+: expect web started/,
  });
  const good = check('primitive queue ocf:metronome:Dummy params state=/run/q op monitor interval=10s');
  t.match(good, { status: 0, output: /6 passed, 0 failed.*16 failures simulated: no single point of failure/s });
  t.notMatch(good.output, 'one vote', 'the snapshot has the votes');
}

if (inNamespace(['chroot', 'ldd', 'tar'])) t.test('the CI job', followManual);
