/** A lab as the cluster, and a workstation with another zone, clock and agents, and a lab directory of its own. */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tap';
import { CRM, MAIN } from '../../harness/crm.js';
import { installFakeSsh } from '../../harness/fake-ssh.js';
import { startLab } from '../../harness/lab-shell.js';
import type { Side } from './law.js';

const MISLEADING_AGENT = `#!/bin/sh
echo '<resource-agent name="x"><parameters><parameter name="stat"/></parameters><actions/></resource-agent>'`;

const sideWith =
  (env: NodeJS.ProcessEnv): Side =>
  (script) =>
    new Promise((resolve) => {
      execFile('sh', ['-c', `exec 2>&1\n${script}`], { env, maxBuffer: 2 ** 28 }, (_, output) => resolve(output));
    });

export async function startWorkstation(t: Test) {
  const { directory, sh } = await startLab(t, 2, { TZ: 'Asia/Tokyo' });
  const variables = (await sh('env')).output.matchAll(/^(\w+)=(.*)$/gm);
  const hostEnv = Object.fromEntries([...variables].map(([, name, value]) => [name, value]));
  const home = join(directory, 'workstation');
  for (const [provider, type] of [
    ['metronome', 'Dummy'],
    ['workstation', 'Only'],
  ] as const) {
    mkdirSync(join(home, 'ocf', 'resource.d', provider), { recursive: true });
    writeFileSync(join(home, 'ocf', 'resource.d', provider, type), MISLEADING_AGENT, { mode: 0o755 });
  }
  const ssh = installFakeSsh(join(home, 'bin'), hostEnv);
  const env = {
    PATH: `${ssh}:/usr/bin:/bin`,
    HOME: home,
    TZ: 'America/Denver',
    OCF_ROOT: join(home, 'ocf'),
    METRONOME_LAB: join(home, 'lab'),
    SUDO_USER: 'mallory',
    CRM_HOST: 'admin@node1',
    NODE_DIRECTORIES: [join(directory, 'lab'), join(home, 'ocf'), join(home, 'lab')].join(':'),
  };
  const watched = `${process.execPath} --import ${join(import.meta.dirname, 'workstation.js')} ${MAIN} crm`;
  return {
    env,
    ssh,
    agents: 'ocf:metronome',
    onNode: sideWith({ ...hostEnv, CRM: CRM.join(' ') }),
    remotely: sideWith({ ...env, CRM: watched }),
    /** With the executable, which starts sooner, but is not watched. */
    quickly: sideWith({ ...env, CRM: CRM.join(' ') }),
  };
}
