import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import t from 'tap';
import { administerCorosync } from '../../lib/clients/membership/corosync/administration.js';
import { openCorosync } from '../../lib/clients/membership/corosync/corosync.js';
import { connectWithRetry } from '../../lib/clients/retry.js';
import type { Command } from '../../lib/command/command.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { corosyncQuorumtool } from '../../tools/corosync-quorumtool.js';
import { TOOLS } from '../../tools/registry.js';
import { corosyncConfiguration, startCorosync } from '../harness/corosync.js';
import { invoke } from '../harness/invoke.js';
import { inNamespace } from '../harness/namespace.js';

/** Command lines for which our tools must match upstream's, run in this order. */
const LINES = [
  'corosync-quorumtool',
  'corosync-quorumtool -l',
  'corosync-quorumtool -s -p -i',
  'corosync-quorumtool -s -H',
  'corosync-cfgtool -s',
  'corosync-cfgtool -s -b',
  'corosync-cfgtool -n',
  'corosync-cfgtool -a 1',
  'corosync-cfgtool -R',
  'corosync-cmapctl nodelist.',
  'corosync-cmapctl -q -g totem.token',
  'corosync-cmapctl -g nonsense',
  'corosync-cmapctl -s a.b u8 7',
  'corosync-cmapctl -s a.b u8 700',
  'corosync-cmapctl -s a.c dbl 1.5',
  'corosync-cmapctl a.',
  'corosync-cmapctl -m stats stats.pg.msg_reserved',
  'corosync-cpgtool -n',
  'corosync-cpgtool -d ,',
  'corosync-quorumtool -e 1',
  'corosync-quorumtool -v 2 -n 1',
  'corosync-cfgtool -n -s',
  'corosync-cfgtool -L',
  'corosync-cmapctl -C all',
];

/** The date differs between two runs. */
const withoutDate = (text: string): string => text.replace(/^Date:.*\n/m, '');

async function waitForCorosync(): Promise<void> {
  while (spawnSync('corosync-quorumtool', ['-s']).status !== 0) await new Promise((resolve) => setTimeout(resolve, 50));
}

if (inNamespace(['corosync', 'corosync-quorumtool'])) {
  t.test('our tools match upstream on a real Corosync', async (t) => {
    const directory = t.testdir();
    const corosync = startCorosync(directory);
    t.teardown(() => corosync.kill('SIGKILL') && once(corosync, 'exit'));
    await waitForCorosync();
    for (const line of LINES) {
      const [name = '', ...args] = line.split(' ');
      const { stdout, status } = spawnSync(name, args, { encoding: 'utf8' });
      const ours = await invoke((await TOOLS[name]?.()) as Command, args);
      t.equal(withoutDate(ours.stdout), withoutDate(stdout), line);
      t.equal(ours.code, status, `${line}: exit status`);
    }
    const quorumtool = (line: string) => invoke(corosyncQuorumtool, line.split(' '));
    t.match((await quorumtool('-v 3 -n 1 -s')).stdout, /Total votes: +3/);
    t.match(await quorumtool('-v 1 -n 9'), { code: 1, stderr: /CS_ERR_NAME_NOT_FOUND/ });
    const engine = await administerCorosync();
    const changed = engine.changed().then(() => engine.quorum());
    await engine.groups();
    spawnSync('corosync-cmapctl', ['-s', 'quorum.expected_votes', 'u32', '9']);
    t.match(await changed, { quorate: false }, 'a monitor wakes only for a change');
    const file = `${directory}/corosync.conf`;
    writeFileSync(file, readFileSync(file, 'utf8').replace('token: 1000', 'token: 10'));
    await t.rejects(engine.reload(), { code: 'EINVAL' });
    engine.close();
    const membership = await openCorosync(systemClock);
    membership.close();
    t.same(membership.self, { id: 1, name: 'node1' }, 'the local node is identified after a failed reload');
  });

  t.test('a Corosync without a quorum provider is an error, not a quorate cluster', async (t) => {
    const file = `${t.testdir()}/corosync.conf`;
    writeFileSync(file, corosyncConfiguration(1, `${file}.log`).replace('provider: corosync_votequorum', ''));
    const corosync = spawn('corosync', ['-f', '-c', file], { stdio: 'ignore' });
    t.teardown(() => corosync.kill('SIGKILL'));
    await t.rejects(
      connectWithRetry(() => openCorosync(systemClock), systemClock),
      /quorum is not configured/,
    );
    t.match(await invoke(corosyncQuorumtool, ['-s']), { code: 1, stderr: /quorum is not configured/ });
  });
}
