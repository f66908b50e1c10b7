/** A CIB manager of the previous release respawns while a peer hangs, and so labels its changes with protocol 1. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import t from 'tap';
import { processesOf } from '../../lib/lab/processes.js';
import { hasPreviousCommit, PREVIOUS_COMMIT, previousBuild } from '../harness/debian/releases.js';
import { eventually } from '../harness/eventually.js';
import { startLab } from '../harness/lab-shell.js';

const GROUP = `property fencing-enabled=false
${['a', 'b', 'c'].map((id) => `primitive ${id} ocf:metronome:Dummy`).join('\n')}
group g a b c`;
const REPLACE = `cibadmin --replace --xpath "//primitive[@id='a']" \\
  --xml-text '<primitive id="a" class="ocf" provider="metronome" type="Dummy" description="changed"/>'`;

const pidOf = (directory: string, name: string): number | undefined =>
  processesOf(directory).find(
    (pid) => basename(readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0')[0] ?? '') === name,
  );

if (!hasPreviousCommit()) t.plan(0, `commit ${PREVIOUS_COMMIT} is not in this clone`);
else
  for (const [previous, current] of [
    ['node3', 'node1'],
    ['node1', 'node3'],
  ] as const)
    t.test(`all replicas end equal, with the previous release on ${previous}`, async (t) => {
      const { env, lab, sh } = await startLab(t, 3);
      await lab('down');
      // A longer token, so that a busy machine loses no node.
      const conf = join(env.METRONOME_LAB, 'corosync.conf');
      writeFileSync(conf, readFileSync(conf, 'utf8').replace('token: 1000', 'token: 6000'));
      execFileSync(join(previousBuild(), 'bin', 'crm'), ['lab', 'start', previous], { env });
      for (const node of ['node2', current]) await lab('start', node);
      await eventually('all have joined', async () => /node1 node2 node3/.test((await sh('crm_mon -1')).output));
      t.match(await sh(`echo '${GROUP}' | crm -w configure load update -`), { status: 0 });

      const pid = (node: string, name: string) => pidOf(join(env.METRONOME_LAB, node), name);
      // The launcher would soon kill the hung daemon, so it hangs too.
      const hung = [pid('node2', 'pacemakerd')!, pid('node2', 'pacemaker-based')!];
      const killed = pid(previous, 'pacemaker-based')!;
      const resources = async (node: string) => (await sh('cibadmin -Q -o resources', node)).output;
      try {
        for (const each of hung) process.kill(each, 'SIGSTOP');
        process.kill(killed, 'SIGKILL');
        await eventually('it has respawned', async () => /<group/.test(await resources(previous)));
        t.not((await sh(REPLACE, previous)).status, 0, 'its own result is not acknowledged');
        t.match(readFileSync(join(env.METRONOME_LAB, current, 'log', 'pacemaker.log'), 'utf8'), 'The CIB differs');
      } finally {
        for (const each of hung) process.kill(each, 'SIGCONT');
      }
      await eventually('the replicas are equal', async () => {
        const texts = await Promise.all(['node1', 'node2', 'node3'].map(resources));
        return new Set(texts).size === 1 && texts.every((text) => text.includes('changed'));
      });
      t.match(await resources(previous), /id="a".*id="b".*id="c"/s);
    });
