/** The lock's real commands, on a node whose /run is in the test's directory. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import t from 'tap';
import type { SetupContext } from '../../../../lib/hosts/context.js';
import type { HostEngine } from '../../../../lib/hosts/hosts.js';
import { ClusterLock } from '../../../../lib/hosts/lock.js';
import { sshRunner } from '../../../../lib/hosts/ssh.js';
import { sshHosts } from '../../../../lib/hosts/ssh-hosts.js';
import { startTimeOf } from '../../../../lib/os/processes/process.js';
import { servicesBy } from '../../../../lib/os/processes/services.js';

const directory = t.testdir({ run: {} });
const file = `${directory}/run/cluster-upgrade`;
const joinLock = `${directory}/run/.crmsh_lock_directory`;
const env: SetupContext['env'] = { PATH: '/usr/bin:/bin', METRONOME_DIR: directory };
const runner = sshRunner({ self: ['n1', 'n2'], env, users: [], disabled: true, interactive: false });
const engine = { hosts: sshHosts({ env } as SetupContext, runner, servicesBy(runner)) } as HostEngine;
const lock = new ClusterLock(engine, 'remove', 'n1');

t.test("it excludes our commands and crmsh's join", async (t) => {
  await lock.take(['n1']);
  t.match(readFileSync(file, 'utf8'), `n1 ${process.pid} remove `);
  t.throws(() => mkdirSync(joinLock), { code: 'EEXIST' });
  await t.rejects(new ClusterLock(engine, 'join', 'n2').take(['n1']), /Another remove is running on n1/);
  await lock.release();
  t.same(readdirSync(`${directory}/run`), ['cluster-upgrade']);
});

t.test("it yields to crmsh's join and a running owner, but not to a dead owner or a reused pid", async (t) => {
  mkdirSync(joinLock);
  await t.rejects(lock.take(['n1']), /lock directory exists/);
  await lock.release();
  rmdirSync(joinLock);
  const owner = spawn('sh', ['-c', 'read line', 'crm']);
  writeFileSync(file, `n2 ${owner.pid} patch ${startTimeOf(owner.pid ?? 0)}\n`);
  await t.rejects(lock.take(['n1']), /Another patch is running on n2/);
  owner.stdin.end();
  await once(owner, 'exit');
  await t.resolves(lock.take(['n1']));
  writeFileSync(file, `n2 ${process.pid} patch 1\n`);
  await t.resolves(lock.take(['n1']));
});
