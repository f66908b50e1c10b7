/** Commands that run programs on this host: which ones, in which order, and what is refused. */
import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { pcs } from '../../harness/pcs.js';

const directory = t.testdir({});
const database = join(directory, 'nssdb');
const log = join(directory, 'log');
const env = { PATH: directory, PCS_SETTINGS_corosync_qdevice_net_server_certs_dir: database };

/** Mock programs that log their arguments. */
const PROGRAMS = {
  test: '',
  systemctl: `[ "$1" = show ] || echo "systemctl $*" >> ${log}`,
  sbd: `echo "sbd $*" >> ${log}`,
  chgrp: `echo "chgrp $*" >> ${log}`,
  killall: `echo "killall $*" >> ${log}; exit 1`,
  'corosync-qnetd-certutil': `echo "certutil $*" >> ${log}`,
  'corosync-qnetd-tool': `case "$*" in -l*) echo 'Cluster "c":';; *) echo "QNetd $*";; esac`,
};
for (const [name, script] of Object.entries(PROGRAMS)) {
  writeFileSync(join(directory, name), `#!/bin/sh\n${script}\n`);
  chmodSync(join(directory, name), 0o755);
}

interface Case {
  readonly isSetUp?: boolean;
  readonly output?: string;
  readonly ran?: string;
  readonly refused?: string;
}

const systemctlCall = (verb: string): string => `systemctl ${verb} corosync-qnetd.service\n`;
const CASES: Readonly<Record<string, Case>> = {
  'qdevice setup model net --start': { ran: `certutil -i\nchgrp -R coroqnetd ${database}\n${systemctlCall('start')}` },
  'qdevice setup model disk': { refused: "'disk' is not a valid model value, use 'net'" },
  'qdevice setup model net': { isSetUp: true, refused: "Quorum device 'net' has been already initialized" },
  'qdevice start net': { refused: "Quorum device 'net' has not been initialized yet" },
  'qdevice stop net': { refused: "Quorum device is currently being used by cluster(s): 'c', use --force to override" },
  'qdevice destroy net --force': { isSetUp: true, ran: systemctlCall('stop') + systemctlCall('disable') },
  'qdevice disable net': { ran: systemctlCall('disable') },
  'qdevice kill net': { ran: 'killall --quiet --signal 9 -- corosync-qnetd\n' },
  'qdevice status net c --full': { output: 'QNetd -s -v\nCluster "c":\n\n' },
  'status qdevice net': { output: 'QNetd -s\nCluster "c":\n\n' },
  'stonith sbd watchdog test': {
    refused:
      'This operation is expected to force-reboot this system without following any shutdown procedures, use --yes to override',
  },
  'cluster kill': {
    ran: 'killall -9 pacemaker-attrd pacemaker-based pacemaker-controld pacemaker-execd pacemaker-fenced pacemaker-remoted pacemaker-schedulerd pacemakerd dlm_controld gfs_controld corosync-qdevice corosync\n',
  },
};

for (const [line, { isSetUp = false, output = '', ran = '', refused }] of Object.entries(CASES)) {
  t.test(`pcs ${line}`, async (t) => {
    rmSync(database, { recursive: true, force: true });
    if (isSetUp) {
      mkdirSync(database);
      writeFileSync(join(database, 'cert9.db'), '');
    }
    writeFileSync(log, '');
    const { code, stdout, stderr } = await pcs(line, { env });
    t.equal(code, refused === undefined ? 0 : 1, stderr);
    if (refused !== undefined) t.ok(stderr.startsWith(`Error: ${refused}\n`), stderr);
    t.equal(stdout, output);
    t.equal(readFileSync(log, 'utf8'), ran);
    if (line.includes('destroy')) t.notOk(existsSync(database));
  });
}

t.test('a watchdog that does not reset the host has failed', async (t) => {
  writeFileSync(log, '');
  const ran = await pcs('stonith sbd watchdog test /dev/w --yes', { env });
  t.match(ran, { code: 1, stderr: /System will reset shortly\nError: System should have been reset already\n$/ });
  t.equal(readFileSync(log, 'utf8'), 'sbd test-watchdog -w /dev/w\n');
});
