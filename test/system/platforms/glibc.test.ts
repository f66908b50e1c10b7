/** The versions of glibc in RHEL 8 and 9. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import t from 'tap';
import { corosyncConfiguration } from '../../harness/corosync.js';
import { eventually } from '../../harness/eventually.js';
import { inNamespace } from '../../harness/namespace.js';
import { testFailover } from './failover.js';
import { assertDaemonsOn, procFile, runningDaemons } from './platform.js';
import { copyFromHost, createSysroot, fetchLibraries, SYSROOT_PROGRAMS } from './sysroot.js';

const VERSIONS = ['2.28', '2.34'];
const COROSYNC = '/usr/sbin/corosync';
/** The oldest version that Debian 12's Corosync runs on. */
const COROSYNC_GLIBC = '2.34';

/** The client libraries that the daemons load at run time. */
const corosyncLibraries = (): string[] =>
  execFileSync('ldconfig', ['-p'], { encoding: 'utf8' }).match(
    /\/\S+\/lib(?:cfg|cmap|cpg|quorum|votequorum)\.so\.\d+$/gm,
  ) ?? [];

if (process.arch !== 'x64') t.plan(0, 'needs x86-64');
else if (inNamespace(SYSROOT_PROGRAMS, () => VERSIONS.forEach(fetchLibraries))) {
  for (const version of VERSIONS)
    t.test(`a failover on glibc ${version}`, async (t) => testFailover(t, await createSysroot(t, version)));

  const skip = !existsSync(COROSYNC) && 'needs corosync';
  t.test(`a node on Corosync and glibc ${COROSYNC_GLIBC}`, { skip }, async (t) => {
    const sysroot = await createSysroot(t, COROSYNC_GLIBC);
    const { root, run } = sysroot;
    copyFromHost(sysroot, [COROSYNC], corosyncLibraries());
    mkdirSync(`${root}/etc/corosync`);
    writeFileSync(`${root}/etc/corosync/corosync.conf`, corosyncConfiguration(1, '/tmp/corosync.log'));
    await run(`${COROSYNC}; pacemakerd > /tmp/pacemakerd.log 2>&1 &`);
    await run('crm expect quorum --timeout 2min || { tail /tmp/*.log /var/log/pacemaker/*.log; false; }');
    await run('crm configure property stonith-enabled=false; crm --wait configure primitive web ocf:metronome:Dummy');
    t.ok(existsSync(`${root}/run/resource-agents/Dummy-web.state`), 'the resource runs');
    assertDaemonsOn(t, sysroot, 1);
    const mapsOf = (daemon: string) => procFile(runningDaemons().find(({ name }) => name === daemon)?.pid ?? 0, 'maps');
    t.match(mapsOf('corosync'), `${root}/lib64/libknet`, 'the engine is Corosync');
    t.match(mapsOf('pacemaker-controld'), `${root}/lib64/libcpg`, "the controller uses Corosync's library");

    await run('pacemakerd --shutdown');
    await eventually('the daemons exit', () => runningDaemons().every(({ name }) => name === 'corosync'));
    t.notOk(existsSync(`${root}/run/resource-agents/Dummy-web.state`), 'the resource has stopped');
  });
}
